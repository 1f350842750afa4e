package minos.docker.node;

import com.github.dockerjava.api.command.CreateContainerCmd;
import java.util.ArrayList;
import java.util.List;
import minos.docker.ContainerSpec.NodeSpec;
import minos.host.clock.ServerClocks;

/** Describes how the server of a container is started. */
final class ServerStartConfigurer {
  private ServerStartConfigurer() {}

  /** Sets its command, environment, user and working folder. */
  static void describe(NodeSpec node, CreateContainerCmd create) {
    create.withEnv(
        node.environment().entrySet().stream()
            .map(entry -> entry.getKey() + "=" + entry.getValue())
            .toList());
    if (!node.command().isEmpty()) {
      create.withEntrypoint(
          node.settings().settableClocks() ? launched(node.command()) : node.command());
    }
    if (!node.settings().user().isEmpty()) {
      create.withUser(node.settings().user());
    }
    if (!node.settings().workingFolder().isEmpty()) {
      create.withWorkingDir(node.settings().workingFolder());
    }
  }

  /** Starts a command with the shell that is mounted into its container. */
  private static List<String> launched(List<String> command) {
    String folder = ServerClocks.FOLDER;
    List<String> words =
        new ArrayList<>(
            List.of(
                folder + "/ld.so",
                "--library-path",
                folder + "/lib",
                folder + "/sh",
                folder + "/launch.sh"));
    words.addAll(command);
    return words;
  }
}
