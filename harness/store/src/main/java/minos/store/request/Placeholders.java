package minos.store.request;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.ServerPort;
import minos.local.CommandSplitter;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;

/**
 * The placeholders that texts in a store description may contain, such as {@code {id}} or {@code
 * {client}}.
 *
 * @param ports names of the ports of a server
 * @param ofRoles those that refer to the roles of the store, such as {@code etcd.members}
 */
public record Placeholders(List<String> ports, List<String> ofRoles) {
  public static final String DATA = "data";
  public static final String MEMBERS = "members";
  public static final String OTHERS = "others";

  /**
   * The suffix for lists of servers: makes one word for each server, instead of one word with
   * commas.
   */
  public static final String APART = "...";

  /** The placeholder for a number that is the same whenever a request is repeated. */
  public static final String REQUEST_ID = "request-id";

  /** The suffix for ports through which Minos relays the connections of other servers. */
  public static final String LINK = ".link";

  /** The suffix for the addresses of a port on all servers of a role. */
  public static final String ALL = ".all";

  public static final String IP = "ip";
  public static final String INDEX = "index";
  public static final String FIRST = "first";

  private static final List<String> OF_SERVERS = List.of("id", "number", "address", DATA);

  /**
   * @throws MalformedYamlException if a port has the name of another placeholder
   */
  public static Placeholders of(List<ServerPort> ports, YamlFields root) {
    Set<String> taken = new HashSet<>(OF_SERVERS);
    taken.addAll(List.of(MEMBERS, OTHERS, "key", "value", "old", "new", "owner"));
    List<String> names = ports.stream().map(ServerPort::name).toList();
    for (String port : names) {
      if (!port.matches("[a-z][a-z0-9-]*") || !taken.add(port)) {
        throw root.error(
            "ports",
            "has '" + port + "'; use a unique name of lowercase letters, such as 'client'");
      }
    }
    return new Placeholders(names, List.of());
  }

  public Placeholders among(List<String> roles) {
    return new Placeholders(ports, roles);
  }

  /** The placeholders by which other servers refer to a role with these ports. */
  public List<String> ofRole(String role, boolean hasMembers) {
    List<String> places = new ArrayList<>(List.of("address", IP));
    ports.forEach(port -> places.addAll(List.of(port, port + ALL, port + ALL + APART)));
    if (hasMembers) {
      places.addAll(List.of(MEMBERS, MEMBERS + APART));
    }
    return places.stream().map(place -> role + "." + place).toList();
  }

  /** The placeholders by which others refer to a certain node, such as {@code n2.peer}. */
  public Stream<String> ofNode(String node) {
    return Stream.concat(Stream.of("address"), ports.stream()).map(place -> node + "." + place);
  }

  /** The placeholders that refer to one server, and some more. */
  public List<String> ofServer(String... more) {
    List<String> places = new ArrayList<>(OF_SERVERS);
    places.add(IP);
    ports.forEach(port -> places.addAll(List.of(port, port + LINK)));
    places.addAll(List.of(more));
    return places;
  }

  /** The placeholders that refer to one server and, if allowed, to the others. */
  public List<String> ofCommand(boolean hasMembers) {
    List<String> places = ofServer();
    places.add(INDEX);
    ports.forEach(port -> places.addAll(List.of(port + ALL, port + ALL + APART)));
    places.addAll(ofRoles);
    if (hasMembers) {
      places.add(FIRST);
      for (String group : List.of(MEMBERS, OTHERS)) {
        places.addAll(List.of(group, group + APART));
      }
    }
    return places;
  }

  /**
   * Values of the placeholders for a client on this machine.
   *
   * @param texts to fill; {@code {address}} is where the server listens on the ports that they name
   */
  public static Map<String, String> ofClient(
      ServerLocation server, Collection<TextTemplate> texts) {
    Map<String, String> values = values(server);
    if (server.localPorts().isEmpty()) {
      return values;
    }
    Set<String> named = new HashSet<>(server.ports().keySet());
    named.retainAll(texts.stream().flatMap(text -> text.placeholders().stream()).toList());
    values.put("address", server.reachedAt(named.isEmpty() ? server.ports().keySet() : named));
    return values;
  }

