package minos.results;

import static minos.json.JsonTrees.requiredString;
import static minos.json.JsonTrees.stringFields;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import minos.cluster.KnownBug;
import minos.json.JsonTrees;
import minos.run.Test;
import minos.schema.StoredJsonFormat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The content of {@code run.json}: everything that is needed to repeat a run and to check it again.
 *
 * @param clusterInfo describes the cluster, and also holds facts about the run, such as its message
 *     count; empty until the cluster is up
 * @param knownBug the known bug of the store that the run found, if any
 */
public record RunInfo(
    Test test,
    Instant startTime,
    SoftwareVersions versions,
    Map<String, String> clusterInfo,
    Optional<KnownBug> knownBug) {
  /** The key in {@link #clusterInfo} for the load's start time. */
  public static final String LOAD_START_KEY = "began";

  private static final String MESSAGE_COUNT_KEY = "messages between nodes";
  private static final String FLAW_DEVIATIONS_KEY = "times the flaw was reached";
  private static final String LOAD_NANOS_KEY = "nanoseconds of load";
  private static final String SHRINK_NOTE_KEY = "shrunk";
  private static final String STORE_NAME_KEY = "store name";
  private static final String KNOWN_BUG = "knownBug";

  public RunInfo withClusterInfo(Map<String, String> description) {
    return new RunInfo(test, startTime, versions, description, knownBug);
  }

  /** A copy with one more entry in {@link #clusterInfo}. */
  public RunInfo withClusterEntry(String name, String value) {
    Map<String, String> description = new TreeMap<>(clusterInfo);
    description.put(name, value);
    return withClusterInfo(description);
  }

  public RunInfo withKnownBug(KnownBug bug) {
    return new RunInfo(test, startTime, versions, clusterInfo, Optional.of(bug));
  }

  /**
   * A copy that names the store.
   *
   * @param name ignored if it only repeats the name of the system or of the user's file
   */
  public RunInfo withStoreName(String name) {
    boolean isFileName =
        test.deployment().program().stream()
            .anyMatch(argument ->
                argument.substring(argument.lastIndexOf('/') + 1).startsWith(name + "."));
    return isFileName || name.equals(test.deployment().system())
        ? this
        : withClusterEntry(STORE_NAME_KEY, name);
  }

  /** The name of the user's store, from its description; empty if there is none. */
  public Optional<String> storeName() {
    return Optional.ofNullable(clusterInfo.get(STORE_NAME_KEY));
  }

  public RunInfo withTest(Test newTest) {
    return new RunInfo(newTest, startTime, versions, clusterInfo, knownBug);
  }

  /** A copy with the number of messages that the nodes have sent, if it is known. */
  public RunInfo withMessageCount(OptionalLong number) {
    return withLongEntry(MESSAGE_COUNT_KEY, number);
  }

  /**
   * A copy that records how often the flaw (a planted bug) changed a node's behavior, if that is
   * known.
   */
  public RunInfo withFlawDeviations(OptionalLong number) {
    return withLongEntry(FLAW_DEVIATIONS_KEY, number);
  }

  /** A copy with the actual duration of the load, if faults made it longer than planned. */
  public RunInfo withLoadDuration(long nanos) {
    boolean isLonger =
        Duration.ofNanos(nanos).minus(test.time()).compareTo(Test.TIME_TOLERANCE) > 0;
    return isLonger ? withClusterEntry(LOAD_NANOS_KEY, Long.toString(nanos)) : this;
  }

  /** The test with the actual duration of its load; later operations are final reads. */
  public Test testWithActualTime() {
    OptionalLong nanos = longEntry(LOAD_NANOS_KEY);
    return nanos.isEmpty() ? test : test.withTime(Duration.ofNanos(nanos.getAsLong()));
  }

  /**
   * When the load began; empty if unknown. Simulated runs return the epoch, since their clocks
   * start at 0.
   */
  public Optional<Instant> loadStartTime() {
    return test.isSimulated()
        ? Optional.of(Instant.EPOCH)
        : Optional.ofNullable(clusterInfo.get(LOAD_START_KEY)).map(Instant::parse);
  }

  private RunInfo withLongEntry(String name, OptionalLong number) {
    return number.isEmpty() ? this : withClusterEntry(name, Long.toString(number.getAsLong()));
  }

  /**
   * A copy marked as a shrinking result.
   *
   * @param shrinkNote names the original run, and says how often this run failed when repeated
   */
  public RunInfo withShrinkNote(String shrinkNote) {
    return withClusterEntry(SHRINK_NOTE_KEY, shrinkNote);
  }

  /** The note on how this run was shrunk; empty if it was not. */
  public Optional<String> withShrinkNote() {
    return Optional.ofNullable(clusterInfo.get(SHRINK_NOTE_KEY));
  }

  /** The number of messages between nodes; empty if unknown. */
  public OptionalLong messageCount() {
    return longEntry(MESSAGE_COUNT_KEY);
  }

  /** How often the planted flaw changed a node's behavior; empty if unknown or there is no flaw. */
  public OptionalLong flawDeviations() {
    return longEntry(FLAW_DEVIATIONS_KEY);
  }

  private OptionalLong longEntry(String name) {
    String number = clusterInfo.getOrDefault(name, "");
    return number.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(number));
  }

  /**
   * The command that repeats the run.
   *
   * @param folder the run's folder, as the user would type it
   */
  public String repeatCommand(String folder) {
    return RepeatCommandBuilder.buildCommand(test, folder);
  }

  /**
   * Formats the content of {@code run.json}.
   *
   * @param folder the run's folder, as the user would type it
   */
  String toJson(String folder) {
    ObjectNode root = StoredJsonFormat.RUN.newObject();
    root.put("name", test.name())
        .put("started", startTime.toString())
        .put("repeat", repeatCommand(folder));
    TestJson.write(test, root.putObject("test"));
    root.set("versions", JsonTrees.toTree(versions));
    root.set("cluster", JsonTrees.toTree(clusterInfo));
    knownBug.ifPresent(bug -> root.set(KNOWN_BUG, JsonTrees.toTree(bug)));
    return JsonTrees.prettyPrint(root);
  }

  /**
   * Reads {@code run.json}, the output of {@link #toJson}, from a folder.
   *
   * @throws FileAccessException naming the folder and what is wrong with its run.json
   */
  public static RunInfo read(RunFolder folder) throws FileAccessException {
    return RunFolder.readJson(folder.runJson(), StoredJsonFormat.RUN, RunInfo::read);
  }

  private static RunInfo read(JsonNode root) {
    JsonNode versions = root.path("versions");
    return new RunInfo(
        TestJson.read(root.path("test")),
        Instant.parse(requiredString(root, "started")),
        new SoftwareVersions(
            requiredString(versions, "minos"),
            requiredString(versions, "java"),
            requiredString(versions, "os")),
        stringFields(root.path("cluster")),
        readKnownBug(root.path(KNOWN_BUG)));
  }

  private static Optional<KnownBug> readKnownBug(JsonNode bug) {
    return bug.isObject()
        ? Optional.of(new KnownBug(requiredString(bug, "violation"), requiredString(bug, "report")))
        : Optional.empty();
  }

  public void writeTo(RunFolder folder) throws FileAccessException {
    folder.write("run.json", toJson(folder.path().toString()));
  }
}
