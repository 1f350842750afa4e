package minos.store.parse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import minos.docker.ImageBuild;
import minos.store.compose.ComposeService;
import minos.store.description.StoreImage;
import minos.store.description.StoreVersion;
import minos.store.description.StoreVersions;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/**
 * Parses the versions of a store. Each version inherits the enclosing keys, and may override them.
 *
 * @param root the YAML keys of a role: one kind of server in the store
 * @param services the compose services, which supply the default image
 */
record StoreVersionParser(
    YamlFields root,
    DescriptionContext context,
    List<ComposeService> services,
    List<String> rolePlaceholders) {
  static final List<String> KEYS = List.of("versions", "downgrade");

  /** The key below {@code start} that sets the versions at the beginning of a run. */
  static final String INITIAL_VERSIONS_KEY = "versions";

  static final List<String> IMAGE_KEYS = List.of("image", "build");

  private static final String ENVIRONMENT = "environment";
  private static final List<String> PER_VERSION_KEYS =
      List.of("command", "arguments", "image", "build", ENVIRONMENT, FileTemplateParser.KEY);
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,39}");

  StoreVersions versions() {
    String storeName = context.storeName();
    if (!root.has("versions")) {
      String unnamed = "";
      List<String> initialVersions = List.of(unnamed);
      return new StoreVersions(
          List.of(version(unnamed, root, storeName)), initialVersions, /* canDowngrade= */ false);
    }
    YamlFields section = root.section("versions");
    List<StoreVersion> versions = new ArrayList<>();
    for (Map.Entry<String, YamlNode.Entry> each : section.mapping().entries().entrySet()) {
      String name = each.getKey();
      if (!NAME.matcher(name).matches()) {
        throw section.error(name, "is not a name of letters, digits, dots, - and _");
      }
      YamlFields versionKeys = root.section(name, asMapping(each.getValue().value()));
      versionKeys.requireKnownKeys(PER_VERSION_KEYS);
      String imageName = hasImageKey(versionKeys) ? storeName + "-" + name : storeName;
      versions.add(version(name, merge(root, versionKeys), imageName));
    }
    if (versions.size() < 2) {
      throw root.error("versions", "needs at least two versions, the oldest first");
    }
    return new StoreVersions(
        versions,
        initialVersions(versions),
        ServerDescriptionParser.isSetToAlways(root, "downgrade", /* defaultValue= */ "always"));
  }

  private StoreVersion version(String name, YamlFields fields, String imageName) {
    Optional<StoreImage> ownImage = image(fields, imageName, context.folder());
    boolean hasAnyImage = ownImage.isPresent() || !services.isEmpty();
    return new StoreVersion(
        name,
        new ServerDescriptionParser(fields, services, rolePlaceholders).parse(context, hasAnyImage),
        ownImage);
  }

  /** Expands the short form of a version, {@code ./kv}, to {@code {command: ./kv}}. */
  private static YamlNode asMapping(YamlNode version) {
    boolean isCommand = !version.text().isEmpty();
    return isCommand
        ? new YamlNode.Mapping(
            version.line(), Map.of("command", new YamlNode.Entry(version.line(), version)))
        : version;
  }

  private static boolean hasImageKey(YamlFields version) {
    return IMAGE_KEYS.stream().anyMatch(version::has);
  }

  /**
   * Merges a version's or role's settings over the outer settings; environment variables are merged
   * by name.
   */
  static YamlFields merge(YamlFields outer, YamlFields overrides) {
    Map<String, YamlNode.Entry> entries = new LinkedHashMap<>(outer.mapping().entries());
    if (hasImageKey(overrides)) {
      IMAGE_KEYS.forEach(entries::remove);
    }
    entries.putAll(overrides.mapping().entries());
    Map<String, YamlNode.Entry> variables = new LinkedHashMap<>();
    for (YamlFields fields : List.of(outer, overrides)) {
      for (YamlFields section : fields.sections(ENVIRONMENT)) {
        variables.putAll(section.mapping().entries());
      }
    }
    if (!variables.isEmpty()) {
      int line = overrides.line(ENVIRONMENT);
      entries.put(ENVIRONMENT, new YamlNode.Entry(line, new YamlNode.Mapping(line, variables)));
    }
    return new YamlFields(
        outer.file(),
        new YamlNode.Mapping(overrides.mapping().line(), entries),
        outer.unknownKeyMessage());
  }

  /** Parses {@code start.versions}. By default, all nodes start with the first version. */
  private List<String> initialVersions(List<StoreVersion> versions) {
    List<String> known = versions.stream().map(StoreVersion::name).toList();
    return root.sections("start").stream()
        .map(start ->
            StoreDescriptionParser.validatedNames(start, INITIAL_VERSIONS_KEY, "version", known))
        .filter(names -> !names.isEmpty())
        .findFirst()
        .orElse(known.subList(0, 1));
  }

  /**
   * Returns the image defined by {@code build} or {@code image}; either may name a folder with a
   * Dockerfile.
   *
   * @param imageName the basis of the name of a built image
   */
  private static Optional<StoreImage> image(YamlFields root, String imageName, Path folder) {
    Optional<String> image = root.string("image");
    Optional<String> build = root.string("build");
    if (image.isPresent() && build.isPresent()) {
      throw root.error("build", "and 'image' exclude each other; keep one");
    }
    String location = root.location(build.isPresent() ? "build" : "image");
    Optional<StoreImage> built =
        build
            .or(() -> image)
            .map(folder::resolve)
            .filter(buildFolder -> Files.isRegularFile(buildFolder.resolve(ImageBuild.DOCKERFILE)))
            .map(buildFolder ->
                StoreImage.fromBuild(imageName, new ImageBuild(buildFolder), location));
    if (build.isPresent() && built.isEmpty()) {
      throw root.error("build", "is '" + build.get() + "', a folder without a Dockerfile");
    }
    return built.or(
        () -> image.map(name -> new StoreImage(name, /* build= */ Optional.empty(), location)));
  }
}
