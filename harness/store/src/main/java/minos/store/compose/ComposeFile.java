package minos.store.compose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.text.ClosestMatch;
import minos.text.TextFiles;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;
import minos.yaml.YamlParser;

/**
 * A Docker Compose file, as Compose resolves it. If Compose is not installed, Minos parses the file
 * itself and lists what it ignored.
 *
 * @param file the path, as the user gave it
 * @param project the prefix of the container names
 * @param services in the order of the file
 * @param profiles the profiles that the environment selects
 * @param ignoredFeatures the file-level features that Minos does not apply
 */
public record ComposeFile(
    String file,
    String project,
    Map<String, ComposeService> services,
    List<String> profiles,
    List<String> ignoredFeatures) {
  /** Compose's default file names, in order of preference. */
  public static final List<String> STANDARD_FILE_NAMES =
      List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

  private static final String SERVICES = "services";

  /** The line number reported for entries that are not in the source file. */
  private static final int FIRST_LINE = 1;

  /**
   * Reads a compose file, with Docker Compose if possible.
   *
   * @param path the file; a file {@code .env} beside it may set variables
   * @param overrides variables that override {@code .env} and the environment
   * @throws MalformedYamlException with a one-line message that names the mistake and its line
   */
  public static ComposeFile read(Path path, Map<String, String> overrides) throws IOException {
    // Parse before calling Compose, to reject YAML alias bombs.
    YamlNode sourceTree =
        YamlParser.readWithAliases(
            path.toString(), TextFiles.read(path), "a compose file needs 'services'");
    String composeOutput;
    try {
      composeOutput =
          InstalledCompose.resolve(
              Stream.concat(Stream.of(path), overrideFile(path).stream()).toList(), overrides);
    } catch (IOException e) {
      return readWithoutCompose(path, sourceTree, overrides, e);
    }
    // Compose has substituted the variables; this only turns its escaped "$$" back into "$".
    YamlNode resolved =
        new ComposeVariables(path.toString(), Map.of())
            .resolve(
                YamlParser.readWithAliases(
                    path.toString(), composeOutput, /* emptyFileHint= */ ""));
    return parse(
        path,
        restoreOrder(sourceTree, resolved),
        variables(path, overrides),
        /* ignoredFeatures= */ List.of());
  }

  /** Reads a file without Compose; {@code failure} says why Compose could not be used. */
  static ComposeFile readWithoutCompose(
      Path path, YamlNode sourceTree, Map<String, String> overrides, IOException failure)
      throws IOException {
    String why = String.valueOf(failure.getMessage());
    Map<String, String> variables = variables(path, overrides);
    YamlFields root = fields(path, sourceTree);
    variables.putIfAbsent("COMPOSE_PROJECT_NAME", project(path, root));
    YamlFields resolved =
        fields(path, new ComposeVariables(path.toString(), variables).resolve(sourceTree));
    for (YamlFields servicesSection : resolved.sections(SERVICES)) {
      for (String name : servicesSection.keys()) {
        for (YamlFields service : servicesSection.sections(name)) {
          if (service.has("extends")) {
            throw service.error("extends", "needs Docker Compose, but " + why);
          }
        }
      }
    }
    List<String> unsupported = new ArrayList<>();
    overrideFile(path).ifPresent(file -> unsupported.add(String.valueOf(file.getFileName())));
    root.node("include").ifPresent(any -> unsupported.add("include"));
    String text = TextFiles.read(path);
    Stream.of("!reset", "!override").filter(text::contains).forEach(unsupported::add);
    if (unsupported.isEmpty() && failure instanceof InstalledCompose.FileRefused) {
      unsupported.add("Compose's own interpretation of the file");
    }
    List<String> notes = unsupported.stream().map(feature -> feature + " (" + why + ")").toList();
    return parse(path, resolved.mapping(), variables, notes);
  }

  private static ComposeFile parse(
      Path path, YamlNode tree, Map<String, String> variables, List<String> ignoredFeatures) {
    YamlFields root = fields(path, tree);
    if (root.sections(SERVICES).isEmpty()) {
      throw root.error(
          "has no 'services'"
              + ignoredFeatures.stream()
                  .map(feature -> " without " + feature)
                  .collect(Collectors.joining()));
    }
    YamlFields servicesSection = root.firstSection(SERVICES);
    Map<String, ComposeService> services = new LinkedHashMap<>();
    Set<Set<String>> networksOfServices = new HashSet<>();
    for (String name : servicesSection.keys()) {
      ComposeServiceParser parser =
          new ComposeServiceParser(
              name,
              servicesSection.line(name),
              servicesSection.firstSection(name),
              folder(path),
              variables);
      services.put(name, parser.parse());
      networksOfServices.add(parser.networks());
    }
    shareBuiltImages(services);
    boolean hasDisjointNetworks =
        networksOfServices.stream()
            .anyMatch(one ->
                networksOfServices.stream().anyMatch(other -> Collections.disjoint(one, other)));
    List<String> allIgnored = new ArrayList<>(ignoredFeatures);
    if (hasDisjointNetworks) {
      allIgnored.add("separate networks");
    }
    return new ComposeFile(
        path.toString(),
        project(path, root),
        services,
        List.of(variables.getOrDefault("COMPOSE_PROFILES", "").split(",", -1)),
        List.copyOf(allIgnored));
  }

  /** If one service builds an image that other services name, gives them the same build. */
  private static void shareBuiltImages(Map<String, ComposeService> services) {
    var builtImages =
        services.values().stream()
            .map(ComposeService::image)
            .filter(image -> image.build().isPresent() && image.name().isPresent())
            .toList();
    services.replaceAll((name, service) ->
        builtImages.stream()
            .filter(image ->
                service.image().build().isEmpty() && image.name().equals(service.image().name()))
            .findFirst()
            .map(service::withImage)
            .orElse(service));
  }

  /** Restores the source file's order and line numbers on the resolved services. */
  private static YamlNode restoreOrder(YamlNode sourceTree, YamlNode resolved) {
    Map<String, YamlNode.Entry> topLevel = new LinkedHashMap<>(entries(resolved));
    Map<String, YamlNode.Entry> resolvedServices = entriesUnder(resolved, SERVICES);
    Map<String, YamlNode.Entry> services = new LinkedHashMap<>();
    for (var source : entriesUnder(sourceTree, SERVICES).entrySet()) {
      YamlNode.Entry service = resolvedServices.get(source.getKey());
      if (service != null) {
        services.put(
            source.getKey(), new YamlNode.Entry(source.getValue().line(), service.value()));
      }
    }
    resolvedServices.forEach(
        (name, entry) -> services.putIfAbsent(name, new YamlNode.Entry(FIRST_LINE, entry.value())));
    topLevel.put(
        SERVICES, new YamlNode.Entry(FIRST_LINE, new YamlNode.Mapping(FIRST_LINE, services)));
    return new YamlNode.Mapping(FIRST_LINE, topLevel);
  }

  private static Map<String, YamlNode.Entry> entriesUnder(YamlNode node, String key) {
    return Optional.ofNullable(entries(node).get(key))
        .map(entry -> entries(entry.value()))
        .orElse(Map.of());
  }

  private static Map<String, YamlNode.Entry> entries(YamlNode node) {
    return node instanceof YamlNode.Mapping mapping ? mapping.entries() : Map.of();
  }

  private static YamlFields fields(Path path, YamlNode tree) {
    return YamlFields.of(
        path.toString(),
        tree,
        "the file",
        (key, known) -> ClosestMatch.unknownMessage("key", key, known));
  }

  private static Path folder(Path path) {
    return Objects.requireNonNullElse(path.toAbsolutePath().getParent(), path);
  }

  private static String project(Path path, YamlFields root) {
    return root.string("name")
        .orElse(String.valueOf(folder(path).normalize().getFileName()))
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z0-9_-]", "");
  }

  /**
   * The file, such as compose.override.yaml, that Compose merges in if the main file has a standard
   * name.
   */
  private static Optional<Path> overrideFile(Path path) {
    return STANDARD_FILE_NAMES.contains(String.valueOf(path.getFileName()))
        ? STANDARD_FILE_NAMES.stream()
            .map(name -> folder(path).resolve(name.replace(".y", ".override.y")))
            .filter(Files::isRegularFile)
            .findFirst()
        : Optional.empty();
  }

  private static Map<String, String> variables(Path path, Map<String, String> overrides)
      throws IOException {
    Map<String, String> environment = new LinkedHashMap<>(System.getenv());
    environment.putAll(overrides);
    Map<String, String> variables = new LinkedHashMap<>();
    Path envFile = folder(path).resolve(".env");
    if (Files.isRegularFile(envFile)) {
      EnvironmentFile.readInto(variables, envFile, environment);
    }
    variables.putAll(environment);
    return variables;
  }

  /**
   * The services that {@code docker compose up} starts.
   *
   * @param extraProfiles profiles in addition to those that the environment selects
   */
  public List<ComposeService> startedServices(List<String> extraProfiles) {
    Predicate<String> isSelected = it -> extraProfiles.contains(it) || profiles.contains(it);
    return services.values().stream()
        .filter(it -> it.startup().replicas() > 0)
        .filter(it ->
            it.startup().profiles().isEmpty()
                || it.startup().profiles().stream().anyMatch(isSelected))
        .toList();
  }

  /** The Compose features that Minos ignores for these services. */
  public List<String> ignoredFeatures(List<ComposeService> started) {
    return Stream.of(
            ignoredFeatures.stream(),
            started.stream().flatMap(it -> it.ignoredKeys().stream()).sorted(),
            SharedMounts.describe(started).stream())
        .flatMap(features -> features)
        .distinct()
        .toList();
  }

  /** Whether another service waits for the given service to finish. */
  public boolean isAwaitedJob(String service) {
    return services.values().stream()
        .anyMatch(
            it -> it.startup().dependencies().get(service) == ComposeService.Condition.FINISHED);
  }

  /**
   * Guesses the cluster's nodes: the largest group of services with the same image. Empty on a tie.
   */
  public List<String> likelyNodes(List<String> chosenProfiles) {
    Collection<List<ComposeService>> groups =
        startedServices(chosenProfiles).stream()
            .collect(
                Collectors.groupingBy(
                    ComposeService::image, LinkedHashMap::new, Collectors.toList()))
            .values();
    int largestSize = groups.stream().mapToInt(ComposeFile::containerCount).max().orElse(0);
    List<List<ComposeService>> largest =
        groups.stream().filter(group -> containerCount(group) == largestSize).toList();
    return largest.size() == 1
        ? largest.getFirst().stream().map(ComposeService::name).toList()
        : List.of();
  }

  public static int containerCount(List<ComposeService> group) {
    return group.stream().mapToInt(it -> it.startup().replicas()).sum();
  }

  /** The names of all services, for messages. */
  public Set<String> serviceNames() {
    return services.keySet();
  }
}
