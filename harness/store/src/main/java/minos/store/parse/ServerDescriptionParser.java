package minos.store.parse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.cluster.StoredFiles;
import minos.host.cluster.FileGlob;
import minos.host.cluster.ServerPort;
import minos.store.compose.ComposeService;
import minos.store.description.Attachment;
import minos.store.description.MachineSetup;
import minos.store.description.ServerDescription;
import minos.store.description.ServerFiles;
import minos.store.request.Placeholders;
import minos.store.request.TextTemplate;
import minos.time.Durations;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/** Parses the part of a store description that defines how to start the servers. */
final class ServerDescriptionParser {
  static final List<String> KEYS =
      List.of(
          "command",
          "arguments",
          "folder",
          "ports",
          "member",
          "environment",
          "logs",
          "data",
          "files",
          "start",
          "restart",
          FileTemplateParser.KEY,
          "prepare",
          "as-root",
          "copy",
          "install",
          "power");

  private static final Duration DEFAULT_START_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration DEFAULT_ATTACH_TIMEOUT = Duration.ofSeconds(10);
  private static final int PORT_MAX = 65_535;

  /**
   * Matches a port that is relative to an earlier port or the node's number, such as {@code
   * {client|+1}}.
   */
  private static final Pattern DERIVED_PORT =
      Pattern.compile("\\{(?<base>[a-z0-9-]+)\\|(?<offset>[+-]\\d{1,5})}");

  private final YamlFields root;
  private final List<ServerPort> ports;
  private final Placeholders placeholders;

  /**
   * Parses the ports, which determine the placeholders.
   *
   * @param services the compose services, whose first port is the default client port
   * @param rolePlaceholders see {@link Placeholders#rolePlaceholders}
   */
  ServerDescriptionParser(
      YamlFields root, List<ComposeService> services, List<String> rolePlaceholders) {
    this.root = root;
    if (root.has("ports")) {
      this.ports = ports(root);
    } else if (isAttached()) {
      this.ports = List.of(new ServerPort("client"));
    } else {
      this.ports =
          services.stream()
              .limit(1)
              .flatMap(service -> service.network().ports().stream().limit(1))
              .map(port -> new ServerPort("client", /* optional= */ false, OptionalInt.of(port)))
              .toList();
    }
    this.placeholders = Placeholders.of(ports, root).withRolePlaceholders(rolePlaceholders);
  }

  /** Whether Minos attaches to servers that are already running. */
  private boolean isAttached() {
    return root.has(AttachmentParser.KEY);
  }

  Optional<Attachment> attachment() {
    return AttachmentParser.parse(root, ports);
  }

  Placeholders placeholders() {
    return placeholders;
  }

  /**
   * Parses how to start a server.
   *
   * @param hasImage whether the servers have an image, which makes the command optional
   */
  ServerDescription parse(DescriptionContext context, boolean hasImage) {
    Optional<TextTemplate> memberTemplate =
        Placeholders.optionalTemplate(root, "member", placeholders.namesForServer());
    List<String> knownPlaceholders = placeholders.namesForCommand(memberTemplate.isPresent());
    boolean needsCommand = !hasImage && !isAttached();
    if (needsCommand && root.elements("command").size() <= 1) {
      // Called only for its error if the command is missing.
      String unused =
          root.requiredString("command", /* example= */ "./store --port {client} --data {data}");
    }
    List<List<TextTemplate>> commands =
        root.strings("command").stream()
            .map(command -> Placeholders.parseCommand(root, "command", command, knownPlaceholders))
            .toList();
    List<TextTemplate> emptyCommand = List.of();
    return new ServerDescription(
        new ServerDescription.Program(
            context.folder(),
            Placeholders.optionalTemplate(root, "folder", placeholders.namesForServer()),
            commands.isEmpty() ? List.of(emptyCommand) : commands,
            Placeholders.parseCommand(
                root, "arguments", root.string("arguments").orElse(""), knownPlaceholders),
            environment(knownPlaceholders),
            Placeholders.optionalTemplate(root, "prepare", knownPlaceholders),
            /* refusesRoot= */ !isSetToAlways(root, "as-root", /* defaultValue= */ "always")),
        ports,
        memberTemplate,
        new ServerFiles(
            logs(),
            dataFolders(),
            storedFiles(),
            new FileTemplateParser(context, knownPlaceholders).parse(root, hasImage)),
        durationInStartSection(
            "within", isAttached() ? DEFAULT_ATTACH_TIMEOUT : DEFAULT_START_TIMEOUT),
        durationInStartSection("head-start", Duration.ZERO),
        /* autoRestarts= */ expectedExit().isPresent()
            || isSetToAlways(root, "restart", /* defaultValue= */ "never"),
        expectedExit(),
        machineSetup(context));
  }

