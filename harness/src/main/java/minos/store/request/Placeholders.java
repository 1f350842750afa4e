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
 */
public record Placeholders(List<String> ports) {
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

  private static final List<String> OF_SERVERS = List.of("id", "number", "address", DATA);

  /**
   * @throws MalformedYamlException if a port has the name of another placeholder
   */
  public static Placeholders of(List<ServerPort> ports, YamlFields root)
      throws MalformedYamlException {
    Set<String> taken = new HashSet<>(OF_SERVERS);
    for (StoreOperation operation : StoreOperation.values()) {
      taken.addAll(operation.placeholders());
    }
    taken.addAll(List.of(MEMBERS, OTHERS));
    List<String> names = ports.stream().map(ServerPort::name).toList();
    for (String port : names) {
      if (!port.matches("[a-z][a-z0-9-]*") || !taken.add(port)) {
        throw root.error(
            "ports",
            "has '" + port + "'; use a unique name of lowercase letters, such as 'client'");
      }
    }
    return new Placeholders(names);
  }

  /** The placeholders that refer to one server. */
  public List<String> ofServer() {
    List<String> places = new ArrayList<>(OF_SERVERS);
    ports.forEach(port -> places.addAll(List.of(port, port + LINK)));
    return places;
  }

  /** The placeholders that refer to one server and, if allowed, to the others. */
  public List<String> ofCommand(boolean hasMembers) {
    List<String> places = ofServer();
    if (hasMembers) {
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
    values.put(DATA, server.data().toString());
    server.ports().forEach((port, number) -> values.put(port, String.valueOf(number)));
    server.links().forEach((port, number) -> values.put(port + LINK, String.valueOf(number)));
    return values;
  }

  /** Splits a command into words, and checks its placeholders. */
  public static List<TextTemplate> words(
      YamlFields part, String key, String text, List<String> known) throws MalformedYamlException {
    try {
      List<String> split = CommandSplitter.of(text);
      List<TextTemplate> words =
          IntStream.range(0, split.size())
              .mapToObj(at ->
                  new TextTemplate(split.get(at), ShellQuoting.precedeScript(split.subList(0, at))))
              .toList();
      requireKnown(part, key, new TextTemplate(text), known);
      return words;
    } catch (IllegalArgumentException e) {
      throw part.error(key, "is not a command: " + e.getMessage());
    }
  }

  public static Optional<TextTemplate> template(YamlFields part, String key, List<String> known)
      throws MalformedYamlException {
    Optional<TextTemplate> template = part.text(key).map(TextTemplate::new);
    if (template.isPresent()) {
      requireKnown(part, key, template.get(), known);
    }
    return template;
  }

  /** Fills {@code {env.NAME}} into a text that has no other placeholders, such as a password. */
  public static String withEnvironment(YamlFields part, String key, String text)
      throws MalformedYamlException {
    requireSet(part, key, new TextTemplate(text));
    return new TextTemplate(text).fillEnvironment();
  }

  private static void requireSet(YamlFields part, String key, TextTemplate text)
      throws MalformedYamlException {
    Optional<String> missing = text.missingVariable();
    if (missing.isPresent()) {
      throw part.error(key, "needs the environment variable %s; set it".formatted(missing.get()));
    }
  }

  public static void requireKnown(
      YamlFields part, String key, TextTemplate text, List<String> known)
      throws MalformedYamlException {
    requireSet(part, key, text);
    for (String place : text.placeholders()) {
      if (!known.contains(place)) {
        String missing =
            place.startsWith(MEMBERS) || place.startsWith(OTHERS)
                ? "; 'member:' defines how the command names another server"
                : "; ports must be listed in 'ports:'";
        throw part.error(
            key,
            "has the unknown placeholder {%s}; known here: {%s}%s"
                .formatted(place, String.join("}, {", known), missing));
      }
    }
  }
}