  /** The values of the placeholders for a server. */
  public static Map<String, String> values(ServerLocation server) {
    Map<String, String> values = new HashMap<>();
    values.put("id", server.node());
    values.put("number", String.valueOf(server.number()));
    values.put("address", server.address());
    values.put(IP, server.ip());
    values.put(DATA, server.data().toString());
    server.ports().forEach((port, number) -> values.put(port, String.valueOf(number)));
    server.links().forEach((port, number) -> values.put(port + LINK, String.valueOf(number)));
    return values;
  }

  /** Splits a command into words, and checks its placeholders. */
  public static List<TextTemplate> words(
      YamlFields part, String key, String text, List<String> known) {
    List<String> split;
    try {
      split = CommandSplitter.of(text);
    } catch (IllegalArgumentException e) {
      throw part.error(key, "is not a command: " + e.getMessage());
    }
    checked(part, key, text, known);
    return IntStream.range(0, split.size())
        .mapToObj(
            at -> new TextTemplate(split.get(at), ShellQuoting.precedeScript(split.subList(0, at))))
        .toList();
  }

  public static Optional<TextTemplate> template(YamlFields part, String key, List<String> known) {
    return part.text(key).map(text -> checked(part, key, text, known));
  }

  /** Fills {@code {env.NAME}} into a text that has no other placeholders, such as a password. */
  public static String withEnvironment(YamlFields part, String key, String text) {
    TextTemplate template = new TextTemplate(text);
    Optional<String> missing = template.missingVariable();
    if (missing.isPresent()) {
      throw part.error(key, missing.get());
    }
    return template.fillEnvironment();
  }

  /** A text of a key as a template, if it has only known placeholders. */
  public static TextTemplate checked(YamlFields part, String key, String text, List<String> known) {
    TextTemplate template = new TextTemplate(text);
    Optional<String> mistake = mistake(template, known);
    if (mistake.isPresent()) {
      throw part.error(key, mistake.get());
    }
    return template;
  }

  /** What is wrong with the placeholders of a text, as the end of a sentence about it. */
  public static Optional<String> mistake(TextTemplate text, List<String> known) {
    return text.missingVariable()
        .or(() ->
            text.placeholders().stream()
                .filter(place -> !known.contains(place) && !isForeign(place, known))
                .findFirst()
                .map(place ->
                    "has the unknown placeholder {%s}; %s".formatted(place, advice(place, known))));
  }

  /**
   * Whether a name with dots has nothing in common with any placeholder, as {@code {sys.argv}} in a
   * script.
   */
  private static boolean isForeign(String place, List<String> known) {
    List<String> parts = List.of(place.split("\\."));
    return parts.size() > 1
        && Stream.concat(known.stream(), Stream.of(MEMBERS, ALL, LINK))
            .flatMap(name -> Stream.of(name.split("\\.")))
            .noneMatch(parts::contains);
  }

  private static String advice(String place, List<String> known) {
    if (place.endsWith("." + MEMBERS)) {
      return "it needs a role of that name with the key 'member'";
    }
    if (place.matches("n\\d+\\..*")) {
      return "it needs 'roles' with that many nodes, and a port of that name";
    }
    if (place.startsWith(MEMBERS) || place.startsWith(OTHERS) || place.equals(FIRST)) {
      return "'member:' defines how the command names another server";
    }
    List<String> alike =
        known.stream()
            .filter(name -> name.contains(".") == place.contains(".") && !name.endsWith(APART))
            .toList();
    return "known here: {%s}; ports must be listed in 'ports:'"
        .formatted(String.join("}, {", alike));
  }
}
