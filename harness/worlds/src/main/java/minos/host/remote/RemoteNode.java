package minos.host.remote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.cluster.StoredFiles;
import minos.cluster.capability.HasFiles;
import minos.host.HostNode;
import minos.host.SavedAssertions;
import minos.host.ServerProcess;
import minos.host.ServerProcess.Signal;
import minos.local.ShellText;
import minos.text.CrashReasonFinder;

/**
 * A node on a {@link RemoteHost}. Minos starts its server from a {@link ServerLaunch}. A node
 * without a launch is <em>attached</em>: somebody else manages its server.
 */
public class RemoteNode extends HostNode implements HasFiles {
  private final RemoteHost remoteHost;
  private final RemoteProcess process;
  private final RemoteOutput output;
  private final Path tempFile;
  private final SavedAssertions assertions;

  /** Whether no launch files were uploaded since the last {@link #connect}. */
  private volatile boolean isNewHost;

  private volatile Optional<AttachedServer> attached = Optional.empty();

  /**
   * Creates a node on a host.
   *
   * @param localFolder a local folder for the node's temporary files
   */
  public RemoteNode(RemoteHost host, Path localFolder) throws IOException {
    this(
        host,
        new RemoteProcess(host, new RemoteOutput(host, localFolder.resolve(host.name() + ".log"))),
        localFolder);
  }

  private RemoteNode(RemoteHost host, RemoteProcess process, Path localFolder) {
    super(host, process);
    this.remoteHost = host;
    this.output = process.output;
    this.process = process;
    this.tempFile = localFolder.resolve(host.name() + ".file");
    this.assertions =
        new SavedAssertions(
            () -> process.launchSpec().map(ServerLaunch::environment).orElse(Map.of()),
            file -> storedFiles().readIfExists(file));
  }

  @Override
  public RemoteHost host() {
    return remoteHost;
  }

  /** Acquires the host's lease, and starts to follow the server's output. */
  public void connect(RemoteHost.Addresses addresses) throws FaultNotInjected {
    remoteHost.connect(addresses);
    output.follow();
    isNewHost = true;
  }

  @Override
  public synchronized void start() throws FaultNotInjected {
    if (!isAttached() && state() == State.GONE) {
      storedFiles().uploadLaunchFiles(isNewHost);
      isNewHost = false;
      assertions.beforeStart();
    }
    super.start();
  }

  /**
   * Pauses the server. For an attached one, first looks up its process again, because its operator
   * may have restarted it.
   */
  @Override
  public void pause() throws FaultNotInjected {
    Optional<String> problem =
        attached.isPresent() ? attached.get().attachForPause() : Optional.empty();
    if (problem.isPresent()) {
      throw new FaultNotInjected(problem.get());
    }
    super.pause();
  }

  /** Sets how the server is started from now on. */
  public void setLaunch(ServerLaunch launch) {
    process.setLaunch(launch);
  }

  public boolean isAttached() {
    return process.launchSpec().isEmpty();
  }

  /** Attaches this node to an externally managed server that listens at this address and port. */
  AttachedServer attach(String address, int port) {
    // Do not store the host's own address: that of a pod changes when the pod is deleted.
    Optional<String> fixedAddress =
        address.equals(remoteHost.address()) ? Optional.empty() : Optional.of(address);
    attached = Optional.of(new AttachedServer(remoteHost, fixedAddress, port));
    return attached.get();
  }

  @Override
  public StoredFiles files() throws FaultNotInjected {
    if (state() == State.RUNNING) {
      throw new FaultNotInjected(name() + " is running, so its files cannot be changed");
    }
    assertions.save();
    return storedFiles();
  }

  @Override
  public boolean hasFile(StoredFiles.Kind kind) throws FaultNotInjected {
    return remoteHost.isConnected() && !storedFiles().list(kind).isEmpty();
  }

  private RemoteFiles storedFiles() throws FaultNotInjected {
    return new RemoteFiles(
        remoteHost,
        process
            .launchSpec()
            .orElseThrow(() -> new FaultNotInjected("Minos changes no files of attached servers")),
        tempFile);
  }

  /** Waits until the server's output has arrived, and copies the output and the log files. */
  public void collectLogs(Path folder) throws IOException, FaultNotInjected {
    if (!isAttached()) {
      output.collect(Files.createDirectories(folder));
      if (remoteHost.isConnected()) {
        storedFiles().collectLogs(folder);
      }
      assertions.writeTo(folder);
    }
  }

  /** Ends the host's lease, which heals it; returns a message if faults may remain. */
  public Optional<String> release() {
    Optional<String> leftovers = remoteHost.release();
    try {
      output.close();
    } catch (IOException e) {
      // The output was already collected, or is not needed.
    }
    return leftovers;
  }

  /** The process of a server on a {@link RemoteHost}. */
  static final class RemoteProcess implements ServerProcess {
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
}
