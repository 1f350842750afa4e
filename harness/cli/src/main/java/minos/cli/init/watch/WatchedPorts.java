package minos.cli.init.watch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import minos.cli.init.project.DescriptionText;

/**
 * The ports of the servers that {@code minos init} has watched, and how the store description lists
 * them.
 *
 * @param byServer for each server, its port numbers by name
 * @param firstServer the index of the first of these servers among those of all roles
 */
record WatchedPorts(List<Map<String, Integer>> byServer, int firstServer) {
  static final String CLIENT = "client";

  /** In a description, marks a port on which a server need not listen to count as started. */
  private static final String OPTIONAL_PORT = "optional";

  /**
   * Names the ports; ports at the same index of different servers get the same name.
   *
   * @param clientIndex the index of the client port among a server's ports
   */
  static WatchedPorts of(List<WatchedServer> servers, int clientIndex, int firstServer) {
    List<Map<String, Integer>> ports = new ArrayList<>();
    for (WatchedServer server : servers) {
      List<Integer> otherPorts = new ArrayList<>(server.ports());
      Map<String, Integer> portsByName =
          new LinkedHashMap<>(Map.of(CLIENT, otherPorts.remove(/* index */ clientIndex)));
      // Reversed, since the likely peer ports come last. The names are peer, port-3, port-4, ...
      for (int port : otherPorts.reversed()) {
        int position = portsByName.size() + 1;
        portsByName.put(position == 2 ? "peer" : "port-" + position, port);
      }
      ports.add(portsByName);
    }
    return new WatchedPorts(ports, firstServer);
  }

  /** Whether the text has the port as a whole number: 17000 does not mention 7000. */
  static boolean mentions(String text, int port) {
    return Pattern.compile("(?<!\\d)" + port + "(?!\\d)").matcher(text).find();
  }

  List<String> names() {
    return List.copyOf(byServer.getLast().keySet());
  }

  /** The port with this name at each server; 0 if a server has none. */
  List<Integer> portsNamed(String name) {
    return byServer.stream().map(it -> it.getOrDefault(name, 0)).toList();
  }

  /**
   * Writes the line {@code ports:} of the description. If possible, a port that the configuration
   * does not mention is expressed as an offset from another port or from the server's number.
   *
   * @param lastServerConfig the last server's command and config files; empty to keep the observed
   *     port numbers
   * @param hasSteps whether steps follow the start; a server may open its other ports only then
   */
  void describe(DescriptionText text, String lastServerConfig, boolean hasSteps) {
    List<String> namesInConfig =
        names().stream()
            .filter(name -> mentions(lastServerConfig, portsNamed(name).getLast()))
            .toList();
    boolean keepsObservedPorts = lastServerConfig.isEmpty();
    List<String> entries = new ArrayList<>();
    for (String name : namesInConfig) {
      entries.add(
          hasSteps && !name.equals(CLIENT) ? "{%s: %s}".formatted(name, OPTIONAL_PORT) : name);
    }
    for (String name : names().stream().filter(it -> !namesInConfig.contains(it)).toList()) {
      Optional<String> derivedPort =
          namesInConfig.stream()
              .flatMap(base ->
                  PlaceholderFinder.offsetPlaceholder(base, portsNamed(name), portsNamed(base))
                      .stream())
              .findFirst()
              .or(() -> offsetFromNodeNumber(name));
      if (derivedPort.isEmpty() && keepsObservedPorts) {
        // The list has an entry for each node, also for those of earlier roles.
        List<Integer> byNode =
            new ArrayList<>(Collections.nCopies(firstServer, portsNamed(name).getFirst()));
        byNode.addAll(portsNamed(name));
        entries.add("{%s: %s}".formatted(name, byNode));
        continue;
      }
      if (derivedPort.isEmpty()) {
        String question =
            "how do the servers learn the ports %s? Pass {%s} to them"
                .formatted(portsNamed(name), name);
        text.question("", question);
      }
      entries.add(
          "{%s: %s}"
              .formatted(name, derivedPort.map(DescriptionText::quoted).orElse(OPTIONAL_PORT)));
    }
    text.line("ports: " + entries);
  }

  private Optional<String> offsetFromNodeNumber(String name) {
    return PlaceholderFinder.offsetPlaceholder(
        "number",
        portsNamed(name),
        IntStream.rangeClosed(firstServer + 1, firstServer + byServer.size()).boxed().toList());
  }
}
