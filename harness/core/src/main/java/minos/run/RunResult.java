package minos.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.check.Counts;
import minos.cluster.ServerExit;
import minos.fault.FaultRecord;
import minos.generate.Generator.Invocation;
import minos.outcome.Finding;
import org.jspecify.annotations.Nullable;

/**
 * The results of a run, without its history.
 *
 * @param faultPlan the faults that were planned
 * @param phases the phases of the run, in order
 * @param stopped whether the user stopped the run early
 * @param innerFindings what only a look inside the nodes shows: a violated invariant, or a failure
 *     to settle or to recover
 */
public record RunResult(
    Operations operations,
    FaultPlan faultPlan,
    List<FaultRecord> faults,
    Servers servers,
    List<Span> phases,
    Recovery recovery,
    boolean stopped,
    List<Finding> innerFindings) {

  /**
   * Statistics of the client operations.
   *
   * @param counts client operations by f, the operation's function, such as {@code read}
   * @param errors the first error of each f, if any
   * @param coverage what the clients tested, and what they did not
   * @param hasMismatch whether a cas was refused because the value differed, which is checked
   */
  public record Operations(
      Map<String, Counts> counts,
      Map<String, String> errors,
      Coverage coverage,
      boolean hasMismatch) {

    public boolean hasSucceeded(String f) {
      Counts operationCounts = counts.get(f);
      return operationCounts != null && operationCounts.ok() > 0;
    }
  }

  /**
   * What the {@link minos.cluster.Cluster} reports about its servers at the end.
   *
   * @param exits nodes that died without an injected fault
   * @param nodesWithDamagedData the nodes that kept running with a file that a fault had damaged
   * @param reliableOperations the operations that some node served several times in a row
   * @param resourceGrowth a phrase for each resource whose use grew steadily
   * @param reportsLeader whether the store reports its leader; if so, faults aimed at the leader
   *     must hit it
   */
  public record Servers(
      List<ServerExit> exits,
      Set<String> nodesWithDamagedData,
      Set<String> reliableOperations,
      List<String> resourceGrowth,
      Optional<Overload> overload,
      long failoverNanos,
      boolean reportsLeader) {
    public List<String> exitMessages() {
      return exits.stream().map(ServerExit::message).toList();
    }
  }

  /**
   * Evidence that the machine was overloaded.
   *
   * @param load for example {@code load 12 on 2 processors}
   * @param longestStallNanos the longest time for which Minos itself did not get to run
   */
  public record Overload(String load, long longestStallNanos) {}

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

  /** Start and end of a phase, in nanoseconds since the run began. */
  public record Span(Phase phase, long beginNanos, long endNanos) {}

  /**
   * Whether the store served clients again after all faults were healed.
   *
   * @param persistentErrors the last error of each operation, such as {@code write}, that kept
   *     failing after the final reads succeeded
   * @param limitNanos time limit of the final reads
   * @param isRequired whether the user requires recovery within this limit
   * @param allNodesExited whether every node exited on its own
   * @param wasStuckUnderLoad whether the load ended because writes kept failing with no fault
   * @param lastLeaderChange empty if no leader was ever known
   */
  public record Recovery(
      Reads reads,
      Map<String, String> persistentErrors,
      long limitNanos,
      boolean isRequired,
      boolean allNodesExited,
      boolean wasStuckUnderLoad,
      Optional<LeaderChange> lastLeaderChange) {
    /** Whether a final read never succeeded, or another operation kept failing afterwards. */
    public boolean areRequestsFailing() {
      return !reads.missing().isEmpty() || !persistentErrors.isEmpty();
    }

    Recovery withPersistentErrors(Map<String, String> operations) {
      return new Recovery(
          reads,
          operations,
          limitNanos,
          isRequired,
          allNodesExited,
          wasStuckUnderLoad,
          lastLeaderChange);
    }
  }

  /**
   * The outcome of the final reads.
   *
   * @param missing the reads that never succeeded
   * @param nanos time from healing all faults to the last successful read; null if there was none
   * @param statusByNode for each node, its state or its last answer to a final read
   */
  public record Reads(
      long succeeded,
      List<Invocation> missing,
      @Nullable Long nanos,
      Optional<String> lastError,
      Map<String, String> statusByNode) {}

  /**
   * A change in the set of nodes that claim to be leader.
   *
   * @param nanos time since the run began
   * @param leaders the nodes that now claim to be leader; may be empty
   */
  public record LeaderChange(long nanos, List<String> leaders) {
    /** The field of a {@code leaders} event in the history that has the term of each. */
    public static final String TERMS_FIELD = "terms";
  }

  /** A copy with the last error of each operation that kept failing after the final reads. */
  public RunResult withPersistentErrors(Map<String, String> errorsByOperation) {
    return new RunResult(
        operations,
        faultPlan,
        faults,
        servers,
        phases,
        recovery.withPersistentErrors(errorsByOperation),
        stopped,
        innerFindings);
  }

  public RunResult withInnerFindings(List<Finding> findings) {
    return new RunResult(
        operations, faultPlan, faults, servers, phases, recovery, stopped, findings);
  }

  /** The sum of all client operations. */
  public Counts totalCounts() {
    return Counts.total(operations.counts().values());
  }
}
