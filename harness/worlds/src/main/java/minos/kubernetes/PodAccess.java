package minos.kubernetes;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import minos.host.cluster.ServerLocation;
import minos.host.remote.RemoteAccess;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.local.ShellText;

/** Runs commands in the current pod of a node. */
final class PodAccess implements RemoteAccess {
  private final Kubectl kubectl;
  private volatile String podName = "";
  private volatile String toolsContainer = "";

  PodAccess(Kubectl kubectl) {
    this.kubectl = kubectl;
  }

  /**
   * Directs all further commands to a pod.
   *
   * @param toolsContainer the container in which Minos runs its scripts
   */
  void setPod(String name, String toolsContainer) {
    podName = name;
    this.toolsContainer = toolsContainer;
  }

  String podName() {
    return podName;
  }

  @Override
  public LocalProgram asRoot(String script) {
    return kubectl.program(
        "exec", "--stdin", podName, "--container", toolsContainer, "--", "bash", "-c", script);
  }

  /** Runs the command in the pod's default container, or else in its first container. */
  @Override
  public CommandResult runInServerEnv(Duration timeout, List<String> command) {
    CommandResult result =
        kubectl.program("exec", "--quiet", podName, "--").withArguments(command).run(timeout);
    boolean isCommandMissing =
        result.exitCode() == 1 && result.output().contains("executable file not found");
    return isCommandMissing ? new CommandResult(CommandResult.NOT_FOUND, result.output()) : result;
  }

  @Override
  public boolean hasServerContainer() {
    return true;
  }

  /**
   * A shell expression for the path at which the tools container sees a file of the server's
   * container: below /proc/PID/root, where PID is that of the server's supervisor script, as stored
   * in the file {@code supervisor}.
   */
  @Override
  public String scriptPath(Path file) {
    return "\"$(bash %1$s/node resolve /proc/$(<%1$s/supervisor)/root %2$s)\""
        .formatted(PodManifests.RUN_FOLDER, ShellText.quote(file.toString()));
  }

  LocalProgram portForward() {
    return kubectl.program("port-forward", "--address", ServerLocation.LOCALHOST, podName);
  }
}
