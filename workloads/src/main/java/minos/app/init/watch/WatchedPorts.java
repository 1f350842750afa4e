package minos.app.init.watch;

import static minos.app.init.project.DescriptionText.OPEN;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.app.init.project.DescriptionText;

/**
 * The ports of watched servers, and how a description lists them.
 *
 * @param byServer the numbers of each one's ports by name
 */
record WatchedPorts(List<Map<String, Integer>> byServer) {
  static final String CLIENT = "client";

  /**
   * The ports of the servers correspond by their order.
   *
   * @param clientIndex of the port for clients, among those of a server
   */
  static WatchedPorts of(List<WatchedServer> servers, int clientIndex) {
    List<Map<String, Integer>> ports = new ArrayList<>();
    for (WatchedServer server : servers) {
      List<Integer> rest = new ArrayList<>(server.ports());
      Map<String, Integer> named =
          new LinkedHashMap<>(Map.of(CLIENT, rest.remove(/* index */ clientIndex)));
      rest.reversed()
          .forEach(
              port -> named.put(named.size() == 1 ? "peer" : "port-" + (named.size() + 1), port));
      ports.add(named);
    }
    return new WatchedPorts(ports);
  }

  List<String> names() {
    return List.copyOf(byServer.getLast().keySet());
  }

  List<Integer> numbers(String name) {
    return byServer.stream().map(it -> it.getOrDefault(name, 0)).toList();
  }

  /**
   * Whether the command and files of the last server tell it of no other, so that it must have
   * their ports built in.
   */
  boolean lacksPeers(String given) {
    return byServer.size() > 1
        && byServer.subList(0, byServer.size() - 1).stream()
            .flatMap(it -> it.values().stream())
            .noneMatch(port -> given.contains(port.toString()));
  }

  /**
   * A port that a server is not given follows from one that it is given, or from its number.
   *
   * @param given the command and the files of the last server; empty to keep all numbers
   */
  void describe(DescriptionText text, String given) {
    List<String> named =
        names().stream()
            .filter(name -> given.contains(numbers(name).getLast().toString()))
            .toList();
    List<String> entries = new ArrayList<>(named);
    for (String name : names().stream().filter(it -> !named.contains(it)).toList()) {
      Optional<String> sum =
          named.stream()
              .flatMap(base -> PlaceholderFinder.sum(base, numbers(name), numbers(base)).stream())
              .findFirst()
              .or(() -> fromNumber(name));
      if (sum.isEmpty() && given.isEmpty()) {
        entries.add("{%s: %s}".formatted(name, numbers(name)));
        continue;
      }
      if (sum.isEmpty()) {
        text.line(
            "# %show do the servers learn the ports %s? Pass {%s} to them"
                .formatted(OPEN, numbers(name), name));
      }
      entries.add("{%s: %s}".formatted(name, sum.map(DescriptionText::quoted).orElse("optional")));
    }
    text.line("ports: " + entries);
  }

  private Optional<String> fromNumber(String name) {
    return PlaceholderFinder.sum(
        "number", numbers(name), IntStream.rangeClosed(1, byServer.size()).boxed().toList());
  }
}