  /** Parses {@code restart: {expected: 'lost the quorum'}}. */
  private Optional<Pattern> expectedExit() {
    if (!root.hasMapping("restart")) {
      return Optional.empty();
    }
    YamlFields section = root.firstSection("restart");
    section.requireKnownKeys("expected");
    String regex = section.requiredString("expected", /* example= */ "lost the quorum");
    return Optional.of(section.compileRegex("expected", regex, /* flags= */ 0));
  }

  private MachineSetup machineSetup(DescriptionContext context) {
    List<String> filesToCopy =
        root.strings("copy").equals(List.of("none")) ? List.of() : root.strings("copy");
    for (String name : filesToCopy) {
      boolean leavesFolder = name.startsWith("/") || List.of(name.split("/", -1)).contains("..");
      if (leavesFolder || !Files.exists(context.folder().resolve(name))) {
        throw root.error(
            "copy", "has '" + name + "'; name a file or a folder in the folder of the description");
      }
    }
    Optional<TextTemplate> powerOffCommand = Optional.empty();
    Optional<TextTemplate> powerOnCommand = Optional.empty();
    for (YamlFields power : root.sections("power")) {
      power.requireKnownKeys("off", "on");
      // Called only for its error if "off" is missing.
      String unused = power.requiredString("off", /* example= */ "virsh destroy {host}");
      List<String> knownPlaceholders = List.of(MachineSetup.HOST, "id", "address");
      powerOffCommand = Placeholders.optionalTemplate(power, "off", knownPlaceholders);
      powerOnCommand = Placeholders.optionalTemplate(power, "on", knownPlaceholders);
    }
    return new MachineSetup(
        root.has("copy") ? Optional.of(filesToCopy) : Optional.empty(),
        root.string("install").orElse(""),
        powerOffCommand,
        powerOnCommand);
  }

  /**
   * Parses ports. Each is a name, alone or with a value: {@code {peer: optional}}, {@code {client:
   * 6379}}, a list with a number for each node, or a {@link #DERIVED_PORT}.
   */
  private static List<ServerPort> ports(YamlFields root) {
    List<ServerPort> ports = new ArrayList<>();
    for (YamlNode each : root.elements("ports")) {
      if (each instanceof YamlNode.Mapping mapping) {
        for (Map.Entry<String, YamlNode.Entry> port : mapping.entries().entrySet()) {
          ports.add(port(root, port.getKey(), port.getValue().value(), ports));
        }
      } else if (!each.text().isEmpty()) {
        ports.add(new ServerPort(each.text()));
      } else {
        throw root.error("ports", "is empty; list the ports of a server: 'ports: [client, peer]'");
      }
    }
    return ports;
  }

  private static ServerPort port(
      YamlFields root, String name, YamlNode value, List<ServerPort> earlierPorts) {
    if (value instanceof YamlNode.Sequence list
        && !list.elements().isEmpty()
        && list.elements().stream().map(YamlNode::text).allMatch(ServerDescriptionParser::isPort)) {
      List<Integer> numbersByNode =
          list.elements().stream().map(it -> Integer.valueOf(it.text())).toList();
      return new ServerPort(
          name,
          /* optional= */ false,
          /* number= */ OptionalInt.empty(),
          /* base= */ "",
          numbersByNode);
    }
    String text = value.text();
    if (text.equals("optional")) {
      return new ServerPort(name, /* optional= */ true, OptionalInt.empty());
    }
    if (isPort(text)) {
      return new ServerPort(name, /* optional= */ false, OptionalInt.of(Integer.parseInt(text)));
    }
    Matcher derivedPort = DERIVED_PORT.matcher(text);
    if (derivedPort.matches()) {
      String base = derivedPort.group("base");
      if (base.equals(ServerPort.NODE_NUMBER_BASE)
          || earlierPorts.stream().anyMatch(it -> it.name().equals(base))) {
        int offset = Integer.parseInt(derivedPort.group("offset"));
        return new ServerPort(name, /* optional= */ false, OptionalInt.of(offset), base);
      }
    }
    throw root.error(
        "ports",
        text.contains("{")
            ? "has '%s: %s'; add to an earlier port like this: '{client|+1}'".formatted(name, text)
            : "has '%s: %s'; use '%1$s: optional' or a port number".formatted(name, text));
  }

