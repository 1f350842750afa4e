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
  private final RemoteHost host;
  private final RemoteOutput output;
  private volatile Optional<ServerLaunch> launch = Optional.empty();

  RemoteProcess(RemoteHost host, RemoteOutput output) {
    this.host = host;
    this.output = output;
  }

  void setLaunch(ServerLaunch next) {
    launch = Optional.of(next);
  }

  /** Empty if the server is attached. */
  Optional<ServerLaunch> launch() {
    return launch;
  }

  @Override
  public void start() throws FaultNotInjected {
    ServerLaunch serverLaunch =
        launch.orElseThrow(
            () -> new FaultNotInjected(host.name() + " is attached, so Minos cannot start it"));
    // The launch script may contain passwords. In a pod, the server's user must be able to read it.
    host.runOrFail(
        """
        [ -p %1$s/starts ] || umask 077
        printf %%s %2$s >%1$s/launch && umask 022 && exec bash %1$s/node start
        """
            .formatted(host.folder(), ShellText.quote(serverLaunch.script(host.folder()))));
  }

  @Override
  public void signal(Signal signal) throws FaultNotInjected {
    if (host.isConnected()) {
      host.control("signal " + signal);
    }
  }

  @Override
  public Node.State state() throws FaultNotInjected {
    if (!host.isConnected()) {
      return Node.State.GONE;
    }
    String stateCodes = host.control("state");
    if (stateCodes.isEmpty()) {
      // Whoever runs an attached server restarts it, and Minos may not see its process at all.
      return launch.isEmpty() ? Node.State.RUNNING : Node.State.GONE;
    }
    return stateCodes.matches("T+") ? Node.State.PAUSED : Node.State.RUNNING;
  }

  @Override
  public String exitDescription() {
    return exitCode().isEmpty() ? "ended" : "exited with code " + exitCode();
  }

  @Override
  public boolean hasSucceeded() {
    return exitCode().equals("0");
  }

  private String exitCode() {
    return outputOrEmpty("cat " + host.folder() + "/exit");
  }

  @Override
  public String program() {
    return launch.map(it -> String.join(" ", it.command())).orElse("");
  }

  @Override
  public void followOutput(Consumer<String> listener) {
    output.setListener(listener);
  }

  @Override
  public String recentOutput() {
    return outputOrEmpty("tail -c 1000000 " + host.folder() + "/output");
  }

  @Override
  public String lastWords() {
    String last =
        CrashReasonFinder.reasonIn(outputOrEmpty("tail -c 16384 " + host.folder() + "/output"));
    return last.isEmpty() ? "none" : last;
  }

  private String outputOrEmpty(String script) {
    try {
      return host.runOrFail(script);
    } catch (FaultNotInjected e) {
      return "";
    }
  }
}
