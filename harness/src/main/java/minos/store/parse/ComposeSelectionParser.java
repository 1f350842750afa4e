package minos.store.parse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import minos.host.cluster.ServerPort;
import minos.store.compose.ComposeFile;
import minos.store.compose.ComposeService;
import minos.store.description.StoreImage;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;

/**
 * Parses {@code compose} and {@code nodes} in a store description, which select services of a
 * compose file as nodes, such as {@code compose: docker-compose.yml} and {@code nodes: [db1, db2,
 * db3]}.
 */
final class ComposeSelectionParser {
  static final String COMPOSE = "compose";
  private static final String NODES = "nodes";
  static final List<String> KEYS = List.of(COMPOSE, NODES);

  private ComposeSelectionParser() {}

  /**
   * The services in the order of the nodes; empty if the description names no compose file.
   *
   * @param folder of the description
   */
  static List<ComposeService> services(YamlFields root, Path folder) throws MalformedYamlException {
    if (root.node(COMPOSE).isEmpty()) {
      if (root.node(NODES).isPresent()) {
        throw root.error(
            NODES,
            "names services of a compose file; add that file, such as 'compose:"
                + " docker-compose.yml'");
      }
      return List.of();
    }
    for (String other : List.of("image", "build", "arguments")) {
      if (root.node(other).isPresent()) {
        throw root.error(other, "and 'compose' exclude each other; keep one");
      }
    }
    ComposeFile compose = read(root, folder);
    List<String> names = root.texts(NODES);
    if (names.isEmpty()) {
      names = compose.likelyNodes();
    }
    if (names.isEmpty()) {
      throw root.error(
          COMPOSE,
          "has services with different images (%s); name the nodes, such as 'nodes: [%s]'"
              .formatted(
                  String.join(", ", compose.names()),
                  compose.names().stream().findFirst().orElse("db1")));
    }
    List<ComposeService> services = new ArrayList<>();
    for (String name : names) {
      ComposeService service = compose.services().get(name);
      if (service == null) {
        throw root.error(
            NODES,
            "has '%s', but the services of %s are %s"
                .formatted(name, compose.file(), String.join(", ", compose.names())));
      }
      services.add(service);
    }
    requireSameImage(services);
    return services;
  }

  /** The names of the services that are no nodes. */
  static List<String> others(YamlFields root, Path folder, List<ComposeService> nodes)
      throws MalformedYamlException {
    Set<String> started = nodes.stream().map(ComposeService::name).collect(Collectors.toSet());
    return nodes.isEmpty()
        ? List.of()
        : read(root, folder).names().stream().filter(name -> !started.contains(name)).toList();
  }

  private static ComposeFile read(YamlFields root, Path folder) throws MalformedYamlException {
    String name = root.required(COMPOSE, "docker-compose.yml");
    Path file = folder.resolve(name);
    Path here = Path.of("").toAbsolutePath();
    try {
      return ComposeFile.read(file.startsWith(here) ? here.relativize(file) : file);
    } catch (IOException e) {
      throw root.error(COMPOSE, "is '" + name + "', which cannot be read");
    }
  }

  private static void requireSameImage(List<ComposeService> services)
      throws MalformedYamlException {
    ComposeService first = services.getFirst();
    for (ComposeService each : services) {
      boolean isBuilt = first.image().build().isPresent();
      if (isBuilt
          ? !each.image().build().equals(first.image().build())
          : !each.image().name().equals(first.image().name())) {
        throw new MalformedYamlException(
            each.place().file(),
            each.place().line(),
            "'%s' has a different image than '%s'; all nodes need the same one"
                .formatted(each.name(), first.name()));
      }
      if (!isBuilt && each.image().name().isEmpty()) {
        throw new MalformedYamlException(
            each.place().file(),
            each.place().line(),
            "'" + each.name() + "' has neither 'image' nor 'build'");
      }
    }
  }

  /** The image of the nodes. */
  static StoreImage image(List<ComposeService> services, String store) {
    ComposeService first = services.getFirst();
    return first
        .image()
        .build()
        .map(build -> StoreImage.built(store, build, first.place().toString()))
        .orElseGet(() ->
            new StoreImage(
                first.image().name().orElseThrow(), Optional.empty(), first.place().toString()));
  }

  /** The port for clients if the description lists no ports: the first one of the compose file. */
  static List<ServerPort> ports(List<ComposeService> services) {
    return services.stream()
        .limit(1)
        .flatMap(service -> service.network().ports().stream().limit(1))
        .map(port -> new ServerPort("client", false, OptionalInt.of(port)))
        .toList();
  }
}
