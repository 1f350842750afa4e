package minos.store.parse;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import minos.cluster.NodeRole;
import minos.store.description.RoleDescription;
import minos.store.description.SetupStep;
import minos.store.description.StoreClients;
import minos.store.description.StoreWorkloads;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription.ValueLocator;
import minos.store.request.TextTemplate;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/** Parses {@code setup}, and checks that each value of a step is kept before it is used. */
record SetupParser(
    YamlFields root,
    DescriptionContext context,
    List<RoleDescription> roles,
    Function<RoleDescription, Placeholders> placeholders) {
  static final String KEY = "setup";
  static final String KEEP = "keep";

  private static final String BEFORE = "before";

  /** The keys of a server that Minos needs before any step has run. */
  private static final List<String> START_KEYS =
      Stream.concat(ServerDescriptionParser.KEYS.stream(), Stream.of("ready", "versions")).toList();

  List<SetupStep> parse(StoreClients clients) {
    List<SetupStep> steps = new ArrayList<>();
    Set<String> keptNames = new HashSet<>();
    for (YamlFields fields : root.sections(KEY)) {
      SetupStep step = step(fields, clients);
      if (step.beforeRole().isPresent()
          && steps.stream().anyMatch(it -> it.beforeRole().isEmpty())) {
        throw fields.error(BEFORE, "makes this step run earlier than one above it; move it up");
      }
      requireKept(fields.mapping(), keptNames, "no earlier step keeps it; add 'keep' to one");
      keptNames.addAll(step.keptValues().keySet());
      steps.add(step);
    }
    requireKept(root.mapping(), keptNames, "no step of 'setup' keeps it; add 'keep' to one");
    for (RoleDescription role : roles) {
      for (String key : START_KEYS) {
        String problem =
            "'" + key + "' is needed before any step runs; use it only in steps and requests";
        role.yaml().node(key).ifPresent(node -> requireKept(node, Set.of(), problem));
      }
    }
    return steps;
  }

  private SetupStep step(YamlFields step, StoreClients clients) {
    step.requireKnownKeys(
        "role",
        "each",
        BEFORE,
        "workload",
        "within",
        "command",
        "http",
        "grpc",
        "headers",
        "body",
        "ok",
        KEEP);
    if (step.has("ok") && !step.has("http") && !step.has("grpc")) {
      throw step.error(
          "ok", "is only for 'http' and 'grpc'; a command succeeds with the exit code 0");
    }
    RoleDescription role =
        namedRole(step, "role")
            .or(() -> roles.stream().filter(it -> it.nodeRole().servesClients()).findFirst())
            .orElseThrow();
    Optional<RoleDescription> waitingRole = namedRole(step, BEFORE);
    if (waitingRole.isPresent() && !waitingRole.get().startup().dependsOn().contains(role.name())) {
      throw step.error(
          BEFORE,
          "names a role that does not wait for this step's role; add 'after: %s' to it"
              .formatted(role.name()));
    }
    List<String> knownPlaceholders =
        placeholders.apply(role).namesForCommand(role.server().memberTemplate().isPresent());
    return new SetupStep(
        step.location(),
        role.name(),
        scope(step),
        waitingRole.map(RoleDescription::name),
        context.requestParser().setupStep(step, knownPlaceholders),
        keptValues(step),
        ServerDescriptionParser.parseDuration(step, "within", Duration.ZERO),
        step.has("workload")
            ? StoreDescriptionParser.validatedNames(
                step, "workload", /* kind= */ "workload", StoreWorkloads.allNames(clients).toList())
            : List.of());
  }

  /** The role that a key names. It must have servers that run from the start. */
  private Optional<RoleDescription> namedRole(YamlFields step, String key) {
    List<String> runningRoles =
        roles.stream()
            .filter(role ->
                role.nodeRole().use() != NodeRole.Use.SPARE && !role.startup().isOneOffJob())
            .map(RoleDescription::name)
            .toList();
    List<String> unused =
        StoreDescriptionParser.validatedNames(step, key, /* kind= */ "role", runningRoles);
    return step.string(key)
        .flatMap(name -> roles.stream().filter(role -> role.name().equals(name)).findFirst());
  }

  private static SetupStep.Scope scope(YamlFields step) {
    String each =
        step.stringMatching("each", "true|false|start", "expected true, false or start")
            .orElse("false");
    if (!each.equals("false") && step.has(KEEP)) {
      throw step.error(
          KEEP, "would get a value from each server; drop 'each', and write a step for each value");
    }
    return switch (each) {
      case "true" -> SetupStep.Scope.EACH_SERVER;
      case "start" -> SetupStep.Scope.EACH_START;
      default -> SetupStep.Scope.FIRST_SERVER;
    };
  }

  private static Map<String, ValueLocator> keptValues(YamlFields step) {
    Map<String, ValueLocator> locators = new LinkedHashMap<>();
    for (YamlFields section : step.sections(KEEP)) {
      for (String name : section.keys()) {
        if (!name.matches("[a-z][a-z0-9-]*")) {
          throw section.error(
              name, "is not a name for a value; use lowercase letters, digits and -");
        }
        locators.put(
            name, RequestDescriptionParser.valueLocator(section, name, List.of()).orElseThrow());
      }
    }
    return locators;
  }

  private void requireKept(YamlNode node, Set<String> keptNames, String problem) {
    switch (node) {
      case YamlNode.Scalar scalar -> {
        for (String name : new TextTemplate(scalar.text()).keptNames()) {
          if (!keptNames.contains(name)) {
            throw new MalformedYamlException(
                root.file(),
                scalar.line(),
                "{kept.%s} has no value, since %s".formatted(name, problem));
          }
        }
      }
      case YamlNode.Sequence list ->
          list.elements().forEach(it -> requireKept(it, keptNames, problem));
      case YamlNode.Mapping mapping ->
          mapping.entries().values().forEach(it -> requireKept(it.value(), keptNames, problem));
    }
  }
}
