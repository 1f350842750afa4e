package minos.results;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import minos.fault.Fault;
import minos.fault.FaultExposure;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.fault.schedule.FaultScript;
import minos.json.JsonTrees;
import minos.schema.StoredJsonFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes {@code faults.json}: when each fault was requested, applied and healed, and the
 * evidence.
 */
public final class FaultsJson {
  private static final String FAULTS = "faults";

  private FaultsJson() {}

  public static String toJson(List<FaultRecord> faults) {
    ObjectNode root = StoredJsonFormat.FAULTS.newObject();
    var array = root.putArray(FAULTS);
    faults.forEach(fault -> fill(array.addObject(), fault));
    return JsonTrees.prettyPrint(root);
  }

  /**
   * Reads the faults of an earlier run, to inject them again.
   *
   * @param file the file to read
   * @param nodeNames the names of the cluster's nodes; other names in the script are errors
   * @throws FileAccessException with a one-line message that names the file and the fault
   */
  public static FaultScript read(Path file, Collection<String> nodeNames)
      throws FileAccessException {
    return read(
        file,
        faults -> {
          FaultScript script =
              new FaultScript(file.toString(), FaultScriptJson.readEntries(faults, nodeNames));
          Optional<String> conflict = script.findConflict();
          if (conflict.isPresent() && !isRecorded(faults)) {
            throw new IllegalArgumentException(conflict.get());
          }
          return script;
        });
  }

  /** The JSON keys that Minos ignores in a fault script or a scenario of {@code minos shrink}. */
  public static List<String> ignoredKeys(Path file) throws FileAccessException {
    return RunFolder.readJson(
        file, StoredJsonFormat.FAULTS, /* errorPrefix= */ ": ", FaultsJson::ignoredKeys);
  }

  private static List<String> ignoredKeys(JsonNode root) {
    boolean isScenario = root.has("test") && root.has("runs");
    List<String> knownKeys = isScenario ? ScenarioKeys.TOP_KEYS : List.of(FAULTS);
    JsonNode header = StoredJsonFormat.FAULTS.newObject();
    Stream<String> ignoredTopLevelKeys =
        root.propertyStream()
            .map(Map.Entry::getKey)
            .filter(key -> !knownKeys.contains(key) && !header.has(key))
            .map(key ->
                FaultScriptJson.isFaultKey(key) ? key + " (it belongs inside a fault)" : key);
    JsonNode faults = isScenario ? root.at("/test/script") : root.path(FAULTS);
    return Stream.concat(ignoredTopLevelKeys, FaultScriptJson.ignoredKeys(faults).stream())
        .distinct()
        .toList();
  }

  /** Whether a run, rather than a user, has written this file. */
  public static boolean isRecorded(Path file) throws FileAccessException {
    return read(file, FaultsJson::isRecorded);
  }

  /**
   * Whether a run recorded the faults. Recorded faults may overlap in ways that a script must not,
   * since a heal can finish late.
   */
  private static boolean isRecorded(JsonNode faults) {
    return faults.findValues("evidence").stream().anyMatch(evidence -> !evidence.isEmpty());
  }

  /** Reads those of an earlier run's faults that took effect. */
  static List<FaultScript.Entry> readInjected(Path file, Collection<String> nodeNames)
      throws FileAccessException {
    return read(
        file,
        faults ->
            FaultScriptJson.readEntries(
                faults.valueStream().filter(fault -> fault.hasNonNull("appliedNanos")).toList(),
                nodeNames));
  }

  /** Reads all faults of a run, with their evidence; empty if the run has no faults.json. */
  public static List<FaultRecord> readRecords(RunFolder folder) throws FileAccessException {
    return Files.exists(folder.faultsFile())
        ? read(
            folder.faultsFile(),
            faults -> faults.valueStream().flatMap(fault -> readRecord(fault).stream()).toList())
        : List.of();
  }

  /** Empty for a fault that this version does not know. */
  private static Optional<FaultRecord> readRecord(JsonNode node) {
    return Fault.fromRecordedLabel(node.path("fault").asString(""))
        .map(fault -> readRecord(node, fault));
  }

  private static FaultRecord readRecord(JsonNode node, Fault fault) {
    return new FaultRecord(
        fault,
        readValue(fault, node.path("value")),
        node.path("askedNanos").asLong(0),
        new FaultRecord.Proof(
            JsonTrees.longOrNull(node, "appliedNanos"),
            JsonTrees.strings(node.path("evidence")),
            FaultScriptJson.readTrigger(node)),
        new FaultRecord.Proof(
            JsonTrees.longOrNull(node, "healedNanos"),
            JsonTrees.strings(node.path("healEvidence"))),
        JsonTrees.strings(node.path("errors")),
        new FaultRecord.StoreAvailability(
            node.path("operations").asLong(0),
            node.path("ok").asLong(0),
            node.path("leavesMajority").asBoolean(false)),
        new FaultExposure(
            /* missedLeader= */ false,
            Optional.ofNullable(node.path("missed").stringValue(null)),
            Optional.ofNullable(node.path("unobserved").stringValue(null))));
  }

  private static @Nullable FaultValue readValue(Fault fault, JsonNode node) {
    Object stored = JsonTrees.toJava(node);
    if (stored == null) {
      return null;
    }
    return node.isEmpty() ? FaultValue.Nodes.EMPTY : FaultValue.fromStored(fault.family(), stored);
  }

  private static <T> T read(Path file, Function<JsonNode, T> reader) throws FileAccessException {
    return RunFolder.readJson(
        file,
        StoredJsonFormat.FAULTS,
        /* errorPrefix= */ ": ",
        root -> reader.apply(root.path(FAULTS)));
  }

  private static void fill(ObjectNode node, FaultRecord fault) {
    node.put("fault", fault.label())
        .put("proven", fault.proven())
        .put("healed", fault.healed())
        .put("askedNanos", fault.requestedNanos())
        .put("appliedNanos", fault.injectedNanos())
        .put("healedNanos", fault.healedNanos());
    fault.injection().trigger().ifPresent(trigger -> FaultScriptJson.write(trigger, node));
    node.set("value", JsonTrees.toTree(fault.storedValue()));
    node.put("operations", fault.availability().operations())
        .put("ok", fault.availability().ok())
        .put("leavesMajority", fault.availability().leavesMajority());
    fillExposure(node, fault);
    fault.injection().evidence().forEach(node.putArray("evidence")::add);
    fault.healing().evidence().forEach(node.putArray("healEvidence")::add);
    fault.errors().forEach(node.putArray("errors")::add);
  }

  /** Writes whether the fault had an effect and clients could observe it, or why not. */
  static void fillExposure(ObjectNode node, FaultRecord fault) {
    node.put("effective", fault.effective()).put("observed", fault.observed());
    fault.exposure().ineffectiveReason().ifPresent(reason -> node.put("missed", reason));
    fault.exposure().unobservedReason().ifPresent(reason -> node.put("unobserved", reason));
  }
}
