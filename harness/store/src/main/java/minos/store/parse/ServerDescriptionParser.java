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

  private static final Duration START_LIMIT = Duration.ofSeconds(20);
  private static final Duration ATTACH_LIMIT = Duration.ofSeconds(10);
  private static final int PORT_MAX = 65_535;
  private static final Pattern DERIVED_PORT = Pattern.compile("\\{([a-z0-9-]+)\\|([+-]\\d{1,5})}");

  private final YamlFields root;
  private final List<ServerPort> ports;
  private final Placeholders places;

  /**
   * @param services whose first port is that for clients if the description lists none
   * @param ofRoles see {@link Placeholders#ofRoles}
   */
  ServerDescriptionParser(YamlFields root, List<ComposeService> services, List<String> ofRoles) {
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
              .map(port -> new ServerPort("client", false, OptionalInt.of(port)))
              .toList();
    }
    this.places = Placeholders.of(ports, root).among(ofRoles);
  }

  private boolean isAttached() {
    return root.has(AttachmentParser.KEY);
  }

  Optional<Attachment> attachment() {
    return AttachmentParser.parse(root, ports);
  }

  Placeholders placeholders() {
    return places;
  }

  /**
   * @param hasImage whether servers may do without a command
   */
  ServerDescription description(DescriptionContext context, boolean hasImage) {
    Optional<TextTemplate> member = Placeholders.template(root, "member", places.ofServer());
    List<String> known = places.ofCommand(member.isPresent());
    if (!hasImage && !isAttached() && root.elements("command").size() < 2) {
      String unused = root.required("command", "./store --port {client} --data {data}");
    }
    List<List<TextTemplate>> commands =
        root.texts("command").stream()
            .map(command -> Placeholders.words(root, "command", command, known))
            .toList();
    return new ServerDescription(
        new ServerDescription.Program(
            context.folder(),
            Placeholders.template(root, "folder", places.ofServer()),
            commands.isEmpty() ? List.of(List.of()) : commands,
            Placeholders.words(root, "arguments", root.text("arguments").orElse(""), known),
            environment(known),
            Placeholders.template(root, "prepare", known),
            !isAlways(root, "as-root", "always")),
        ports,
        member,
        new ServerFiles(
            logs(),
            data(),
            storedFiles(),
            new FileTemplateParser(context, known).parse(root, hasImage)),
        ofStart("within", isAttached() ? ATTACH_LIMIT : START_LIMIT),
        ofStart("head-start", Duration.ZERO),
        expectedExit().isPresent() || isAlways(root, "restart", "never"),
        expectedExit(),
        machine(context));
  }

  /** Parses {@code restart: {expected: 'lost the quorum'}}. */
  private Optional<Pattern> expectedExit() {
    if (!root.hasMapping("restart")) {
      return Optional.empty();
    }
    YamlFields part = root.firstPart("restart");
    part.requireKnownKeys("expected");
    return Optional.of(part.pattern("expected", part.required("expected", "lost the quorum"), 0));
  }

  private MachineSetup machine(DescriptionContext context) {
    List<String> copy = root.texts("copy").equals(List.of("none")) ? List.of() : root.texts("copy");
    for (String name : copy) {
      if (name.startsWith("/")
          || List.of(name.split("/", -1)).contains("..")
          || !Files.exists(context.folder().resolve(name))) {
        throw root.error(
            "copy", "has '" + name + "'; name a file or a folder in the folder of the description");
      }
    }
    Optional<TextTemplate> off = Optional.empty();
    Optional<TextTemplate> on = Optional.empty();
    for (YamlFields power : root.parts("power")) {
      power.requireKnownKeys("off", "on");
      String unused = power.required("off", "virsh destroy {host}");
      List<String> known = List.of(MachineSetup.HOST, "id", "address");
      off = Placeholders.template(power, "off", known);
      on = Placeholders.template(power, "on", known);
    }
    return new MachineSetup(
        root.node("copy").map(any -> copy), root.text("install").orElse(""), off, on);
  }

  /** Parses ports: a name, {@code {peer: optional}} or {@code {client: 6379}}. */
  private static List<ServerPort> ports(YamlFields root) {
    List<ServerPort> ports = new ArrayList<>();
    for (YamlNode each : root.elements("ports")) {
      if (each instanceof YamlNode.Mapping mapping) {
        for (Map.Entry<String, YamlNode.Entry> port : mapping.keys().entrySet()) {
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
      YamlFields root, String name, YamlNode value, List<ServerPort> earlier) {
    if (value instanceof YamlNode.Sequence list
        && !list.elements().isEmpty()
        && list.elements().stream().map(YamlNode::text).allMatch(ServerDescriptionParser::isPort)) {
      return new ServerPort(
          name,
          false,
          OptionalInt.empty(),
          "",
          list.elements().stream().map(it -> Integer.valueOf(it.text())).toList());
    }
    String text = value.text();
    if (text.equals("optional")) {
      return new ServerPort(name, true, OptionalInt.empty());
    }
    if (isPort(text)) {
      return new ServerPort(name, false, OptionalInt.of(Integer.parseInt(text)));
    }
    Matcher sum = DERIVED_PORT.matcher(text);
    if (sum.matches()
        && (sum.group(1).equals(ServerPort.OF_NODE)
            || earlier.stream().anyMatch(it -> it.name().equals(sum.group(1))))) {
      return new ServerPort(
          name, false, OptionalInt.of(Integer.parseInt(sum.group(2))), sum.group(1));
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

  private Map<String, TextTemplate> environment(List<String> known) {
    Map<String, TextTemplate> variables = new LinkedHashMap<>();
    for (YamlFields part : root.parts("environment")) {
      for (String name : part.keys()) {
        Placeholders.template(part, name, known).ifPresent(text -> variables.put(name, text));
      }
    }
    return variables;
  }

  private List<TextTemplate> logs() {
    return root.texts("logs").stream()
        .map(path -> Placeholders.checked(root, "logs", path, places.ofServer()))
        .toList();
  }

  private Map<StoredFiles.Kind, List<TextTemplate>> storedFiles() {
    Map<StoredFiles.Kind, List<TextTemplate>> stored = new EnumMap<>(StoredFiles.Kind.class);
    for (YamlFields part : root.parts("files")) {
      part.requireKnownKeys(
          Stream.of(StoredFiles.Kind.values()).map(StoredFiles.Kind::label).toList());
      for (StoredFiles.Kind kind : StoredFiles.Kind.values()) {
        for (String pattern : part.texts(kind.label())) {
          stored
              .computeIfAbsent(kind, any -> new ArrayList<>())
              .add(pattern(part, kind.label(), pattern));
        }
      }
    }
    return stored;
  }

  private TextTemplate pattern(YamlFields part, String key, String text) {
    TextTemplate pattern = Placeholders.checked(part, key, text, places.ofServer());
    if (!text.startsWith("{data}/") && !text.startsWith("/")) {
      throw part.error(
          key, "has '" + text + "'; name files of the data folder, such as {data}/wal/*");
    }
    try {
      boolean unused = new FileGlob(text).matches(Path.of("/"));
    } catch (IllegalArgumentException e) {
      throw part.error(key, "has '" + text + "', which is no pattern such as {data}/wal/*");
    }
    return pattern;
  }

  private List<String> data() {
    String advice = "use a folder in the container, such as /var/lib/store";
    return root.allMatching("data", "(/[^/{}:\\x00]+)+/?", advice).stream()
        .map(folder -> Path.of(folder).toString())
        .distinct()
        .toList();
  }

  private Duration ofStart(String key, Duration usual) {
    List<YamlFields> parts = root.parts("start");
    return parts.isEmpty() ? usual : duration(parts.getFirst(), key, usual);
  }

  static Duration duration(YamlFields part, String key, Duration usual) {
    Optional<String> text = part.text(key);
    try {
      return text.map(Durations::parse).orElse(usual);
    } catch (IllegalArgumentException e) {
      throw part.error(key, "is not a duration such as 5s");
    }
  }

  static boolean isAlways(YamlFields part, String key, String usual) {
    return part.matching(key, "always|never", "use 'always' or 'never'")
        .orElse(usual)
        .equals("always");
  }
}
