package minos.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import minos.check.Limits;
import minos.check.anomaly.Isolation;
import minos.cluster.Deployment;
import minos.cluster.KnownBug;
import minos.cluster.Latency;
import minos.cluster.Mishap;
import minos.cluster.World;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.FaultTiming;
import minos.fault.schedule.SchedulePattern;
import minos.json.JsonTrees;
import minos.run.ClientPlan;
import minos.run.FaultPlan;
import minos.run.PartSeeds;
import minos.run.Test;
import minos.run.WorkloadSettings;
import minos.schema.StoredJsonFormat;
import minos.schema.UnreadableJsonException;
import minos.time.Durations;

/**
 * The content of {@code run.json}: everything that is needed to repeat a run and to check it again.
 *
 * @param failFast whether the first contradiction ends the load
 * @param limits of the check
 * @param cluster describes the cluster; empty until it is up
 * @param knownBug the known bug of the store that the run found, if it did
 */
public record RunInfo(
    Test test,
    boolean failFast,
    Limits limits,
    Instant started,
    SoftwareVersions versions,
    Map<String, String> cluster,
    Optional<KnownBug> knownBug) {
  private static final String SCRIPT = "script";
  private static final String SCHEDULE = "faultSchedule";
  private static final String INTERVAL = "faultInterval";
  private static final String RECOVERY = "recovery";
  private static final String FAIL_FAST = "failFast";
  private static final String OPS = "ops";
  private static final String MESSAGES = "messages between nodes";
  private static final String FLAW_DEVIATIONS = "times the flaw was reached";
  private static final String SHRUNK = "shrunk";
  private static final String STORE_NAME = "store name";
  private static final String SETTINGS = "settings";
  private static final String PART_SEEDS = "partSeeds";
  private static final String SWARM = "swarm";
  private static final String FIRST_NODE = "firstNode";
  private static final String PROGRAM = "program";
  private static final String LATENCY = "latency";
  private static final String MISHAPS = "mishaps";
  private static final String SCRIPT_SOURCE = "scriptSource";
  private static final String ISOLATION = "isolation";
  private static final String CHECK_MILLIS = "checkMillis";
  private static final String CHECK_BYTES = "checkBytes";
  private static final String KNOWN_BUG = "knownBug";
  private static final String VIOLATION = "violation";
  private static final String REPORT = "report";

  /** Creates the description of a run that has not found a known bug. */
  public RunInfo(
      Test test,
      boolean failFast,
      Limits limits,
      Instant started,
      SoftwareVersions versions,
      Map<String, String> cluster) {
    this(test, failFast, limits, started, versions, cluster, Optional.empty());
  }

  public RunInfo withCluster(Map<String, String> description) {
    return new RunInfo(test, failFast, limits, started, versions, description, knownBug);
  }

  public RunInfo withKnownBug(KnownBug found) {
    return new RunInfo(test, failFast, limits, started, versions, cluster, Optional.of(found));
  }

  /**
   * A copy that names the store.
   *
   * @param name ignored if it only repeats that of the system or of the user's file
   */
  public RunInfo ofStore(String name) {
    boolean isFileName =
        test.deployment().program().stream()
            .anyMatch(word -> word.substring(word.lastIndexOf('/') + 1).startsWith(name + "."));
    if (isFileName || name.equals(test.deployment().system())) {
      return this;
    }
    Map<String, String> description = new TreeMap<>(cluster);
    description.put(STORE_NAME, name);
    return withCluster(description);
  }

  /** The name of the user's store, from its description; empty if there is none. */
  public Optional<String> storeName() {
    return Optional.ofNullable(cluster.get(STORE_NAME));
  }

  /** A copy with another test, which describes the same run. */
  public RunInfo of(Test other) {
    return new RunInfo(other, failFast, limits, started, versions, cluster, knownBug);
  }

  /** A copy with the number of messages that the nodes have sent, if it is known. */
  public RunInfo withMessages(OptionalLong number) {
    return withNumber(MESSAGES, number);
  }

  /** A copy with the number of times that the planted flaw was reached, if it is known. */
  public RunInfo withFlawDeviations(OptionalLong number) {
    return withNumber(FLAW_DEVIATIONS, number);
  }

  private RunInfo withNumber(String name, OptionalLong number) {
    if (number.isEmpty()) {
      return this;
    }
    Map<String, String> description = new TreeMap<>(cluster);
    description.put(name, Long.toString(number.getAsLong()));
    return withCluster(description);
  }

  /**
   * A copy for a run that is the smallest of a shrink.
   *
   * @param how sentences that name the original run, and how often this one failed when repeated
   */
  public RunInfo shrunk(String how) {
    Map<String, String> description = new TreeMap<>(cluster);
    description.put(SHRUNK, how);
    return withCluster(description);
  }

  /** How this run was shrunk from another one, in words; empty if it was not. */
  public Optional<String> shrunk() {
    return Optional.ofNullable(cluster.get(SHRUNK));
  }

  /** The number of messages between nodes; empty if unknown. */
  public OptionalLong messages() {
    return number(MESSAGES);
  }

  /**
   * How often the planted flaw was reached, so that a node behaved differently from a correct one;
   * empty if there is no flaw, or if that is unknown.
   */
  public OptionalLong flawDeviations() {
    return number(FLAW_DEVIATIONS);
  }

  private OptionalLong number(String name) {
    String number = cluster.getOrDefault(name, "");
    return number.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(number));
  }

  /**
   * The command that repeats the run.
   *
   * @param folder of the run, as the user would type it
   */
  public String repeatCommand(String folder) {
    return RepeatCommandBuilder.of(test, failFast, limits, folder);
  }

  /**
   * @param folder of the run, as the user would type it
   */
  public String toJson(String folder) {
    ObjectNode root = StoredJsonFormat.RUN.newObject();
    root.put("name", test.name())
        .put("started", started.toString())
        .put("repeat", repeatCommand(folder));
    ObjectNode options = root.putObject("test");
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
    options
        .put("image", test.deployment().image())
        .put(SWARM, test.deployment().swarm())
        .put(FAIL_FAST, failFast)
        .put(CHECK_MILLIS, limits.time().toMillis())
        .put(CHECK_BYTES, limits.memoryBytes());
    test.deployment().program().forEach(options.putArray(PROGRAM)::add);
    test.deployment()
        .latency()
        .ifPresent(latency -> {
          options.put(LATENCY, latency.label());
          ArrayNode mishaps = options.putArray(MISHAPS);
          latency.mishaps().forEach(mishap -> mishaps.add(mishap.label()));
        });
    test.clients().ops().ifPresent(ops -> OpScriptJson.write(ops, options.putObject(OPS)));
    root.putObject("versions")
        .put("minos", versions.minos())
        .put("java", versions.java())
        .put("os", versions.os());
    ObjectNode description = root.putObject("cluster");
    cluster.forEach(description::put);
    knownBug.ifPresent(
        bug -> root.putObject(KNOWN_BUG).put(VIOLATION, bug.violation()).put(REPORT, bug.report()));
    return JsonTrees.text(root);
  }

  /**
   * Reads {@code run.json}, the output of {@link #toJson}, from a folder.
   *
   * @throws FileAccessException naming the folder and what is wrong with its run.json
   */
  public static RunInfo read(RunFolder folder) throws FileAccessException {
    try {
      JsonNode root =
          StoredJsonFormat.RUN.read(folder.runJson().toString(), folder.read("run.json"));
      JsonNode versions = root.path("versions");
      return new RunInfo(
          test(root.path("test")),
          root.path("test").path(FAIL_FAST).asBoolean(),
          limits(root.path("test")),
          Instant.parse(text(root, "started")),
          new SoftwareVersions(
              text(versions, "minos"), text(versions, "java"), text(versions, "os")),
          strings(root.path("cluster")),
          Optional.of(root.path(KNOWN_BUG))
              .filter(JsonNode::isObject)
              .map(bug -> new KnownBug(text(bug, VIOLATION), text(bug, REPORT))));
    } catch (UnreadableJsonException e) {
      throw new FileAccessException(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      throw new FileAccessException(folder.runJson() + " is invalid: " + e.getMessage());
    }
  }

  /** Reads the limits of the check; older runs did not record them and get the defaults. */
  private static Limits limits(JsonNode options) {
    return new Limits(
        Duration.ofMillis(options.path(CHECK_MILLIS).asLong(Limits.DEFAULT.time().toMillis())),
        options.path(CHECK_BYTES).asLong(Limits.DEFAULT.memoryBytes()));
  }

  private static Test test(JsonNode options) {
    return new Test(
        deployment(options),
        new ClientPlan(
            text(options, "workload"),
            options.path("concurrency").asInt(),
            options.path("rate").asDouble(),
            options.path("keys").asInt(),
            Optional.of(options.path(OPS)).filter(JsonNode::isObject).map(OpScriptJson::read),
            isolation(options.path(ISOLATION).asText()),
            new WorkloadSettings(strings(options.path(SETTINGS)))),
        new FaultPlan(
            list(options.path("faults")),
            script(options),
            timing(options),
            duration(options, RECOVERY)),
        Durations.parse(text(options, "time")),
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
        text(options, "system"),
        World.valueOf(text(options, "in").toUpperCase(Locale.ROOT)),
        options.path("nodes").asInt(),
        list(options.path("flaws")),
        text(options, "image"),
        list(options.path(PROGRAM)),
        Optional.of(options.path(LATENCY).asText())
            .filter(text -> !text.isEmpty())
            .map(text ->
                Latency.parse(text)
                    .but(list(options.path(MISHAPS)).stream().map(Mishap::parse).toList())),
        options.path(SWARM).asBoolean(),
        firstNode(options));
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
                text(options, SCRIPT_SOURCE),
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

  private static String text(JsonNode node, String field) {
    JsonNode value = node.path(field);
    if (!value.isTextual()) {
      throw new IllegalArgumentException("missing text field '" + field + "'");
    }
    return value.textValue();
  }

  private static List<String> list(JsonNode array) {
    List<String> values = new ArrayList<>();
    array.forEach(element -> values.add(element.asText()));
    return List.copyOf(values);
  }

  private static Map<String, String> strings(JsonNode object) {
    Map<String, String> values = new LinkedHashMap<>();
    object.properties().forEach(entry -> values.put(entry.getKey(), entry.getValue().asText()));
    return values;
  }
}
