package minos.app.init.watch;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * A listening process of the user's cluster.
 *
 * @param variables those that its start has set, as in {@code PORT=8001}
 * @param folder its working directory
 * @param ports in an order in which those of all servers correspond
 */
record WatchedServer(List<String> variables, List<String> words, Path folder, List<Integer> ports) {

  /**
   * Sorts the ports, since one to which servers connect is less likely the one for clients. A
   * follower may not connect to its leader, so one server tells it for all.
   */
  static List<WatchedServer> withPeerPortsLast(List<WatchedServer> all, Set<Integer> connected) {
    List<Integer> positions =
        all.stream().flatMap(it -> connected.stream().map(it.ports::indexOf)).toList();
    return all.stream().map(it -> it.withLast(positions)).toList();
  }

  private WatchedServer withLast(List<Integer> positions) {
    Comparator<Integer> order =
        Comparator.comparing(port -> positions.contains(ports.indexOf(port)));
    return new WatchedServer(variables, words, folder, ports.stream().sorted(order).toList());
  }

  /**
   * False for a router and its shards; {@code node1.py} and {@code node2.py} count as one program.
   */
  boolean hasProgramOf(WatchedServer other) {
    return program().equals(other.program());
  }

  private String program() {
    String file =
        words.stream()
            .filter(word -> word.matches("[^-:][^:]*\\.(py|js|ts|jar|rb|go)"))
            .findFirst()
            .orElse(words.getFirst());
    return file.replaceAll(".*/|\\d", "");
  }
}
