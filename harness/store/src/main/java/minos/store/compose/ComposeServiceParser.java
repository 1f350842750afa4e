package minos.store.compose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.docker.ImageBuild;
import minos.local.CommandSplitter;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/**
 * Parses one service of a compose file.
 *
 * @param line the line of the service's name
 * @param folder the folder of the compose file
 * @param hostVariables the variables from the environment and from {@code .env}
 */
record ComposeServiceParser(
    String name, int line, YamlFields service, Path folder, Map<String, String> hostVariables) {
  /** The keys that Minos either applies or can safely ignore. */
  private static final Set<String> SUPPORTED_KEYS =
      Set.of(
          "annotations",
          "attach",
          "build",
          "command",
          "container_name",
          "depends_on",
          "deploy",
          "develop",
          "entrypoint",
          "env_file",
          "environment",
          "expose",
          "healthcheck",
          "hostname",
          "image",
          "labels",
          "logging",
          "networks",
          "ports",
          "profiles",
          "pull_policy",
          "restart",
          "scale",
          "stdin_open",
          "tty",
          "user",
          "volumes",
          "working_dir");

  ComposeService parse() {
    return new ComposeService(
        name,
        new ComposeService.SourceLocation(service.file(), line),
        new ComposeService.Image(
            service.string("image"), service.node("build").map(this::parseBuild)),
        new ComposeService.Program(
            parseArgv("entrypoint"),
            parseArgv("command"),
            environment(),
            service.string("user"),
            service.string("working_dir")),
        mounts(),
        new ComposeService.Network(ports(), hostNames(), fixedAddress()),
        parseStartup(),
        ignoredKeys());
  }

  private List<String> ignoredKeys() {
    List<String> ignored = new ArrayList<>(service.keys());
    ignored.removeIf(key -> SUPPORTED_KEYS.contains(key) || key.startsWith("x-"));
    for (YamlFields deploy : mappings(service, "deploy")) {
      for (String key : deploy.keys()) {
        if (!key.equals("replicas") && !isEmptyMapping(deploy, key)) {
          ignored.add("deploy." + key);
        }
      }
    }
    for (YamlFields mount : mappings(service, "volumes")) {
      if (mount.string("type").equals(Optional.of("tmpfs"))) {
        ignored.add("tmpfs");
      }
    }
    return ignored;
  }

  private static boolean isEmptyMapping(YamlFields section, String key) {
    return section.hasMapping(key) && section.section(key).keys().isEmpty();
  }

  private ComposeService.Startup parseStartup() {
    Optional<String> replicas = service.string("scale");
    for (YamlFields deploy : mappings(service, "deploy")) {
      if (replicas.isEmpty()) {
        replicas = deploy.string("replicas");
      }
    }
    if (!replicas.orElse("1").matches("\\d{1,2}")) {
      throw service.error(
          "deploy", "has '" + replicas.orElseThrow() + "' replicas; use a number up to 99");
    }
    return new ComposeService.Startup(
        healthCheck(),
        dependencies(),
        /* restarts= */ scalars(service, "restart").stream()
            .anyMatch(policy -> !List.of("no", "false").contains(policy)),
        Integer.parseInt(replicas.orElse("1")),
        scalars(service, "profiles"));
  }

  private Map<String, ComposeService.Condition> dependencies() {
    Map<String, ComposeService.Condition> dependencies = new LinkedHashMap<>();
    // A link is "service" or "service:alias".
    scalars(service, "links")
        .forEach(link ->
            dependencies.put(link.replaceFirst(":.*", ""), ComposeService.Condition.STARTED));
    for (String other : names("depends_on")) {
      String condition =
          nestedValues("depends_on", other, "condition").stream().findFirst().orElse("");
      dependencies.put(
          other,
          switch (condition) {
            case "service_healthy" -> ComposeService.Condition.HEALTHY;
            case "service_completed_successfully" -> ComposeService.Condition.FINISHED;
            default -> ComposeService.Condition.STARTED;
          });
    }
    return dependencies;
  }

  /** The names of the networks that the service is in. */
  Set<String> networks() {
    return names("networks").isEmpty() ? Set.of("default") : Set.copyOf(names("networks"));
  }

  private Optional<String> fixedAddress() {
    for (String network : names("networks")) {
      for (String address : nestedValues("networks", network, "ipv4_address")) {
        if (!address.matches("\\d{1,3}(\\.\\d{1,3}){3}")) {
          throw service.error("networks", "has '" + address + "', which is not an IPv4 address");
        }
        return Optional.of(address);
      }
    }
    return Optional.empty();
  }

  /** The names under a key: its list elements, or its mapping's keys. */
  private List<String> names(String key) {
    return service.hasMapping(key)
        ? List.copyOf(service.section(key).keys())
        : scalars(service, key);
  }

  /** The values at {@code key.name.field}, such as {@code depends_on.db.condition}. */
  private List<String> nestedValues(String key, String name, String field) {
    return mappings(service, key).stream()
        .flatMap(section -> mappings(section, name).stream())
        .flatMap(entry -> scalars(entry, field).stream())
        .toList();
  }

  /**
   * Returns the non-empty scalars under a key; Compose allows null and empty lists nearly
   * everywhere.
   */
  private static List<String> scalars(YamlFields section, String key) {
    return section.elements(key).stream()
        .map(YamlNode::text)
        .filter(text -> !text.isEmpty())
        .toList();
  }

  private static List<YamlFields> mappings(YamlFields section, String key) {
    return section.elements(key).stream()
        .filter(YamlNode.Mapping.class::isInstance)
        .map(each -> section.section(key, each))
        .toList();
  }

  private ImageBuild parseBuild(YamlNode node) {
    if (node instanceof YamlNode.Scalar context) {
      return parseBuild(
          context.text(),
          ImageBuild.DOCKERFILE,
          /* arguments= */ Map.of(),
          /* target= */ Optional.empty());
    }
    YamlFields build = service.firstSection("build");
    return parseBuild(
        build.string("context").orElse("."),
        build.string("dockerfile").orElse(ImageBuild.DOCKERFILE),
        variables(build, "args"),
        build.string("target"));
  }

  private ImageBuild parseBuild(
      String context, String dockerfile, Map<String, String> arguments, Optional<String> target) {
    Path contextFolder = folder.resolve(context).normalize();
    if (!Files.isRegularFile(contextFolder.resolve(dockerfile))) {
      throw new MalformedYamlException(
          service.file(), line, "'build' needs the file " + contextFolder.resolve(dockerfile));
    }
    return new ImageBuild(contextFolder, dockerfile, arguments, target);
  }

  /** Returns the argv under a key, whose value is a list or a command string to split. */
  private Optional<List<String>> parseArgv(String key) {
    Optional<YamlNode> node = service.node(key);
    if (node.isEmpty()) {
      return Optional.empty();
    }
    if (node.get() instanceof YamlNode.Scalar text) {
      try {
        return text.isNull() ? Optional.empty() : Optional.of(CommandSplitter.split(text.text()));
      } catch (IllegalArgumentException e) {
        throw service.error(key, "is not a command: " + e.getMessage());
      }
    }
    return Optional.of(service.elements(key).stream().map(YamlNode::text).toList());
  }

  private Map<String, String> environment() {
    Map<String, String> variables = new LinkedHashMap<>();
    for (YamlNode each : service.elements("env_file")) {
      boolean isLongSyntax = each instanceof YamlNode.Mapping;
      YamlFields details = isLongSyntax ? service.section("env_file", each) : service;
      String file =
          isLongSyntax ? details.requiredString("path", /* example= */ "store.env") : each.text();
      Path path = folder.resolve(file);
      boolean isOptional = isLongSyntax && details.string("required").orElse("").equals("false");
      if (isOptional && !Files.exists(path)) {
        continue;
      }
      try {
        if (isLongSyntax && details.string("format").orElse("").equals("raw")) {
          EnvironmentFile.readRawInto(variables, path);
        } else {
          EnvironmentFile.readInto(variables, path, hostVariables);
        }
      } catch (IOException e) {
        throw service.error("env_file", "names " + path + ", which cannot be read");
      }
    }
    variables.putAll(variables(service, "environment"));
    return variables;
  }

  /**
   * Parses variables from a mapping or from a list of {@code NAME=value}; a name without a value
   * inherits the host's value, if any.
   */
  private Map<String, String> variables(YamlFields section, String key) {
    Map<String, String> variables = new LinkedHashMap<>();
    if (section.node(key).orElse(null) instanceof YamlNode.Mapping mapping) {
      mapping
          .entries()
          .forEach((name, entry) ->
              variables.put(
                  name,
                  entry.value() instanceof YamlNode.Scalar value && value.isNull()
                      ? hostVariables.get(name)
                      : entry.value().text()));
    }
    for (String each : scalars(section, key)) {
      String[] parts = each.split("=", 2);
      variables.put(parts[0], parts.length == 2 ? parts[1] : hostVariables.get(parts[0]));
    }
    variables.values().removeIf(Objects::isNull);
    return variables;
  }

  private List<ComposeService.Mount> mounts() {
    List<ComposeService.Mount> mounts = new ArrayList<>();
    for (YamlNode each : service.elements("volumes")) {
      if (each instanceof YamlNode.Mapping) {
        YamlFields mount = service.section("volumes", each);
        String type = mount.string("type").orElse("volume");
        String source =
            type.equals("bind")
                ? resolveHostPath(mount.requiredString("source", /* example= */ "./config"))
                : "";
        String volume = type.equals("volume") ? mount.string("source").orElse("") : "";
        if (!type.equals("tmpfs")) {
          mounts.add(
              new ComposeService.Mount(
                  source,
                  volume,
                  mount.requiredString("target", /* example= */ "/data"),
                  mount.flag("read_only")));
        }
      } else {
        mounts.add(parseShortMount(each.text()));
      }
    }
    return mounts;
  }

  /** Parses {@code TARGET} or {@code SOURCE:TARGET[:OPTIONS]}; the source is a path or a volume. */
  private ComposeService.Mount parseShortMount(String text) {
    String[] parts = text.split(":", 3);
    if (parts.length == 1) {
      return new ComposeService.Mount(
          /* source= */ "", /* volume= */ "", parts[0], /* readOnly= */ false);
    }
    boolean readOnly = parts.length == 3 && List.of(parts[2].split(",")).contains("ro");
    String origin = parts[0];
    String target = parts[1];
    boolean isPath = origin.matches("[~./].*");
    return isPath
        ? new ComposeService.Mount(resolveHostPath(origin), /* volume= */ "", target, readOnly)
        : new ComposeService.Mount(/* source= */ "", /* volume= */ origin, target, readOnly);
  }

  private String resolveHostPath(String text) {
    return text.startsWith("~")
        ? System.getProperty("user.home") + text.substring(1)
        : folder.resolve(text).normalize().toString();
  }

  private List<Integer> ports() {
    Set<Integer> ports = new LinkedHashSet<>();
    for (String key : List.of("ports", "expose")) {
      for (YamlNode each : service.elements(key)) {
        String text =
            each instanceof YamlNode.Mapping
                ? service.section(key, each).requiredString("target", /* example= */ "6379")
                : each.text();
        // Takes 6379 from "127.0.0.1:16379:6379/tcp", and the first port of a range.
        String containerPort =
            text.substring(text.lastIndexOf(':') + 1).replaceFirst("[-/].*$", "");
        if (!containerPort.matches("\\d{1,5}")) {
          throw service.error(key, "has '" + text + "', which names no port");
        }
        ports.add(Integer.valueOf(containerPort));
      }
    }
    return List.copyOf(ports);
  }

  private List<String> healthCheck() {
    if (service.sections("healthcheck").isEmpty()) {
      return List.of();
    }
    YamlFields check = service.firstSection("healthcheck");
    List<String> argv = scalars(check, "test");
    if (argv.isEmpty() || check.flag("disable")) {
      return List.of();
    }
    return switch (argv.getFirst()) {
      case "NONE" -> List.of();
      case "CMD" -> argv.subList(1, argv.size());
      case "CMD-SHELL" -> List.of("/bin/sh", "-c", argv.getLast());
      // A single string instead of a list is a shell command.
      default -> List.of("/bin/sh", "-c", argv.getFirst());
    };
  }

  /** Returns the service's host names, the container's own hostname first. */
  private List<String> hostNames() {
    Set<String> names = new LinkedHashSet<>();
    service.string("hostname").ifPresent(names::add);
    names.add(name);
    service.string("container_name").ifPresent(names::add);
    for (String network : names("networks")) {
      names.addAll(nestedValues("networks", network, "aliases"));
    }
    return List.copyOf(names);
  }
}
