package minos.results;

import static minos.json.JsonTrees.requiredString;
import static minos.json.JsonTrees.stringFields;
import static minos.json.JsonTrees.strings;
import static minos.run.RunOptions.CHECKS;
import static minos.run.RunOptions.CHECK_BUDGET;
import static minos.run.RunOptions.CHECK_MEMORY;
import static minos.run.RunOptions.FAULTS;
import static minos.run.RunOptions.FAULT_SCRIPT;
import static minos.run.RunOptions.FLAW;
import static minos.run.RunOptions.HOSTS;
import static minos.run.RunOptions.NODES;
import static minos.run.RunOptions.PART_SEED;
import static minos.run.RunOptions.PROGRAM;
import static minos.run.RunOptions.SET;
import static minos.run.RunOptions.VAR;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.check.Limits;
import minos.check.anomaly.Isolation;
import minos.cluster.Deployment;
import minos.cluster.Mishap;
import minos.cluster.NodeRole;
import minos.cluster.Roles;
import minos.fault.schedule.FaultScript;
import minos.history.Op;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import minos.history.write.JsonLines;
import minos.json.JsonTrees;
import minos.run.ClientPlan;
import minos.run.MemorySize;
import minos.run.OpScript;
import minos.run.PartSeeds;
import minos.run.RunDescription;
import minos.run.RunOption;
import minos.run.RunOptions;
import minos.run.Test;
import minos.secret.Masker;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes a test in {@code run.json}. Each option is stored in a field named after it,
 * such as {@code faultInterval}, as a number, a boolean or a string.
 */
final class TestJson {
  /** Options that are not stored as one plain field named after the option. */
  private static final List<RunOption<?>> SPECIAL_OPTIONS =
      List.of(
          NODES,
          FAULTS,
          FAULT_SCRIPT,
          SET,
          CHECKS,
          PART_SEED,
          FLAW,
          PROGRAM,
          VAR,
          HOSTS,
          CHECK_BUDGET,
          CHECK_MEMORY);

  private static final String SCRIPT = "script";
  private static final String OPS = "ops";
  private static final String LOAD = "load";
  private static final String FINAL_OPS = "finals";
  private static final String SETTINGS = "settings";
  private static final String PART_SEEDS = "partSeeds";
  private static final String FIRST_NODE = "firstNode";
  private static final String MESSAGE_FAULTS = "mishaps"; // lost, duplicated or late messages
  private static final String SCRIPT_SOURCE = "scriptSource";
  private static final String SCRIPT_REPEATS = "scriptRepeats";
  private static final String ISOLATION = "isolation";
  private static final String VARIABLES = "variables";
  private static final String ROLES = "roles";
  private static final String CHECK_MILLIS = "checkMillis";
  private static final String CHECK_BYTES = "checkBytes";

  private TestJson() {}

  static void write(Test test, ObjectNode fields) {
    for (RunOption<?> option : RunOptions.all()) {
      if (!SPECIAL_OPTIONS.contains(option)) {
        putOption(option, test, fields);
      }
    }
    putDeployment(test.deployment(), fields);
    test.faults().names().forEach(fields.putArray("faults")::add);
    test.faults().script().ifPresent(script -> putFaultScript(script, fields));
    test.partSeeds()
        .values()
        .forEach((part, seed) -> fields.withObject(PART_SEEDS).put(part.label(), seed));
    if (!test.clients().isolation().equals(Isolation.STRICT_SERIALIZABLE)) {
      fields.put(ISOLATION, test.clients().isolation().name());
    }
    test.clients()
        .settings()
        .values()
        .forEach((name, value) -> fields.withObject(SETTINGS).put(name, value));
    test.clients().ops().ifPresent(ops -> putOps(ops, fields.putObject(OPS)));
    fields
        .put(CHECK_MILLIS, test.limits().time().toMillis())
        .put(CHECK_BYTES, test.limits().memoryBytes());
  }

  private static void putDeployment(Deployment deployment, ObjectNode fields) {
    fields.put("nodes", deployment.nodes()).put(FIRST_NODE, deployment.firstNode());
    deployment.flaws().forEach(fields.putArray("flaws")::add);
    Masker.withReferences(deployment.program()).forEach(fields.putArray("program")::add);
    deployment
        .latency()
        .ifPresent(latency ->
            latency.mishaps().stream()
                .map(Mishap::label)
                .forEach(fields.putArray(MESSAGE_FAULTS)::add));
    deployment
        .variables()
        .forEach((name, value) ->
            fields.withObject(VARIABLES).put(name, Masker.withReferences(name, value)));
    deployment.roles().all().forEach(role -> putRole(role, fields.withArray(ROLES).addObject()));
    deployment.hosts().forEach(host -> fields.withArray("hosts").add(host));
  }

  private static <T> void putOption(RunOption<T> option, Test test, ObjectNode fields) {
    String field = fieldName(option);
    option
        .valueIn(test)
        .ifPresent(value -> {
          switch (value) {
            case Boolean flag -> fields.put(field, flag);
            case Double decimal -> fields.put(field, decimal);
            case Number integer -> fields.put(field, integer.longValue());
            default -> fields.put(field, option.print(value));
          }
        });
  }

  /** Turns {@code fault-interval} into {@code faultInterval}. */
  private static String fieldName(RunOption<?> option) {
    return Pattern.compile("-(.)")
        .matcher(option.name())
        .replaceAll(dash -> dash.group(1).toUpperCase(Locale.ROOT));
  }

