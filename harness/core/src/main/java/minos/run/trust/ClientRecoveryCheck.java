package minos.run.trust;

import static java.util.stream.Collectors.joining;
import static minos.run.trust.RunTrustCheck.formatSeconds;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import minos.fault.schedule.StoreView;
import minos.generate.Generator.Invocation;
import minos.outcome.Doubt;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.StoreFailure;
import minos.outcome.stack.Signature;
import minos.run.Coverage;
import minos.run.Coverage.Successes;
import minos.run.RunResult;

/**
 * Decides whether clients were served again after the load had ended and all faults were healed.
 */
public record ClientRecoveryCheck(
    RunResult result, RunResult.Recovery recovery, RunResult.Reads reads) {

  /** The value in {@link RunResult.Reads#statusByNode} for a server that has exited. */
  public static final String NOT_RUNNING = "not running";

  private static final int LISTED_READS_MAX = 5;

  /** A stall of the test machine for time t may explain a hang of up to this factor times t. */
  private static final int HANG_TO_STALL_RATIO = 30;

  /**
   * Identifies the finding that single nodes hang. A hung cluster has another signature, so that
   * quarantining one bug does not hide the other.
   */
  private static final Signature HUNG_REPLICA =
      new Signature("a replica did not recover", List.of());

  /**
   * Adds a {@linkplain StoreFailure#DID_NOT_RECOVER did not recover} finding if the store stayed
   * unavailable. It is a violation if the user required recovery. If the cause may lie elsewhere,
   * the verdict is only unknown.
   */
  Outcome addTo(Outcome outcome) {
    List<String> reasons = reasons();
    if (reasons.isEmpty()) {
      return outcome;
    }
    boolean isViolation = recovery.isRequired() && relevantOverload().isEmpty();
    // If all servers have crashed, reports name the crash, which is the root cause.
    boolean isExplainedByCrashes = !isViolation && haveAllCrashed();
    if (!isStoreToBlame() || isExplainedByCrashes) {
      return outcome.withDoubts(
          Doubt.of(
              RunCheck.RECOVERY,
              haveAllCrashed() ? Doubt.Rank.CONSEQUENCE : Doubt.Rank.INDEPENDENT,
              reasons));
    }
    Finding hang = Finding.of(RunCheck.RECOVERY, isViolation, reasons);
    boolean doOnlyReplicasHang = !recovery.areRequestsFailing();
    if (doOnlyReplicasHang) {
      OptionalLong unknownTime = OptionalLong.empty();
      String noReport = "";
      hang =
          hang.with(
              HUNG_REPLICA, Finding.Evidence.at(hungNodes().getFirst(), unknownTime, noReport));
    }
    return outcome.withFindings(List.of(hang));
  }

  ClientRecoveryCheck(RunResult result) {
    this(result, result.recovery(), result.recovery().reads());
  }

  /** The machine's overload; empty if there was none, or too little to explain the store's hang. */
  Optional<RunResult.Overload> relevantOverload() {
    // A slow store has little time to spare, so any stall may explain its late recovery.
    boolean hasSlowFailover = result.servers().failoverNanos() >= StoreView.SLOW_FAILOVER_NANOS;
    Optional<RunResult.Overload> overload = result.servers().overload();
    if (hasSlowFailover || !isStoreOrNodeHung()) {
      return overload;
    }
    long stallNanosMin = result.recovery().limitNanos() / HANG_TO_STALL_RATIO;
    return overload.filter(it -> it.longestStallNanos() >= stallNanosMin);
  }

  /**
   * True if the store served clients earlier, all faults are healed, and the store or a node still
   * hangs. A run that was stopped early counts only if all servers exited.
   */
  private boolean isStoreToBlame() {
    long okBesidesFinalReads = result.totalCounts().ok() - reads.succeeded();
    boolean wasServing = okBesidesFinalReads > 0;
    boolean areFaultsHealed =
        result.faults().stream().allMatch(fault -> fault.healed() || fault.hitNoNode());
    return wasServing
        && areFaultsHealed
        && (!result.stopped() || recovery.allNodesExited())
        && isStoreOrNodeHung();
  }

  private boolean isStoreOrNodeHung() {
    return recovery.areRequestsFailing() || !hungNodes().isEmpty();
  }

  /**
   * The running nodes that answered clients earlier, but now answer neither reads nor the {@code
   * state} request that compares replicas. Failing reads alone prove nothing: many stores serve
   * them only at the leader.
   */
  private List<String> hungNodes() {
    Coverage coverage = result.operations().coverage();
    // A server may refuse to work with a damaged file.
    boolean hasDamage =
        result.faults().stream().anyMatch(it -> it.proven() && it.fault().type().damagesFile());
    boolean wasNothingReadBack = coverage.readBack().readAtAnyNode() == 0;
    if (hasDamage || wasNothingReadBack) {
      return List.of();
    }
    return coverage.background().replicas().silent().stream()
        .filter(node -> hasServedClients(coverage, node))
        .filter(node -> answeredNoFinalRead(coverage, node))
        .toList();
  }

  private static boolean answeredNoFinalRead(Coverage coverage, String node) {
    return Objects.equals(coverage.readBack().byNode().get(node), 0L);
  }

  private static boolean hasServedClients(Coverage coverage, String node) {
    return !coverage.nodes().getOrDefault(node, Successes.NONE).equals(Successes.NONE);
  }

  /** Whether all servers are down, and at least one crashed on its own. */
  private boolean haveAllCrashed() {
    return !result.servers().exitMessages().isEmpty()
        && !reads.statusByNode().isEmpty()
        && reads.statusByNode().values().stream().allMatch(NOT_RUNNING::equals);
  }

  private List<String> reasons() {
    if (reads.succeeded() == 0 && reads.missing().isEmpty()) {
      return result.faults().isEmpty()
          ? List.of()
          : List.of("No final read was made after the faults were healed.");
    }
    if (!isStoreOrNodeHung()) {
      return List.of();
    }
    List<String> reasons = new ArrayList<>();
    if (!reads.missing().isEmpty()) {
      reasons.add(
          "Final reads did not succeed within %s: %s%s."
              .formatted(
                  describeTimeLimit(),
                  describeReads(reads.missing()),
                  reads.lastError().map(why -> "; last error: " + why).orElse("")));
      reasons.add("Last answers of the servers: " + describeAnswers() + ".");
    }
    recovery
        .persistentErrors()
        .forEach((f, error) ->
            reasons.add(
                "No server answered %s within %s, although reads succeeded; last error: %s."
                    .formatted(f, describeTimeLimit(), error)));
    for (String node : hungNodes()) {
      reasons.add(
          "%s is running and served clients earlier, but did not answer within %s."
              .formatted(node, describeTimeLimit()));
    }
    recovery.lastLeaderChange().map(ClientRecoveryCheck::describe).ifPresent(reasons::add);
    return List.copyOf(reasons);
  }

  private String describeTimeLimit() {
    boolean hadFaults = result.faults().stream().anyMatch(fault -> !fault.hitNoNode());
    return formatSeconds(recovery.limitNanos())
        + (hadFaults ? " after the faults were healed" : " after the load ended");
  }

  /** For example {@code n1, n2: connection refused; n3: no leader}. */
  private String describeAnswers() {
    Map<String, String> nodesByAnswer = new LinkedHashMap<>();
    reads
        .statusByNode()
        .forEach((node, answer) ->
            nodesByAnswer.merge(answer, node, (nodes, next) -> nodes + ", " + next));
    return nodesByAnswer.entrySet().stream()
        .map(entry -> entry.getValue() + ": " + entry.getKey())
        .collect(joining("; "));
  }

  private static String describe(RunResult.LeaderChange change) {
    return "The last known leader change was at %s: %s."
        .formatted(
            formatSeconds(change.nanos()),
            change.leaders().isEmpty()
                ? "since then no server has led"
                : String.join(" and ", change.leaders()) + " began to lead");
  }

  static String describeReads(List<Invocation> reads) {
    // A key is read at each node, so the same read may occur several times.
    List<String> distinct = reads.stream().map(ClientRecoveryCheck::describe).distinct().toList();
    String firstReads = distinct.stream().limit(LISTED_READS_MAX).collect(joining(", "));
    return distinct.size() <= LISTED_READS_MAX
        ? firstReads
        : firstReads + " and " + (distinct.size() - LISTED_READS_MAX) + " more";
  }

  private static String describe(Invocation read) {
    return read.key() == null ? read.f() : read.f() + " of " + read.key();
  }
}
