package minos.run.trust;

import static java.util.stream.Collectors.joining;
import static minos.run.trust.RunTrustCheck.seconds;

import java.util.ArrayList;
import java.util.List;
import minos.generate.Generator.Invocation;
import minos.outcome.Doubt;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.StoreFailure;
import minos.run.RunResult;

/**
 * Decides whether clients were served again after the load had ended and all faults were healed.
 */
public record ClientRecoveryCheck(
    RunResult result, RunResult.Recovery recovery, RunResult.Reads reads) {

  /** The state of a server that has ended, among {@link RunResult.Reads#answers}. */
  public static final String NOT_RUNNING = "not running";

  private static final int NAMED_MAX = 5;

  /**
   * Adds nothing if clients were served again. Otherwise the store {@linkplain
   * StoreFailure#DID_NOT_RECOVER did not recover}, which is invalid if the user promised that it
   * would; but if something else may explain it, the result is just unknown.
   */
  static Outcome extend(Outcome outcome, RunResult result) {
    return new ClientRecoveryCheck(result, result.recovery(), result.recovery().reads())
        .extend(outcome);
  }

  private Outcome extend(Outcome outcome) {
    List<String> reasons = reasons();
    if (reasons.isEmpty()) {
      return outcome;
    }
    boolean isBroken = recovery.promised() && result.servers().overload().isEmpty();
    // If all have crashed, reports say that a server failed, which is the cause.
    if (!isFaultOfStore() || (!isBroken && haveAllCrashed())) {
      return outcome.withDoubts(
          Doubt.of(
              RunCheck.RECOVERY,
              haveAllCrashed() ? Doubt.Rank.CONSEQUENCE : Doubt.Rank.INDEPENDENT,
              reasons));
    }
    return outcome.withFindings(List.of(Finding.of(RunCheck.RECOVERY, isBroken, reasons)));
  }

  /**
   * Whether nothing else explains that clients failed: clients can talk to the store, every fault
   * was healed, and there was enough time, unless no server was left.
   */
  private boolean isFaultOfStore() {
    boolean wasServing = result.total().ok() > reads.succeeded();
    boolean isWhole =
        result.faults().stream().allMatch(fault -> fault.healed() || fault.hitNobody());
    return wasServing
        && isWhole
        && (!result.stopped() || recovery.extinct())
        && !(reads.missing().isEmpty() && recovery.unanswered().isEmpty());
  }

  /** Whether servers failed by themselves, and none is left that could serve clients. */
  private boolean haveAllCrashed() {
    return !result.servers().deaths().isEmpty()
        && !reads.answers().isEmpty()
        && reads.answers().values().stream().allMatch(NOT_RUNNING::equals);
  }

  private List<String> reasons() {
    if (reads.succeeded() == 0 && reads.missing().isEmpty()) {
      return result.faults().isEmpty()
          ? List.of()
          : List.of("No final read was made after the faults were healed.");
    }
    if (reads.missing().isEmpty() && recovery.unanswered().isEmpty()) {
      return List.of();
    }
    List<String> reasons = new ArrayList<>();
    if (!reads.missing().isEmpty()) {
      reasons.add(
          "Final reads did not succeed within %s: %s%s."
              .formatted(
                  after(),
                  listed(reads.missing()),
                  reads.lastError().map(why -> "; last error: " + why).orElse("")));
      reasons.add("Last answers of the servers: " + answers() + ".");
    }
    recovery
        .unanswered()
        .forEach((f, error) ->
            reasons.add(
                "No server answered %s within %s, although reads succeeded; last error: %s."
                    .formatted(f, after(), error)));
    recovery.lastLeaderChange().map(ClientRecoveryCheck::described).ifPresent(reasons::add);
    return reasons;
  }

  private String after() {
    boolean hadFaults = result.faults().stream().anyMatch(fault -> !fault.hitNobody());
    return seconds(recovery.limitNanos())
        + (hadFaults ? " after the faults were healed" : " after the load ended");
  }

  private String answers() {
    return reads.answers().entrySet().stream()
        .map(answer -> answer.getKey() + ": " + answer.getValue())
        .collect(joining("; "));
  }

  private static String described(RunResult.LeaderChange change) {
    return "The last known leader change was at %s: %s."
        .formatted(
            seconds(change.nanos()),
            change.leaders().isEmpty()
                ? "since then no server has led"
                : String.join(" and ", change.leaders()) + " began to lead");
  }

  static String listed(List<Invocation> reads) {
    String some =
        reads.stream().limit(NAMED_MAX).map(ClientRecoveryCheck::described).collect(joining(", "));
    return reads.size() <= NAMED_MAX ? some : some + " and " + (reads.size() - NAMED_MAX) + " more";
  }

  private static String described(Invocation read) {
    return read.key() == null ? read.f() : read.f() + " of " + read.key();
  }
}