  static Test read(JsonNode fields) {
    // These fields are required: defaults would silently turn a damaged file into a different test.
    Stream.of("system", "workload", "in", "time").forEach(field -> requiredString(fields, field));
    String unnamedRole = "";
    RunDescription options =
        RunDescription.EMPTY
            .with(NODES, Map.of(unnamedRole, fields.path("nodes").asInt(0)))
            .with(FLAW, strings(fields.path("flaws")))
            .with(HOSTS, strings(fields.path("hosts")))
            .with(SET, stringFields(fields.path(SETTINGS)))
            .with(PART_SEED, partSeeds(fields.path(PART_SEEDS)))
            .with(
                CHECK_BUDGET,
                Duration.ofMillis(
                    fields.path(CHECK_MILLIS).asLong(Limits.DEFAULT.time().toMillis())))
            .with(
                CHECK_MEMORY,
                new MemorySize(fields.path(CHECK_BYTES).asLong(Limits.DEFAULT.memoryBytes())));
    for (RunOption<?> option : RunOptions.all()) {
      String text = fields.path(fieldName(option)).asString("");
      if (!SPECIAL_OPTIONS.contains(option) && !text.isEmpty()) {
        options = options.withParsed(option, text);
      }
    }
    Test test = Test.of(options);
    Deployment deployment = readDeployment(test.deployment(), fields);
    ClientPlan clients =
        test.clients().withIsolation(isolation(fields.path(ISOLATION).asString("")));
    JsonNode ops = fields.path(OPS);
    return test.with(deployment)
        .with(ops.isObject() ? clients.withOps(readOpScript(ops)) : clients)
        .with(
            test.faults()
                .withScript(readFaultScript(fields, deployment))
                .withNames(strings(fields.path("faults"))));
  }

  private static Deployment readDeployment(Deployment fromOptions, JsonNode fields) {
    List<Mishap> messageFaults =
        strings(fields.path(MESSAGE_FAULTS)).stream().map(Mishap::parse).toList();
    Deployment withProgram =
        fromOptions.running(
            strings(fields.path("program")).stream().map(Masker::resolveReferences).toList());
    var latencyWithMessageFaults = fromOptions.latency().map(latency -> latency.but(messageFaults));
    Deployment withLatency = withProgram.apart(latencyWithMessageFaults);
    return withLatency
        .numberedFrom(fields.path(FIRST_NODE).asInt(1)) // Older runs did not record it.
        .with(
            new Roles(fields.path(ROLES).valueStream().map(TestJson::readRole).toList()),
            stringFields(fields.path(VARIABLES)));
  }

  private static PartSeeds partSeeds(JsonNode seeds) {
    PartSeeds all = PartSeeds.NONE;
    for (PartSeeds.Part part : PartSeeds.Part.values()) {
      if (seeds.has(part.label())) {
        all = all.with(part, seeds.path(part.label()).asLong(0));
      }
    }
    return all;
  }

  private static Isolation isolation(String name) {
    return name.isEmpty()
        ? Isolation.STRICT_SERIALIZABLE
        : Isolation.named(name)
            .orElseThrow(() -> new IllegalArgumentException("unknown isolation level " + name));
  }

  private static void putRole(NodeRole role, ObjectNode fields) {
    fields
        .put("name", role.name())
        .put("use", role.use().label())
        .put("clients", role.servesClients())
        .put("leader", role.hasLeader());
    role.nodes().forEach(fields.putArray("nodes")::add);
  }

  private static NodeRole readRole(JsonNode fields) {
    return new NodeRole(
        requiredString(fields, "name"),
        strings(fields.path("nodes")),
        NodeRole.Use.valueOf(requiredString(fields, "use").toUpperCase(Locale.ROOT)),
        fields.path("clients").asBoolean(false),
        fields.path("leader").asBoolean(false));
  }

  private static void putFaultScript(FaultScript script, ObjectNode fields) {
    fields.put(SCRIPT_SOURCE, script.source());
    if (script.repeats()) {
      fields.put(SCRIPT_REPEATS, true);
    }
    FaultScriptJson.write(script, fields.putArray(SCRIPT));
  }

  private static Optional<FaultScript> readFaultScript(JsonNode fields, Deployment deployment) {
    return Optional.ofNullable(fields.get(SCRIPT))
        .map(script ->
            new FaultScript(
                requiredString(fields, SCRIPT_SOURCE),
                FaultScriptJson.readEntries(script, deployment.nodeNames()),
                fields.path(SCRIPT_REPEATS).asBoolean(false)));
  }

  /** Writes operations in the format of the history. */
  private static void putOps(OpScript script, ObjectNode fields) {
    Function<List<Op>, List<JsonNode>> toTrees =
        ops -> ops.stream().map(JsonLines::line).map(JsonTrees::parseTrusted).toList();
    fields.putArray(LOAD).addAll(toTrees.apply(script.load()));
    fields.putArray(FINAL_OPS).addAll(toTrees.apply(script.finalOps()));
  }

  private static OpScript readOpScript(JsonNode ops) {
    return new OpScript(readOps(ops.path(LOAD)), readOps(ops.path(FINAL_OPS)));
  }

  /** Parses each invocation alone: without completions, a script is not a valid history. */
  private static List<Op> readOps(JsonNode array) {
    List<Op> ops = new ArrayList<>();
    for (JsonNode each : array) {
      byte[] line = each.toString().getBytes(StandardCharsets.UTF_8);
      try {
        ops.addAll(
            HistoryReader.readMinosHistory(new ByteArrayInputStream(line), "ops").history().ops());
      } catch (IOException | MalformedHistoryException e) {
        throw new IllegalArgumentException("not an operation: " + each + ": " + e.getMessage(), e);
      }
    }
    return ops;
  }
}
