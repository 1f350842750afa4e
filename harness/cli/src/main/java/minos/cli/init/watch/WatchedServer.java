package minos.cli.init.watch;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * A listening process of the user's cluster.
 *
 * @param variables the environment variables that its start command has set, as in {@code
 *     PORT=8001}
 * @param folder its working directory
 * @param ports its listening ports, ordered so that the same index has the same purpose on all
 *     servers
 */
record WatchedServer(
    List<String> variables, List<String> commandLine, Path folder, List<Integer> ports) {
  /** Matches {@code src/node.py}, but not an option or a class path: no leading "-", and no ":". */
  private static final String SCRIPT_OR_JAR = "[^-:][^:]*\\.(py|js|ts|jar|rb|go)";

  private static final String FOLDER_OR_DIGIT = ".*/|\\d";

  /**
   * Sorts likely peer ports (ports that other servers connect to) to the end. Uses the same order
   * for all servers, since the leader may have no inbound connections.
   */
  static List<WatchedServer> withPeerPortsLast(
      List<WatchedServer> servers, Set<Integer> connectedPorts) {
    List<Integer> peerPortIndexes =
        servers.stream().flatMap(it -> connectedPorts.stream().map(it.ports::indexOf)).toList();
    return servers.stream().map(it -> it.withPortsLast(peerPortIndexes)).toList();
  }

  private WatchedServer withPortsLast(List<Integer> peerPortIndexes) {
    Comparator<Integer> peerPortsLast =
        Comparator.comparing(port -> peerPortIndexes.contains(ports.indexOf(port)));
    return new WatchedServer(
        variables, commandLine, folder, ports.stream().sorted(peerPortsLast).toList());
  }

  /**
   * Compares program names without their digits: {@code node1.py} and {@code node2.py} are the same
   * program, while a router and its shards are not.
   */
  boolean runsSameProgramAs(WatchedServer other) {
    return program().equals(other.program());
  }

  /** The name of the script, the jar or else the executable, without its folder and digits. */
  private String program() {
    String file =
        commandLine.stream()
            .filter(word -> word.matches(SCRIPT_OR_JAR))
            .findFirst()
            .orElse(commandLine.getFirst());
    return file.replaceAll(FOLDER_OR_DIGIT, "");
  }
}
