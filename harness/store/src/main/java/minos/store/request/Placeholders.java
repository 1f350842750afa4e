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
 * The placeholders that strings in a store description may contain, such as {@code {id}} or {@code
 * {client}}.
 *
 * @param ports the names of a server's ports
 * @param rolePlaceholders the placeholders that refer to the store's roles (its kinds of servers),
 *     such as {@code etcd.members}
 */
public record Placeholders(List<String> ports, List<String> rolePlaceholders) {
  public static final String DATA = "data";
  public static final String MEMBERS = "members";
  public static final String OTHERS = "others";

  /**
   * The suffix that expands a server list to one argument per server, instead of joining it by
   * commas.
   */
  public static final String SPREAD_SUFFIX = "...";

  /** The placeholder for an id that stays the same across retries. */
  public static final String REQUEST_ID = "request-id";

  /** The suffix for the relay that Minos puts in front of a port, as in {@code {peer.link}}. */
  public static final String LINK_SUFFIX = ".link";

  /** The suffix that lists a port on all servers of a role, as in {@code {client.all}}. */
  public static final String ALL_SUFFIX = ".all";

  /** The prefix for a value that a step of {@code setup} keeps, as in {@code {kept.token}}. */
  public static final String KEPT_PREFIX = "kept.";

  public static final String IP = "ip";

  /** The number of a server within its role; {@code {number}} counts across all roles. */
  public static final String INDEX = "index";

  /** The placeholder for the first entry of {@code {members}}. */
  public static final String FIRST = "first";

  private static final List<String> SERVER_PLACEHOLDERS = List.of("id", "number", "address", DATA);

  /**
   * Creates the placeholders for a server with these ports.
   *
   * @throws MalformedYamlException if a port has the name of another placeholder
   */
  public static Placeholders of(List<ServerPort> ports, YamlFields root) {
    Set<String> takenNames = new HashSet<>(SERVER_PLACEHOLDERS);
    takenNames.addAll(List.of(MEMBERS, OTHERS, "key", "value", "old", "new", "owner"));
    List<String> names = ports.stream().map(ServerPort::name).toList();
    for (String port : names) {
      boolean isUnique = takenNames.add(port);
      if (!port.matches("[a-z][a-z0-9-]*") || !isUnique) {
        throw root.error(
            "ports",
            "has '" + port + "'; use a unique name of lowercase letters, such as 'client'");
      }
    }
    return new Placeholders(names, /* rolePlaceholders= */ List.of());
  }

  public Placeholders withRolePlaceholders(List<String> roles) {
    return new Placeholders(ports, roles);
  }

  /** The placeholders for a role, such as {@code etcd.address}. */
  public List<String> namesForRole(String role, boolean hasMembers) {
    List<String> names = new ArrayList<>(List.of("address", IP));
    ports.forEach(
        port -> names.addAll(List.of(port, port + ALL_SUFFIX, port + ALL_SUFFIX + SPREAD_SUFFIX)));
    if (hasMembers) {
      names.addAll(List.of(MEMBERS, MEMBERS + SPREAD_SUFFIX));
    }
    return names.stream().map(placeholder -> role + "." + placeholder).toList();
  }

  /** The placeholders for a specific node, such as {@code n2.peer}. */
  public Stream<String> namesForNode(String node) {
    return Stream.concat(Stream.of("address", DATA), ports.stream())
        .map(placeholder -> node + "." + placeholder);
  }

  /** The placeholders that refer to one server, plus the given names. */
  public List<String> namesForServer(String... more) {
    List<String> names = new ArrayList<>(SERVER_PLACEHOLDERS);
    names.add(IP);
    ports.forEach(port -> names.addAll(List.of(port, port + LINK_SUFFIX)));
    names.addAll(List.of(more));
    return names;
  }

  /** The placeholders allowed in a command; member lists only if {@code hasMembers}. */
  public List<String> namesForCommand(boolean hasMembers) {
    List<String> names = namesForServer();
    names.add(INDEX);
    ports.forEach(
        port -> names.addAll(List.of(port + ALL_SUFFIX, port + ALL_SUFFIX + SPREAD_SUFFIX)));
    names.addAll(rolePlaceholders);
    if (hasMembers) {
      names.add(FIRST);
      for (String listName : List.of(MEMBERS, OTHERS)) {
        names.addAll(List.of(listName, listName + SPREAD_SUFFIX));
      }
    }
    return names;
  }

  /**
   * Returns the placeholder values for a client on this machine.
   *
   * @param templates the templates to fill; the ports that they use determine {@code {address}}
   */
  public static Map<String, String> clientValues(
      ServerLocation server, Collection<TextTemplate> templates) {
    Map<String, String> values = values(server);
    if (server.localhostOnlyPorts().isEmpty()) {
      return values;
    }
    Set<String> usedPorts = new HashSet<>(server.ports().keySet());
    usedPorts.retainAll(templates.stream().flatMap(text -> text.placeholders().stream()).toList());
    values.put(
        "address", server.addressFor(usedPorts.isEmpty() ? server.ports().keySet() : usedPorts));
    return values;
  }