  private static boolean isPort(String text) {
    return text.matches("\\d{1,5}") && Integer.parseInt(text) <= PORT_MAX;
  }

  private Map<String, TextTemplate> environment(List<String> knownPlaceholders) {
    Map<String, TextTemplate> variables = new LinkedHashMap<>();
    for (YamlFields section : root.sections("environment")) {
      for (String name : section.keys()) {
        // Unlike other keys, a variable may be set to "".
        if (section.node(name).orElseThrow() instanceof YamlNode.Scalar value
            && !value.isNull()
            && value.text().isEmpty()) {
          variables.put(name, new TextTemplate(""));
        } else {
          Placeholders.optionalTemplate(section, name, knownPlaceholders)
              .ifPresent(text -> variables.put(name, text));
        }
      }
    }
    return variables;
  }

  private List<TextTemplate> logs() {
    return root.strings("logs").stream()
        .map(path ->
            Placeholders.validatedTemplate(root, "logs", path, placeholders.namesForServer()))
        .toList();
  }

  private Map<StoredFiles.Kind, List<TextTemplate>> storedFiles() {
    Map<StoredFiles.Kind, List<TextTemplate>> stored = new EnumMap<>(StoredFiles.Kind.class);
    for (YamlFields section : root.sections("files")) {
      section.requireKnownKeys(
          Stream.of(StoredFiles.Kind.values()).map(StoredFiles.Kind::label).toList());
      for (StoredFiles.Kind kind : StoredFiles.Kind.values()) {
        for (String pattern : section.strings(kind.label())) {
          stored
              .computeIfAbsent(kind, any -> new ArrayList<>())
              .add(parseGlob(section, kind.label(), pattern));
        }
      }
    }
    return stored;
  }

  private TextTemplate parseGlob(YamlFields section, String key, String text) {
    TextTemplate pattern =
        Placeholders.validatedTemplate(section, key, text, placeholders.namesForServer());
    if (!text.startsWith("{data}/") && !text.startsWith("/")) {
      throw section.error(
          key, "has '" + text + "'; name files of the data folder, such as {data}/wal/*");
    }
    try {
      boolean unused = new FileGlob(text).matches(Path.of("/")); // throws if malformed
    } catch (IllegalArgumentException e) {
      throw section.error(key, "has '" + text + "', which is not a glob such as {data}/wal/*");
    }
    return pattern;
  }

  private List<String> dataFolders() {
    String advice = "use a folder in the container, such as /var/lib/store";
    String absolutePathRegex = "(/[^/{}:\\x00]+)+/?"; // without placeholders or colons
    return root.stringsMatching("data", absolutePathRegex, advice).stream()
        .map(folder -> Path.of(folder).toString())
        .distinct()
        .toList();
  }

  private Duration durationInStartSection(String key, Duration defaultValue) {
    List<YamlFields> sections = root.sections("start");
    return sections.isEmpty()
        ? defaultValue
        : parseDuration(sections.getFirst(), key, defaultValue);
  }

  static Duration parseDuration(YamlFields section, String key, Duration defaultValue) {
    Optional<String> text = section.string(key);
    try {
      return text.map(Durations::parse).orElse(defaultValue);
    } catch (IllegalArgumentException e) {
      throw section.error(key, "is not a duration such as 5s");
    }
  }

  static boolean isSetToAlways(YamlFields section, String key, String defaultValue) {
    return section
        .stringMatching(key, "always|never", "use 'always' or 'never'")
        .orElse(defaultValue)
        .equals("always");
  }
}
