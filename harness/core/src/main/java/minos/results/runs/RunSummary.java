package minos.results.runs;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import minos.results.RunFolder;
import org.jspecify.annotations.Nullable;

/**
 * The summary of a run. Values that older or aborted runs lack are empty or null.
 *
 * @param path the run's folder, relative to the results folder, with slashes
 * @param modifiedMillis when a file was last added or removed, in milliseconds since 1970
 * @param started the start time in ISO form, UTC
 */
public record RunSummary(
    String path,
    long modifiedMillis,
    String started,
    TestSetup setup,
    Outcome outcome,
    Metrics metrics) {
  /** The placeholder verdict of an active or aborted run. */
  public static final String UNFINISHED = "unfinished";

  /** The verdict of a run whose files are damaged or were written by a newer version. */
  public static final String UNREADABLE = "unreadable";

  /**
   * What a run tested.
   *
   * @param world {@code sim}, {@code docker} or {@code process}
   * @param faults comma-separated labels
   * @param flaws the comma-separated ids of the planted bugs
   * @param version the Minos version
   */
  public record TestSetup(
      String system,
      String workload,
      String world,
      int nodes,
      String faults,
      String flaws,
      long seed,
      String version) {
    /** The name of the test: {@code raft-kv-register}. */
    public String name() {
      return workload.isEmpty() ? system : system + "-" + workload;
    }
  }

  /**
   * The verdict on a run, and its reason.
   *
   * @param verdict {@code valid}, {@code invalid}, {@code unknown}, {@link RunSummary#UNFINISHED}
   *     or {@link RunSummary#UNREADABLE}
   * @param firstReason the first reason, unless valid
   * @param anomaly name of the anomaly, or of another failure of the store, such as {@code did not
   *     recover}
   */
  public record Outcome(String verdict, String firstReason, String anomaly) {
    /** The shortest explanation of the verdict. */
    public String shortReason() {
      return anomaly.isEmpty() ? firstReason : anomaly;
    }
  }

  /**
   * The measured values of a run.
   *
   * @param ops number of client operations; 0 if unknown
   * @param availability the fraction of time in which the store served clients; see {@code
   *     figures.json}
   * @param recoveryNanos longest recovery from a fault; also null if the store never recovered from
   *     some fault
   * @param detectedNanos when the violation became detectable, since the run began
   */
  public record Metrics(
      long ops,
      @Nullable Double availability,
      @Nullable Long p99Nanos,
      @Nullable Long recoveryNanos,
      @Nullable Long detectedNanos,
      long checkMillis) {}

  /**
   * The summary of a run whose files cannot be read, from the name of its folder: {@code
   * raft-kv-register/20261222T001833.916}. Values that this name does not give are empty, 0 or
   * null.
   */
  static RunSummary unreadable(String path, long modifiedMillis, String reason) {
    int slash = path.indexOf('/');
    String folderName = path.substring(slash + 1);
    String testName = slash < 0 ? "" : path.substring(0, slash);
    return new RunSummary(
        path,
        modifiedMillis,
        startTimeOf(folderName),
        new TestSetup(/* system= */ testName, "", "", 0, "", "", 0, ""),
        new Outcome(UNREADABLE, reason, /* anomaly= */ ""),
        new Metrics(0, null, null, null, null, 0));
  }

  /**
   * When a run or a suite began: the folder name {@code 20261222T001833.916} becomes {@code
   * 2026-12-22T00:18:33.916Z}. Empty if the name is no timestamp.
   */
  public static String startTimeOf(String folder) {
    // The groups are year, month, day with hour, minute, and seconds with milliseconds.
    return RunFolder.hasTimestampName(Path.of(folder))
        ? folder.replaceFirst("(....)(..)(..T..)(..)(..\\....)", "$1-$2-$3:$4:$5Z")
        : "";
  }

  /** Whether the files of the run could be read. */
  public boolean isReadable() {
    return !outcome.verdict().equals(UNREADABLE);
  }

  /** All values by name, in the order of {@code .runs.tsv} and {@code results --json}. */
  public Map<String, @Nullable Object> fields() {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("path", path);
    fields.put("modified", modifiedMillis);
    fields.put("started", started);
    fields.put("system", setup.system());
    fields.put("workload", setup.workload());
    fields.put("world", setup.world());
    fields.put("nodes", setup.nodes());
    fields.put("faults", setup.faults());
    fields.put("flaws", setup.flaws());
    fields.put("seed", setup.seed());
    fields.put("version", setup.version());
    fields.put("verdict", outcome.verdict());
    fields.put("why", outcome.firstReason());
    fields.put("rule", outcome.anomaly());
    fields.put("ops", metrics.ops());
    fields.put("availability", metrics.availability());
    fields.put("p99Nanos", metrics.p99Nanos());
    fields.put("recoveryNanos", metrics.recoveryNanos());
    fields.put("seenNanos", metrics.detectedNanos());
    fields.put("checkMillis", metrics.checkMillis());
    return fields;
  }
}
