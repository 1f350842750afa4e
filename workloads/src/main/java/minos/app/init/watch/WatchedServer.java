package minos.app.init.watch;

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

  /**
   * Sorts a port last if servers connect to it, since it is then less likely to be the client port.
   * A follower may not connect to its leader, so a connection to any one server moves that port on
   * all.
   */
  static List<WatchedServer> withPeerPortsLast(List<WatchedServer> all, Set<Integer> connected) {
    List<Integer> positions =
        all.stream().flatMap(it -> connected.stream().map(it.ports::indexOf)).toList();
    return all.stream().map(it -> it.withLast(positions)).toList();
  }

  private WatchedServer withLast(List<Integer> positions) {
    Comparator<Integer> order =
        Comparator.comparing(port -> positions.contains(ports.indexOf(port)));
    return new WatchedServer(variables, commandLine, folder, ports.stream().sorted(order).toList());
  }

  /**
   * False for a router and its shards; {@code node1.py} and {@code node2.py} count as one program.
   */
  boolean runsSameProgramAs(WatchedServer other) {
    return program().equals(other.program());
  }

  private String program() {
    String file =
        commandLine.stream()
            .filter(word -> word.matches("[^-:][^:]*\\.(py|js|ts|jar|rb|go)"))
            .findFirst()
            .orElse(commandLine.getFirst());
    return file.replaceAll(".*/|\\d", "");
  }
}
