package minos.run;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.fault.FaultRecord;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultScript;
import minos.generate.Generator.Invocation;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The results of a run, without its history.
 *
 * @param counts client operations by f
 * @param errors the first error of each f, if any
 * @param latencies of successful operations, by f, in nanoseconds
 * @param kinds selected faults
 * @param faultScript the requested faults with their times; empty if they were random
 * @param deaths nodes that died without an injected fault; see {@link
 *     minos.cluster.Cluster#deaths()}
 * @param overload see {@link minos.cluster.Cluster#overload()}
 * @param phases in order
 * @param takeoverNanos see {@link minos.cluster.Cluster#takeover()}
 * @param stopped whether the user stopped the run early
 * @param hasLeaders whether the store names its leaders, so that faults must not miss them
 */
public record RunResult(
    Map<String, Counts> counts,
    Map<String, String> errors,
    Map<String, Histogram> latencies,
    List<NamedFaults> kinds,
    Optional<FaultScript> faultScript,
    List<FaultRecord> faults,
    List<String> deaths,
    Optional<String> overload,
    List<Span> phases,
    Recovery recovery,
    long takeoverNanos,
    boolean stopped,
    Coverage coverage,
    boolean hasLeaders) {

  /** Numbers of operations by outcome. */
  public record Counts(long begun, long ok, long fail, long info) {
    public long ended() {
      return ok + fail + info;
    }

    public static Counts total(Collection<Counts> all) {
      return all.stream()
          .reduce(
              new Counts(0, 0, 0, 0),
              (a, b) ->
                  new Counts(a.begun + b.begun, a.ok + b.ok, a.fail + b.fail, a.info + b.info));
    }
  }

  /** The parts of a run. */
  public enum Phase {
    /** Clients send operations while the nemesis injects faults. */
    LOAD,
    /** Open operations complete; no new ones start. */
    DRAIN,
    /** All faults are healed. */
    HEAL,
    /** Each final read is repeated until it succeeds. */
    FINAL_READS,
    DONE
  }

  /** Begin and end of a phase, in nanoseconds since the run began. */
  public record Span(Phase phase, long beginNanos, long endNanos) {}

  /**
   * Whether clients were served again after the load had ended and all faults were healed.
   *
   * @param reads final reads that succeeded
   * @param missing final reads that never succeeded
   * @param unanswered operations, such as {@code write}, that no server answered although the final
   *     reads succeeded; each with its last error
   * @param nanos from healing all faults to the last successful read; null if there was none
   * @param limitNanos time limit of the final reads
   * @param promised whether the user promised that the store recovers within this limit
   * @param why the last error of a final read; empty if there was none
   * @param answers by node: its state, or its last answer to a final read
   * @param extinct whether every node had ended by itself
   * @param lastLeaderChange empty if no leader was ever known
   */
  public record Recovery(
      long reads,
      List<Invocation> missing,
      Map<String, String> unanswered,
      @Nullable Long nanos,
      long limitNanos,
      boolean promised,
      Optional<String> why,
      Map<String, String> answers,
      boolean extinct,
      Optional<LeaderChange> lastLeaderChange) {
    /** The recovery of a run whose clients were all served again. */
    public static Recovery complete(long reads, long nanos, long limitNanos) {
      return new Recovery(
          reads,
          List.of(),
          Map.of(),
          nanos,
          limitNanos,
          false,
          Optional.empty(),
          Map.of(),
          false,
          Optional.empty());
    }

    Recovery withUnanswered(Map<String, String> operations) {
      return new Recovery(
          reads,
          missing,
          operations,
          nanos,
          limitNanos,
          promised,
          why,
          answers,
          extinct,
          lastLeaderChange);
    }
  }

  /**
   * A change of the nodes that claim to be leader.
   *
   * @param nanos since the run began
   * @param leaders the new ones; empty if none
   */
  public record LeaderChange(long nanos, List<String> leaders) {}

  /** A copy with the operations that no server answered after the final reads. */
  public RunResult withUnanswered(Map<String, String> operations) {
    return new RunResult(
        counts,
        errors,
        latencies,
        kinds,
        faultScript,
        faults,
        deaths,
        overload,
        phases,
        recovery.withUnanswered(operations),
        takeoverNanos,
        stopped,
        coverage,
        hasLeaders);
  }

  /** The sum of all client operations. */
  public Counts total() {
    return Counts.total(counts.values());
  }
}
