package minos.docker.node;

import com.github.dockerjava.api.command.CreateContainerCmd;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.docker.ContainerSpec.NodeSpec;
import minos.host.clock.ServerClocks;
import minos.host.syscall.Supervisor;

/** Describes how the server of a container is started. */
final class ServerStartConfigurer {
  /** Where a server in its container finds the supervisor of its system calls. */
  static final Path SOCKET = Path.of(ServerClocks.FOLDER, "calls");

  private ServerStartConfigurer() {}

  /** Sets its command, environment, user and working folder. */
  static void describe(NodeSpec node, CreateContainerCmd create) {
    Map<String, String> environment = new LinkedHashMap<>(node.environment());
    List<String> command = node.command();
    if (!command.isEmpty() && node.settings().settableClocks()) {
      command =
          withTool(
              "sh",
              Stream.concat(
                      Stream.of(ServerClocks.FOLDER + "/" + ServerClocks.LAUNCHER),
                      command.stream())
                  .toList());
    }
    if (!command.isEmpty() && node.settings().watchedCalls()) {
      command = withTool("perl", Supervisor.perlArguments(SOCKET, command));
      environment.put(Supervisor.QUIET_PERL, "0");
    }
    create.withEnv(
        environment.entrySet().stream()
            .map(entry -> entry.getKey() + "=" + entry.getValue())
            .toList());
    if (!command.isEmpty()) {
      create.withEntrypoint(command);
    }
    if (!node.settings().user().isEmpty()) {
      create.withUser(node.settings().user());
    }
    if (!node.settings().workingFolder().isEmpty()) {
      create.withWorkingDir(node.settings().workingFolder());
    }
  }

  /**
   * The command of a program that is mounted into the container, with the libraries that it needs.
   */
  private static List<String> withTool(String tool, List<String> arguments) {
    String folder = ServerClocks.FOLDER;
    List<String> words =
        new ArrayList<>(
            List.of(folder + "/ld.so", "--library-path", folder + "/lib", folder + "/" + tool));
    words.addAll(arguments);
    return words;
  }
}
