package minos.results;

import static minos.json.JsonTrees.requiredText;
import static minos.json.JsonTrees.textFields;
import static minos.json.JsonTrees.texts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import minos.check.anomaly.Isolation;
import minos.cluster.Deployment;
import minos.cluster.Latency;
import minos.cluster.Mishap;
import minos.cluster.NodeRole;
import minos.cluster.Roles;
import minos.cluster.World;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.FaultTiming;
import minos.fault.schedule.SchedulePattern;
import minos.run.ClientPlan;
import minos.run.FaultPlan;
import minos.run.PartSeeds;
import minos.run.Test;
import minos.run.WorkloadSettings;
import minos.time.Durations;

/** Reads and writes the options of a test in {@code run.json}. */
final class TestJson {
  private static final String SCRIPT = "script";
  private static final String SCHEDULE = "faultSchedule";
  private static final String INTERVAL = "faultInterval";
  private static final String RECOVERY = "recovery";
  private static final String OPS = "ops";
  private static final String SETTINGS = "settings";
  private static final String PART_SEEDS = "partSeeds";
  private static final String SWARM = "swarm";
  private static final String FIRST_NODE = "firstNode";
  private static final String PROGRAM = "program";
  private static final String LATENCY = "latency";
  private static final String MISHAPS = "mishaps";
  private static final String SCRIPT_SOURCE = "scriptSource";
  private static final String ISOLATION = "isolation";
  private static final String VARIABLES = "variables";
  private static final String ROLES = "roles";
  private static final String HOSTS = "hosts";

  private TestJson() {}

  static void write(Test test, ObjectNode options) {
    options
        .put("system", test.deployment().system())
        .put("workload", test.clients().workload())
        .put("in", test.deployment().world().label())
        .put("nodes", test.deployment().nodes())
        .put(FIRST_NODE, test.deployment().firstNode());
    test.faults().kinds().forEach(options.putArray("faults")::add);
    test.faults().script().ifPresent(script -> put(script, options));
    options.put(SCHEDULE, test.faults().timing().pattern().label());
    test.faults()
        .timing()
        .interval()
        .ifPresent(each -> options.put(INTERVAL, Durations.label(each)));
    test.faults()
        .recovery()
        .ifPresent(promised -> options.put(RECOVERY, Durations.label(promised)));
    options
        .put("time", Durations.label(test.time()))
        .put("concurrency", test.clients().concurrency())
        .put("rate", test.clients().rate())
        .put("keys", test.clients().keys())
        .put("seed", test.seed());
    test.partSeeds()
        .values()
        .forEach((part, seed) -> options.withObject(PART_SEEDS).put(part.label(), seed));
    if (!test.clients().isolation().equals(Isolation.STRICT_SERIALIZABLE)) {
      options.put(ISOLATION, test.clients().isolation().name());
    }
    if (!test.clients().settings().values().isEmpty()) {
      test.clients().settings().values().forEach(options.putObject(SETTINGS)::put);
    }
    test.deployment().flaws().forEach(options.putArray("flaws")::add);
    options.put("image", test.deployment().image()).put(SWARM, test.deployment().swarm());
    test.deployment().program().forEach(options.putArray(PROGRAM)::add);
    test.deployment()
        .latency()
        .ifPresent(latency -> {
          options.put(LATENCY, latency.label());
          ArrayNode mishaps = options.putArray(MISHAPS);
          latency.mishaps().forEach(mishap -> mishaps.add(mishap.label()));
        });
    if (!test.deployment().variables().isEmpty()) {
      test.deployment().variables().forEach(options.putObject(VARIABLES)::put);
    }
    test.deployment()
        .roles()
        .all()
        .forEach(role -> put(role, options.withArray(ROLES).addObject()));
    test.deployment().hosts().forEach(host -> options.withArray(HOSTS).add(host));
    test.clients().ops().ifPresent(ops -> OpScriptJson.write(ops, options.putObject(OPS)));
  }

