package minos.store.parse;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import minos.store.compose.ComposeFile;
import minos.store.compose.ComposeService;
import minos.untested.NotTested;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;

/**
 * Parses {@code compose}, {@code profiles} and {@code nodes} in a store description, which select
 * services of a compose file.
 *
 * @param composeFile empty if the description names no such file
 */
record ComposeSelectionParser(Optional<ComposeFile> composeFile, List<String> profiles) {
  static final String NODES = "nodes";

  private static final String COMPOSE = "compose";
  private static final String PROFILES = "profiles";
  static final List<String> KEYS = List.of(COMPOSE, NODES, PROFILES);

  static ComposeSelectionParser of(YamlFields root, DescriptionContext context) {
    if (!root.has(COMPOSE)) {
      return new ComposeSelectionParser(
          /* composeFile= */ Optional.empty(), /* profiles= */ List.of());
    }
    for (String conflictingKey : List.of("image", "build", "arguments")) {
      if (root.has(conflictingKey)) {
        throw root.error(conflictingKey, "and 'compose' exclude each other; keep one");
      }
    }
    String name = root.requiredString(COMPOSE, /* example= */ "docker-compose.yml");
    ComposeFile file;
    try {
      file = ComposeFile.read(context.resolveFile(name), context.variables().environment());
    } catch (IOException e) {
      throw root.error(COMPOSE, "is '" + name + "', which cannot be read");
    }
    List<String> knownProfiles =
        file.services().values().stream()
            .flatMap(it -> it.startup().profiles().stream())
            .distinct()
            .toList();
    return new ComposeSelectionParser(
        Optional.of(file),
        StoreDescriptionParser.validatedNames(root, PROFILES, "profile", knownProfiles));
  }

  /**
   * The services listed in a role's {@code nodes}. Defaults to the service with the role's name.
   *
   * @param role empty if there are no roles; {@link ComposeFile#likelyNodes} then picks the
   *     default, the largest group of services
   */
  List<ComposeService> services(YamlFields fields, String role) {
    List<String> names = fields.strings(NODES);
    if (composeFile.isEmpty()) {
      if (!names.isEmpty()) {
        throw fields.error(
            NODES,
            "names services of a compose file; add that file, such as 'compose:"
                + " docker-compose.yml'");
      }
      return List.of();
    }
    ComposeFile file = composeFile.get();
    if (names.isEmpty() && role.isEmpty()) {
      names = file.likelyNodes(profiles);
    } else if (names.isEmpty() && file.serviceNames().contains(role)) {
      names = List.of(role);
    }
    boolean foundNoLikelyNodes = names.isEmpty() && role.isEmpty();
    if (foundNoLikelyNodes) {
      throw fields.error(
          COMPOSE,
          "has services with different images (%s); name the nodes, such as 'nodes: [%s]', or define 'roles'"
              .formatted(
                  String.join(", ", file.serviceNames()),
                  file.serviceNames().stream().findFirst().orElse("db1")));
    }
    List<ComposeService> services = new ArrayList<>();
    for (String name : names) {
      ComposeService service = file.services().get(name);
      if (service == null) {
        throw fields.error(
            NODES,
            "has '%s', but the services of %s are %s"
                .formatted(name, file.file(), String.join(", ", file.serviceNames())));
      }
      if (service.image().build().isEmpty() && service.image().name().isEmpty()) {
        throw new MalformedYamlException(
            file.file(),
            service.location().line(),
            "'" + name + "' has neither 'image' nor 'build'");
      }
      services.add(service);
    }
    return List.copyOf(services);
  }

  /**
   * Returns one service instance per node. Each service has as many instances as the compose file
   * gives it replicas. If there is only one service, it scales to the requested count instead.
   *
   * @return fewer than requested if several services have too few replicas
   */
  List<ComposeService> instances(List<ComposeService> services, OptionalInt requestedCount) {
    String project = composeFile.map(ComposeFile::project).orElse("");
    return services.stream()
        .flatMap(service -> {
          int replicas = service.startup().replicas();
          int count = services.size() == 1 ? requestedCount.orElse(replicas) : replicas;
          return service.instances(count, project).stream();
        })
        .limit(requestedCount.orElse(Integer.MAX_VALUE))
        .toList();
  }

  /** The names of the services that Compose would start, but that are not in {@code chosen}. */
  List<String> unselectedServices(Collection<ComposeService> chosen) {
    Set<String> names = chosen.stream().map(ComposeService::name).collect(Collectors.toSet());
    return composeFile.stream()
        .flatMap(file -> file.startedServices(profiles).stream())
        .map(ComposeService::name)
        .filter(name -> !names.contains(name))
        .toList();
  }

  /** Lists the parts of the compose file that a run with these services does not use. */
  List<NotTested> unusedParts(List<ComposeService> started) {
    if (composeFile.isEmpty()) {
      return List.of();
    }
    String file = composeFile.get().file();
    List<NotTested> entries = new ArrayList<>();
    for (String service : unselectedServices(started)) {
      String why = "in " + file + ", but not started";
      entries.add(notTested("the service " + service, why, "with 'roles', all are started"));
    }
    List<String> ignored = composeFile.get().ignoredFeatures(started);
    if (!ignored.isEmpty()) {
      entries.add(
          notTested(
              "settings of " + file,
              "not applied: " + String.join(", ", ignored),
              "put what the store needs into its image or command"));
    }
    return List.copyOf(entries);
  }

  private static NotTested notTested(String subject, String why, String advice) {
    return new NotTested(NotTested.Kind.NODES, NotTested.Importance.HIGH, subject, why, advice);
  }
}
