package minos.host.remote;

import java.util.Optional;
import java.util.function.Consumer;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.host.ServerProcess;
import minos.host.ServerProcess.Signal;
import minos.local.ShellText;
import minos.text.CrashReasonFinder;

/** The process of a server on a {@link RemoteHost}. */
final class RemoteProcess implements ServerProcess {
  private static final int RECENT_OUTPUT_BYTES = 1_000_000;
  private static final int CRASH_REASON_SEARCH_BYTES = 16_384;

  private final RemoteHost host;
  final RemoteOutput output;
  private volatile Optional<ServerLaunch> launchSpec = Optional.empty();

  RemoteProcess(RemoteHost host, RemoteOutput output) {
    this.host = host;
    this.output = output;
  }

  void setLaunch(ServerLaunch next) {
    launchSpec = Optional.of(next);
  }

  /** Empty if the server is attached, which means that somebody else manages it. */
  Optional<ServerLaunch> launchSpec() {
    return launchSpec;
  }

  @Override
  public void start() throws FaultNotInjected {
    ServerLaunch serverLaunch =
        launchSpec.orElseThrow(
            () -> new FaultNotInjected(host.name() + " is attached, so Minos cannot start it"));
    // Saves the current size of the output, writes the launch script, and starts the server.
    // The launch script may contain passwords, so only root may read it. The exception is a pod,
    // recognized by its named pipe "starts": there, the server's user must be able to read it.
    host.runOrFail(
        """
        { stat -c %%s %1$s/output 2>/dev/null || echo 0; } >%1$s/output-offset
        [ -p %1$s/starts ] || umask 077
        printf %%s %2$s >%1$s/launch && umask 022 && exec bash %1$s/node start
        """
            .formatted(host.folder(), ShellText.quote(serverLaunch.script(host.folder()))));
  }

  @Override
  public void signal(Signal signal) throws FaultNotInjected {
    if (host.isConnected()) {
      host.runNodeScriptFunction("signal " + signal);
    }
  }

  @Override
  public Node.State state() throws FaultNotInjected {
    if (!host.isConnected()) {
      return Node.State.GONE;
    }
    String stateCodes = host.runNodeScriptFunction("state");
    if (stateCodes.isEmpty()) {
      // An attached server is restarted externally, and its process may be invisible to Minos.
      return launchSpec.isEmpty() ? Node.State.RUNNING : Node.State.GONE;
    }
    boolean areAllStopped = stateCodes.matches("T+"); // a proc(5) state per process; T is stopped
    return areAllStopped ? Node.State.PAUSED : Node.State.RUNNING;
  }

  @Override
  public String exitDescription() {
    return exitCode().isEmpty() ? "ended" : "exited with code " + exitCode();
  }

  @Override
  public boolean exitedCleanly() {
    return exitCode().equals("0");
  }

  /** The exit code as text; empty if unknown. */
  private String exitCode() {
    return outputOrEmpty("cat " + host.folder() + "/exit");
  }

  @Override
  public String program() {
    return launchSpec.map(launch -> String.join(" ", launch.command())).orElse("");
  }

  @Override
  public void followOutput(Consumer<String> listener) {
    output.setListener(listener);
  }

  @Override
  public String recentOutput() {
    return tailSinceStart(RECENT_OUTPUT_BYTES);
  }

  @Override
  public String logTail() {
    String reason = CrashReasonFinder.reasonIn(tailSinceStart(CRASH_REASON_SEARCH_BYTES));
    return reason.isEmpty() ? "none" : reason;
  }

  /** The end of what the server has printed since {@link #start} saved the output's size. */
  private String tailSinceStart(int bytesMax) {
    return outputOrEmpty(
        "tail -c +$(($(cat %1$s/output-offset 2>/dev/null || echo 0) + 1)) %1$s/output 2>/dev/null | tail -c %2$d"
            .formatted(host.folder(), bytesMax));
  }

  private String outputOrEmpty(String script) {
    try {
      return host.runOrFail(script);
    } catch (FaultNotInjected e) {
      return "";
    }
  }
}
