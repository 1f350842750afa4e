package minos.run;

import java.util.List;
import java.util.Map;
import minos.check.Verdict;
import minos.cluster.StoreEvent;
import minos.cluster.SystemCalls;
import minos.fault.Situation;

/**
 * The results of the checks outside the history.
 *
 * @param maintenance counts of snapshots, compactions and similar events
 * @param syscallKinds the kinds of system calls that were seen, and those that faults hit
 * @param situations how often each hard-to-reach cluster state, such as a crash in an election,
 *     occurred; no entry if never
 * @param verdicts the ballast and replica verdicts that did not pass
 */
public record BackgroundResults(
    Ballast ballast,
    Map<StoreEvent.Kind, Long> maintenance,
    SystemCalls.Kinds syscallKinds,
    ErrorPathTable errorPaths,
    Map<Situation, Integer> situations,
    Replicas replicas,
    List<Verdict> verdicts) {
  public static final BackgroundResults NONE =
      new BackgroundResults(
          Ballast.NONE,
          Map.of(),
          SystemCalls.Kinds.NONE,
          ErrorPathTable.EMPTY,
          Map.of(),
          Replicas.NONE,
          List.of());

  /** This and {@link #REPLICAS} are the checker names in {@link #verdicts}. */
  public static final String BALLAST = "ballast";

  public static final String REPLICAS = "replicas";

  /**
   * The results of the ballast (background write) load.
   *
   * @param changes acknowledged writes and deletes
   * @param largestBytes size of the largest acknowledged value; 0 if all were integers
   * @param readBack how many keys were read from any node after healing
   * @param readBackAt the nodes that returned all keys
   * @param cutShortAt the nodes that were too slow to be asked for all keys
   * @param contradiction in this order: the write or delete that a read should have seen, and the
   *     first wrong read
   */
  public record Ballast(
      long changes,
      long deletes,
      int largestBytes,
      long keys,
      long readBack,
      List<String> readBackAt,
      List<String> cutShortAt,
      List<BallastOperation> contradiction) {
    public static final Ballast NONE = new Ballast(0, 0, 0, 0, 0, List.of(), List.of(), List.of());
  }

  /**
   * The result of comparing the replicas after healing.
   *
   * @param agreeing the nodes with identical state
   * @param silent the running nodes that did not report their state in time, while the others
   *     agreed
   */
  public record Replicas(List<String> agreeing, List<String> silent) {
    public static final Replicas NONE = new Replicas(List.of(), List.of());
  }

  /** The description of a ballast operation, and when it ended. */
  public record BallastOperation(long nanos, String what) {}

  public long eventCount(StoreEvent.Kind kind) {
    return maintenance.getOrDefault(kind, 0L);
  }
}
