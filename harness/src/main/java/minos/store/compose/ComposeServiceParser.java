package minos.store.compose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
 * @param line of its name
 * @param folder of the compose file
 */
record ComposeServiceParser(String name, int line, YamlFields service, Path folder) {
  /** Keys that change what a server can do, and that Minos does not apply. */
  private static final List<String> NOT_APPLIED =
      List.of(
          "cap_add",
          "cap_drop",
          "configs",
          "devices",
          "dns",
          "extra_hosts",
          "gpus",
          "ipc",
          "links",
          "network_mode",
          "pid",
          "platform",
          "privileged",
          "secrets",
          "security_opt",
          "shm_size",
          "sysctls",
          "tmpfs",
          "ulimits",
          "volumes_from");

  ComposeService parse() throws MalformedYamlException {
    if (service.node("extends").isPresent()) {
      throw service.error("extends", "is not supported; write the keys of that service here");
    }
    return new ComposeService(
        name,
        new ComposeService.Place(service.file(), line),
        new ComposeService.Image(service.text("image"), build()),
        new ComposeService.Program(
            words("entrypoint"),
            words("command"),
            environment(),
            service.text("user"),
            service.text("working_dir")),
        mounts(),
        new ComposeService.Network(ports(), hostNames()),
        healthCheck(),
        NOT_APPLIED.stream().filter(key -> service.node(key).isPresent()).toList());
  }

  private Optional<ImageBuild> build() throws MalformedYamlException {
    Optional<YamlNode> node = service.node("build");
    if (node.isEmpty()) {
      return Optional.empty();
    }
    if (node.get() instanceof YamlNode.Scalar context) {
      return Optional.of(build(context.text(), ImageBuild.DOCKERFILE, Map.of(), Optional.empty()));
    }
    YamlFields build = service.parts("build").getFirst();
    return Optional.of(
        build(
            build.text("context").orElse("."),
            build.text("dockerfile").orElse(ImageBuild.DOCKERFILE),
            variables(build, "args"),
            build.text("target")));
  }

  private ImageBuild build(
      String context, String dockerfile, Map<String, String> arguments, Optional<String> target)
      throws MalformedYamlException {
    Path from = folder.resolve(context).normalize();
    if (!Files.isRegularFile(from.resolve(dockerfile))) {
      throw service.error("build", "needs the file " + from.resolve(dockerfile));
    }
    return new ImageBuild(from, dockerfile, arguments, target);
  }

  /** Returns the words of a key, whose value is a list, or a text that is split like a command. */
  private Optional<List<String>> words(String key) throws MalformedYamlException {
    Optional<YamlNode> node = service.node(key);
    if (node.isEmpty()) {
      return Optional.empty();
    }
    if (node.get() instanceof YamlNode.Scalar text) {
      try {
        return text.text().isEmpty()
            ? Optional.empty()
            : Optional.of(CommandSplitter.of(text.text()));
      } catch (IllegalArgumentException e) {
        throw service.error(key, "is not a command: " + e.getMessage());
      }
    }
    return Optional.of(service.texts(key));
  }

  private Map<String, String> environment() throws MalformedYamlException {
    Map<String, String> variables = new LinkedHashMap<>();
    for (YamlNode each : service.elements("env_file")) {
      boolean isDetailed = each instanceof YamlNode.Mapping;
      YamlFields details = isDetailed ? service.part("env_file", each) : service;
      String file = isDetailed ? details.required("path", "store.env") : text(each);
      Path path = folder.resolve(file);
      if (isDetailed
          && details.text("required").orElse("").equals("false")
          && !Files.exists(path)) {
        continue;
      }
      try {
        variables.putAll(EnvironmentFile.read(path));
      } catch (IOException e) {
        throw service.error("env_file", "names " + path + ", which cannot be read");
      }
    }
    variables.putAll(variables(service, "environment"));
    return variables;
  }

