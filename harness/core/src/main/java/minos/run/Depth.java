package minos.run;

import java.util.List;
import java.util.Map;
import minos.check.Verdict;
import minos.cluster.StoreEvent;
import minos.cluster.SystemCalls;
import minos.fault.Situation;

/**
 * How far a run has taken a store below its surface.
 *
 * @param maintenance how often the store was seen to take a snapshot, and so on
 * @param situations how often each was reached; no entry for those that were not
 * @param agreeing the nodes that have shown the same state after the healing
 * @param verdicts on ballast and replicas; only those that are not valid
 */
public record Depth(
    Ballast ballast,
    Map<StoreEvent.Kind, Long> maintenance,
    SystemCalls.Kinds calls,
    Map<Situation, Integer> situations,
    List<String> agreeing,
    List<Verdict> verdicts) {
  public static final Depth NONE =
      new Depth(Ballast.NONE, Map.of(), SystemCalls.Kinds.NONE, Map.of(), List.of(), List.of());

  /** The names of the verdicts. */
  public static final String BALLAST = "ballast";

  public static final String REPLICAS = "replicas";

  /**
   * @param changes those that were acknowledged, with deletes
   * @param largestBytes of the acknowledged values; 0 if all were numbers
   * @param readBack the keys that some node has shown after the healing
   * @param readBackAt the nodes that have shown all keys
   * @param contradiction the first wrong read, after the change that it should have shown
   */
  public record Ballast(
      long changes,
      long deletes,
      int largestBytes,
      long keys,
      long readBack,
      List<String> readBackAt,
      List<Answer> contradiction) {
    public static final Ballast NONE = new Ballast(0, 0, 0, 0, 0, List.of(), List.of());
  }

  /** An operation on ballast in words, and when it ended. */
  public record Answer(long nanos, String what) {}

  public long count(StoreEvent.Kind kind) {
    return maintenance.getOrDefault(kind, 0L);
  }
}
