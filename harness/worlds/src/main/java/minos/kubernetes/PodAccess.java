package minos.kubernetes;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import minos.host.cluster.ServerLocation;
import minos.host.remote.RemoteAccess;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.local.ShellText;

/** The way to the current pod of a node. */
final class PodAccess implements RemoteAccess {
  private final Kubectl kubectl;
  private volatile String pod = "";
  private volatile String tools = "";

  PodAccess(Kubectl kubectl) {
    this.kubectl = kubectl;
  }

  /**
   * @param toolsContainer the one in which Minos runs its scripts
   */
  void use(String name, String toolsContainer) {
    pod = name;
    tools = toolsContainer;
  }

  String pod() {
    return pod;
  }

  @Override
  public LocalProgram asRoot(String script) {
    return kubectl.program(
        "exec", "--stdin", pod, "--container", tools, "--", "bash", "-c", script);
  }

  /** In the first container, or the one that the pod names as its default. */
  @Override
  public CommandResult runBesideServer(Duration limit, List<String> words) {
    CommandResult result = kubectl.program("exec", "--quiet", pod, "--").and(words).run(limit);
    return result.exit() == 1 && result.output().contains("executable file not found")
        ? new CommandResult(CommandResult.NOT_FOUND, result.output())
        : result;
  }

  @Override
  public boolean hasServerContainer() {
    return true;
  }

  @Override
  public String pathOf(Path file) {
    return "\"$(bash %1$s/node resolve /proc/$(<%1$s/supervisor)/root %2$s)\""
        .formatted(PodManifests.RUN_FOLDER, ShellText.word(file.toString()));
  }

  LocalProgram portForward() {
    return kubectl.program("port-forward", "--address", ServerLocation.LOCALHOST, pod);
  }
}