  /**
   * Parses variables from a mapping or from a list of {@code NAME=value}; a name without a value
   * gets the value that it has in the environment of Minos.
   */
  private static Map<String, String> variables(YamlFields part, String key)
      throws MalformedYamlException {
    Map<String, String> variables = new LinkedHashMap<>();
    Optional<YamlNode> node = part.node(key);
    if (node.isPresent() && node.get() instanceof YamlNode.Mapping mapping) {
      mapping.keys().forEach((name, entry) -> variables.put(name, text(entry.value())));
      return variables;
    }
    for (String each : part.texts(key)) {
      String[] words = each.split("=", 2);
      variables.put(
          words[0], words.length == 2 ? words[1] : System.getenv().getOrDefault(words[0], ""));
    }
    return variables;
  }

  private List<ComposeService.Mount> mounts() throws MalformedYamlException {
    List<ComposeService.Mount> mounts = new ArrayList<>();
    for (YamlNode each : service.elements("volumes")) {
      if (each instanceof YamlNode.Mapping) {
        YamlFields mount = service.part("volumes", each);
        boolean isFolder = mount.text("type").orElse("volume").equals("bind");
        mounts.add(
            new ComposeService.Mount(
                isFolder ? source(mount.required("source", "./config")) : "",
                mount.required("target", "/data"),
                mount.flag("read_only")));
        continue;
      }
      String[] words = text(each).split(":", 3);
      boolean readOnly = words.length == 3 && List.of(words[2].split(",")).contains("ro");
      mounts.add(
          words.length == 1
              ? new ComposeService.Mount("", words[0], false)
              : new ComposeService.Mount(source(words[0]), words[1], readOnly));
    }
    return mounts;
  }

  /** The path of a file or folder of this machine; empty for the name of a volume. */
  private String source(String text) {
    if (text.startsWith("~")) {
      return System.getProperty("user.home") + text.substring(1);
    }
    return text.startsWith(".") || text.startsWith("/")
        ? folder.resolve(text).normalize().toString()
        : "";
  }

  private List<Integer> ports() throws MalformedYamlException {
    Set<Integer> ports = new LinkedHashSet<>();
    for (String key : List.of("ports", "expose")) {
      for (YamlNode each : service.elements(key)) {
        String text =
            each instanceof YamlNode.Mapping
                ? service.part(key, each).required("target", "6379")
                : text(each);
        String inside = text.substring(text.lastIndexOf(':') + 1).replaceFirst("[-/].*$", "");
        if (!inside.matches("\\d{1,5}")) {
          throw service.error(key, "has '" + text + "', which names no port");
        }
        ports.add(Integer.valueOf(inside));
      }
    }
    return List.copyOf(ports);
  }

  private List<String> healthCheck() throws MalformedYamlException {
    if (service.parts("healthcheck").isEmpty()) {
      return List.of();
    }
    YamlFields check = service.parts("healthcheck").getFirst();
    if (check.node("test").isEmpty()) {
      return List.of();
    }
    List<String> words = check.texts("test");
    return switch (words.getFirst()) {
      case "NONE" -> List.of();
      case "CMD" -> words.subList(1, words.size());
      case "CMD-SHELL" -> List.of("/bin/sh", "-c", words.getLast());
      default -> List.of("/bin/sh", "-c", words.getFirst());
    };
  }

  /** Returns the host names of the service; the one that its container itself uses comes first. */
  private List<String> hostNames() throws MalformedYamlException {
    Set<String> names = new LinkedHashSet<>();
    service.text("hostname").ifPresent(names::add);
    names.add(name);
    service.text("container_name").ifPresent(names::add);
    if (service.node("networks").orElse(null) instanceof YamlNode.Mapping) {
      YamlFields networks = service.parts("networks").getFirst();
      for (String network : networks.mapping().keys().keySet()) {
        if (networks.node(network).orElse(null) instanceof YamlNode.Mapping) {
          names.addAll(networks.parts(network).getFirst().texts("aliases"));
        }
      }
    }
    return List.copyOf(names);
  }

  private static String text(YamlNode node) {
    return node instanceof YamlNode.Scalar scalar ? scalar.text() : "";
  }
}