  static Test read(JsonNode options) {
    return new Test(
        deployment(options),
        new ClientPlan(
            requiredText(options, "workload"),
            options.path("concurrency").asInt(),
            options.path("rate").asDouble(),
            options.path("keys").asInt(),
            Optional.of(options.path(OPS)).filter(JsonNode::isObject).map(OpScriptJson::read),
            isolation(options.path(ISOLATION).asText()),
            new WorkloadSettings(textFields(options.path(SETTINGS)))),
        new FaultPlan(
            texts(options.path("faults")),
            script(options),
            timing(options),
            duration(options, RECOVERY)),
        Durations.parse(requiredText(options, "time")),
        options.path("seed").asLong(),
        partSeeds(options.path(PART_SEEDS)));
  }

  private static PartSeeds partSeeds(JsonNode seeds) {
    PartSeeds all = PartSeeds.NONE;
    for (PartSeeds.Part part : PartSeeds.Part.values()) {
      all = seeds.has(part.label()) ? all.with(part, seeds.path(part.label()).asLong()) : all;
    }
    return all;
  }

  private static Isolation isolation(String name) {
    return name.isEmpty()
        ? Isolation.STRICT_SERIALIZABLE
        : Isolation.named(name)
            .orElseThrow(() -> new IllegalArgumentException("unknown isolation level " + name));
  }

  private static Deployment deployment(JsonNode options) {
    return new Deployment(
        requiredText(options, "system"),
        World.valueOf(requiredText(options, "in").toUpperCase(Locale.ROOT)),
        options.path("nodes").asInt(),
        texts(options.path("flaws")),
        requiredText(options, "image"),
        texts(options.path(PROGRAM)),
        Optional.of(options.path(LATENCY).asText())
            .filter(text -> !text.isEmpty())
            .map(text ->
                Latency.parse(text)
                    .but(texts(options.path(MISHAPS)).stream().map(Mishap::parse).toList())),
        options.path(SWARM).asBoolean(),
        firstNode(options),
        new Roles(options.path(ROLES).valueStream().map(TestJson::role).toList()),
        textFields(options.path(VARIABLES)),
        texts(options.path(HOSTS)));
  }

  private static void put(NodeRole role, ObjectNode fields) {
    fields
        .put("name", role.name())
        .put("use", role.use().label())
        .put("clients", role.servesClients())
        .put("leader", role.hasLeader());
    role.nodes().forEach(fields.putArray("nodes")::add);
  }

  private static NodeRole role(JsonNode fields) {
    return new NodeRole(
        requiredText(fields, "name"),
        texts(fields.path("nodes")),
        NodeRole.Use.valueOf(requiredText(fields, "use").toUpperCase(Locale.ROOT)),
        fields.path("clients").asBoolean(),
        fields.path("leader").asBoolean());
  }

  /** Reads the number of the first node, which is 1 for older runs that did not record it. */
  private static int firstNode(JsonNode options) {
    return options.path(FIRST_NODE).asInt(1);
  }

  private static void put(FaultScript script, ObjectNode options) {
    options.put(SCRIPT_SOURCE, script.source());
    FaultScriptJson.write(script, options.putArray(SCRIPT));
  }

  private static Optional<FaultScript> script(JsonNode options) {
    return options.has(SCRIPT)
        ? Optional.of(
            FaultScriptJson.read(
                options.path(SCRIPT),
                requiredText(options, SCRIPT_SOURCE),
                Deployment.nodeNames(firstNode(options), options.path("nodes").asInt())))
        : Optional.empty();
  }

  private static FaultTiming timing(JsonNode options) {
    Optional<Duration> interval = duration(options, INTERVAL);
    return SchedulePattern.byLabel(options.path(SCHEDULE).asText())
        .map(rhythm -> new FaultTiming(rhythm, interval))
        .orElse(FaultTiming.DEFAULT);
  }

  private static Optional<Duration> duration(JsonNode options, String field) {
    return Optional.of(options.path(field).asText())
        .filter(text -> !text.isEmpty())
        .map(Durations::parse);
  }
}
