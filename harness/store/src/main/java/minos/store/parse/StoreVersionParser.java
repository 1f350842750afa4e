package minos.store.parse;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import minos.store.compose.ComposeService;
import minos.store.description.StoreImage;
import minos.store.description.StoreVersion;
import minos.store.description.StoreVersions;
import minos.text.ClosestMatch;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/**
 * Parses the versions of a store. Each has the keys of the file, except for those that it sets
 * itself.
 *
 * @param root the keys of a role
 * @param services of a compose file, whose image versions have unless they set their own
 */
record StoreVersionParser(
    YamlFields root,
    DescriptionContext context,
    List<ComposeService> services,
    List<String> ofRoles) {
  static final List<String> KEYS = List.of("versions", "downgrade");

  /** The key below {@code start} that sets the versions at the beginning of a run. */
  static final String AT_START = "versions";

  private static final String ENVIRONMENT = "environment";
  private static final List<String> OWN_KEYS =
      List.of("command", "arguments", "image", "build", ENVIRONMENT, FileTemplateParser.KEY);
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,39}");

  StoreVersions versions() throws MalformedYamlException {
    String store = context.store();
    Optional<YamlNode> node = root.node("versions");
    if (node.isEmpty()) {
      return new StoreVersions(List.of(version("", root, store)), List.of(""), false);
    }
    YamlFields part = root.part("versions", node.get());
    List<StoreVersion> versions = new ArrayList<>();
    for (Map.Entry<String, YamlNode.Entry> each : part.mapping().keys().entrySet()) {
      String name = each.getKey();
      if (!NAME.matcher(name).matches()) {
        throw part.error(name, "is not a name of letters, digits, dots, - and _");
      }
      YamlFields own = root.part(name, keys(each.getValue().value()));
      own.requireKnownKeys(OWN_KEYS);
      String image = hasImage(own) ? store + "-" + name : store;
      versions.add(version(name, combined(root, own), image));
    }
    if (versions.size() < 2) {
      throw root.error("versions", "needs at least two versions, the oldest first");
    }
    return new StoreVersions(
        versions, atStart(versions), ServerDescriptionParser.isAlways(root, "downgrade", "always"));
  }

  private StoreVersion version(String name, YamlFields keys, String image)
      throws MalformedYamlException {
    Optional<StoreImage> own = StoreImageParser.image(keys, image, context.folder());
    return new StoreVersion(
        name,
        new ServerDescriptionParser(keys, services, ofRoles)
            .description(context, own.isPresent() || !services.isEmpty()),
        own);
  }

  /** Returns the keys of a version; a single value is its command. */
  private static YamlNode keys(YamlNode version) {
    return version instanceof YamlNode.Scalar command && !command.text().isEmpty()
        ? new YamlNode.Mapping(
            command.line(), Map.of("command", new YamlNode.Entry(command.line(), command)))
        : version;
  }

  private static boolean hasImage(YamlFields version) {
    return StoreImageParser.KEYS.stream().anyMatch(key -> version.node(key).isPresent());
  }

  /**
   * Combines outer keys with those of a version or a role, which take precedence; the environment
   * variables of both apply.
   */
  static YamlFields combined(YamlFields root, YamlFields own) throws MalformedYamlException {
    Map<String, YamlNode.Entry> keys = new LinkedHashMap<>(root.mapping().keys());
    if (hasImage(own)) {
      StoreImageParser.KEYS.forEach(keys::remove);
    }
    keys.putAll(own.mapping().keys());
    Map<String, YamlNode.Entry> variables = new LinkedHashMap<>();
    for (YamlFields fields : List.of(root, own)) {
      for (YamlFields part : fields.parts(ENVIRONMENT)) {
        variables.putAll(part.mapping().keys());
      }
    }
    if (!variables.isEmpty()) {
      int line = own.line(ENVIRONMENT);
      keys.put(ENVIRONMENT, new YamlNode.Entry(line, new YamlNode.Mapping(line, variables)));
    }
    return new YamlFields(
        root.file(), new YamlNode.Mapping(own.mapping().line(), keys), root.unknown());
  }

  /** The list {@code versions} below {@code start}, or the first version for all. */
  private List<String> atStart(List<StoreVersion> versions) throws MalformedYamlException {
    List<String> known = versions.stream().map(StoreVersion::name).toList();
    for (YamlFields start : root.parts("start")) {
      List<String> names = start.texts(AT_START);
      for (String name : names) {
        if (!known.contains(name)) {
          throw start.error(
              AT_START, "has an " + ClosestMatch.unknownMessage("version", name, known));
        }
      }
      if (!names.isEmpty()) {
        return names;
      }
    }
    return known.subList(0, 1);
  }
}