  /** The values of the placeholders for a server. */
  public static Map<String, String> values(ServerLocation server) {
    Map<String, String> values = new HashMap<>(server.keptValues());
    values.put("id", server.node());
    values.put("number", String.valueOf(server.number()));
    values.put("address", server.address());
    values.put(IP, server.ip());
    values.put(DATA, server.dataFolder().toString());
    server.ports().forEach((port, number) -> values.put(port, String.valueOf(number)));
    server
        .relayPorts()
        .forEach((port, number) -> values.put(port + LINK_SUFFIX, String.valueOf(number)));
    return values;
  }

  /** Splits a command into words, and checks its placeholders. */
  public static List<TextTemplate> parseCommand(
      YamlFields section, String key, String text, List<String> knownNames) {
    List<String> argv;
    try {
      argv = CommandSplitter.split(text);
    } catch (IllegalArgumentException e) {
      throw section.error(key, "is not a command: " + e.getMessage());
    }
    validatedTemplate(section, key, text, knownNames); // Throws for an unknown placeholder.
    return IntStream.range(0, argv.size())
        .mapToObj(i -> {
          boolean isShellScript = ShellQuoting.expectsScript(argv.subList(0, i));
          return new TextTemplate(argv.get(i), isShellScript);
        })
        .toList();
  }

  public static Optional<TextTemplate> optionalTemplate(
      YamlFields section, String key, List<String> knownNames) {
    return section.string(key).map(text -> validatedTemplate(section, key, text, knownNames));
  }

  /** Replaces {@code {env.NAME}} in a string that has no other placeholders, such as a password. */
  public static String expandEnvironment(YamlFields section, String key, String text) {
    TextTemplate template = new TextTemplate(text);
    Optional<String> missing =
        template.missingEnvError().or(() -> template.unknownModifierError(List.of()));
    if (missing.isPresent()) {
      throw section.error(key, missing.get());
    }
    return template.fillEnvironment();
  }

  /** Returns the value of a key as a template; throws if it contains an unknown placeholder. */
  public static TextTemplate validatedTemplate(
      YamlFields section, String key, String text, List<String> knownNames) {
    TextTemplate template = new TextTemplate(text);
    Optional<String> mistake = findError(template, knownNames);
    if (mistake.isPresent()) {
      throw section.error(key, mistake.get());
    }
    return template;
  }

  /**
   * Returns an error fragment such as "has the unknown placeholder ..."; empty if the template is
   * valid.
   */
  public static Optional<String> findError(TextTemplate template, List<String> knownNames) {
    return template
        .missingEnvError()
        .or(() -> template.unknownModifierError(knownNames))
        .or(() ->
            template.placeholders().stream()
                .filter(placeholder ->
                    !knownNames.contains(placeholder) && !isLiteral(placeholder, knownNames))
                .findFirst()
                .map(placeholder ->
                    "has the unknown placeholder {%s}; %s"
                        .formatted(placeholder, advice(placeholder, knownNames))));
  }

  /**
   * Whether a dotted name is plain text, like {@code {sys.argv}}: none of its segments occurs in a
   * known placeholder.
   */
  private static boolean isLiteral(String placeholder, List<String> knownNames) {
    List<String> parts = List.of(placeholder.split("\\."));
    return parts.size() > 1
        && Stream.concat(knownNames.stream(), Stream.of(MEMBERS, ALL_SUFFIX, LINK_SUFFIX))
            .flatMap(name -> Stream.of(name.split("\\.")))
            .noneMatch(parts::contains);
  }

  private static String advice(String placeholder, List<String> knownNames) {
    if (placeholder.endsWith("." + MEMBERS)) {
      return "it needs a role of that name with the key 'member'";
    }
    boolean namesNode = placeholder.matches("n\\d+\\..*"); // Such as n2.peer.
    if (namesNode) {
      return "it needs 'roles' with that many nodes, and a port of that name";
    }
    if (placeholder.startsWith(MEMBERS)
        || placeholder.startsWith(OTHERS)
        || placeholder.equals(FIRST)) {
      return "'member:' defines how the command names another server";
    }
    boolean isDotted = placeholder.contains(".");
    List<String> similar =
        knownNames.stream()
            .filter(name -> name.contains(".") == isDotted && !name.endsWith(SPREAD_SUFFIX))
            .toList();
    return "known here: {%s}; ports must be listed in 'ports:'"
        .formatted(String.join("}, {", similar));
  }
}
