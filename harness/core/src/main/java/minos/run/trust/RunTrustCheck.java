package minos.run.trust;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.check.Counts;
import minos.check.SuccessRate;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.proof.Reason;
import minos.cluster.ServerExit;
import minos.cluster.UnexpectedReplyException;
import minos.fault.FaultRecord;
import minos.history.Operation;
import minos.outcome.Doubt;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.stack.ErrorReport;
import minos.run.OperationEffect;
import minos.run.RunResult;
import minos.run.Test;
import minos.run.WorkloadSettings;
import minos.untested.NotTested;
import minos.untested.NotTestedText;

/**
 * Decides whether a run can be trusted: if a requested fault is missing or not proven, or if the
 * nodes did not serve clients, its result is unknown instead of valid.
 */
public final class RunTrustCheck {

  private static final double NANOS_PER_SECOND = 1e9;

  /** With fewer writes during a fault, all of them may have failed by chance. */
  private static final int OUTAGE_WRITES_MIN = 5;

  /** See {@link #describeRefusals}. */
  private static final double SUCCESS_SHARE_MIN = 0.1;

  /** A run without writes but with this many successes is taken to be read-only, not stuck. */
  private static final int READ_ONLY_SUCCESSES_MIN = 10;

  private static final double PERCENT = 100;

  private RunTrustCheck() {}

  /**
   * The outcome of a run, without the check of its history.
   *
   * @param requiredAvailability the share of operations that must succeed
   * @param checksNodes whether failures that clients may not notice make the run invalid: a
   *     violated invariant, a liveness failure, or a node that exited by itself
   */
  public static Outcome outcome(
      RunResult result, Optional<Double> requiredAvailability, boolean checksNodes) {
    Outcome outcome = check(result);
    if (requiredAvailability.isPresent()) {
      outcome =
          outcome.withCheckResult(
              RunCheck.AVAILABILITY,
              checkAvailability(result.totalCounts(), requiredAvailability.get()));
    }
    return checksNodes
        ? outcome
            .mapFindings(RunCheck.NODES, Finding::asViolation)
            .withFindings(result.innerFindings())
        : outcome;
  }

  /** The outcome of a run that ended because a reply did not fit its request. */
  public static Outcome outcome(UnexpectedReplyException reply) {
    List<String> reasons = List.of("A client received " + reply.getMessage() + ".");
    return Outcome.EMPTY.withFindings(
        List.of(Finding.of(RunCheck.RUN, /* isViolation= */ true, reasons)));
  }

  /** Derives an outcome from the result of a run alone, without its history or server logs. */
  public static Outcome check(RunResult result) {
    FaultTrustCheck faultCheck = new FaultTrustCheck(result);
    Outcome outcome =
        Outcome.EMPTY.withPerformedChecks(
            RunCheck.FAULTS, RunCheck.NODES, RunCheck.PROGRESS, RunCheck.RECOVERY);
    for (Verdict verdict : result.operations().coverage().background().verdicts()) {
      outcome = outcome.withCheckResult(RunCheck.fromLabel(verdict.checker()), verdict);
    }
    ExitsAfterDamage damage = new ExitsAfterDamage(result.servers(), result.faults());
    outcome =
        outcome
            .withFindings(new CrashFindings(result.faults()).findingsFor(damage.otherExits()))
            .withDoubts(damage.doubts())
            .withDoubts(faultCheck.doubts())
            .withDoubts(progressDoubts(result))
            .withDoubts(stuckLoadDoubts(result))
            .withDoubts(earlyStopDoubts(result));
    boolean hasCauseOtherThanOverload =
        result.stopped()
            || !outcome.findings().isEmpty()
            || faultCheck.hasIneffectiveKind()
            || noSuccessReasons(result).findAny().isPresent();
    ClientRecoveryCheck recovery = new ClientRecoveryCheck(result);
    outcome = recovery.addTo(outcome);
    Optional<RunResult.Overload> overload = recovery.relevantOverload();
    if (outcome.validity() == Validity.VALID || hasCauseOtherThanOverload || overload.isEmpty()) {
      return outcome;
    }
    String why =
        ("The machine was overloaded, which may explain this: %s, and Minos itself was held up"
                + " for %s.")
            .formatted(overload.get().load(), formatSeconds(overload.get().longestStallNanos()));
    return outcome.withDoubts(Doubt.of(RunCheck.OVERLOAD, Doubt.Rank.HINT, List.of(why)));
  }

  /**
   * Returns a doubt (a reason for "unknown") for untested required items. Empty for a stopped run,
   * which is unknown anyway.
   */
  public static List<Doubt> coverageDoubts(List<NotTested> notTested, boolean wasStopped) {
    List<NotTested> required =
        wasStopped ? List.of() : notTested.stream().filter(NotTested::isRequired).toList();
    return Doubt.of(RunCheck.COVERAGE, Doubt.Rank.CONSEQUENCE, NotTestedText.sentences(required));
  }

  /** A doubt if even a longer load did not get as far as the test demands. */
  public static List<Doubt> shortLoadDoubts(RunResult result, Test test) {
    WorkloadSettings settings = test.clients().settings();
    long begun = result.totalCounts().invoked() - result.recovery().reads().succeeded();
    long changes = result.operations().coverage().total().changes();
    String why;
    if (result.stopped()) {
      return List.of();
    } else if (begun < settings.minOperations() && loadEndNanos(result) > test.time().toNanos()) {
      why =
          "The load had only %d operations after %s, but min-operations is %d; raise the time, since the store is too slow for it."
              .formatted(begun, formatSeconds(loadEndNanos(result)), settings.minOperations());
    } else if (changes < settings.minChanges()) {
      why =
          "The store acknowledged too few changes to reach the bug: %d, but min-changes is %d; raise the time if it is right to refuse so many."
              .formatted(changes, settings.minChanges());
    } else if (test.faults()
        .script()
        .filter(it -> it.lacksRounds(result.faults().size(), settings.minRounds()))
        .isPresent()) {
      why =
          "The run had too few rounds of faults to reach the bug: min-rounds is %d; raise the time, since the store recovers too slowly for it."
              .formatted(settings.minRounds());
    } else {
      return List.of();
    }
    return Doubt.of(RunCheck.PROGRESS, Doubt.Rank.CONSEQUENCE, List.of(why));
  }

  private static List<Doubt> progressDoubts(RunResult result) {
    Optional<String> lowSuccessReason =
        new SuccessRate(result.operations().counts(), result.operations().errors())
            .lowSuccessReason(result.recovery().reads().succeeded(), " under load");
    if (lowSuccessReason.isPresent()) {
      return Doubt.of(RunCheck.PROGRESS, Doubt.Rank.CAUSE, List.of(lowSuccessReason.get()));
    }
    // The rank says whether a doubt is a cause or a consequence of others. The lack of an
    // acknowledged write is a cause, since no fault can be observed without one.
    Doubt.Rank rank = hasNoAckedWrite(result) ? Doubt.Rank.CAUSE : Doubt.Rank.INDEPENDENT;
    List<String> noSuccess = noSuccessReasons(result).toList();
    if (noSuccess.isEmpty() && endedBeforeFirstWrite(result)) {
      noSuccess =
          List.of(
              "The clients did not get to their first change; use a longer --time, or a higher"
                  + " --concurrency.");
    }
    List<String> consequences =
        Stream.concat(describeOutages(result), describeRefusals(result)).toList();
    List<Doubt> doubts = new ArrayList<>(Doubt.of(RunCheck.PROGRESS, rank, noSuccess));
    doubts.addAll(Doubt.of(RunCheck.PROGRESS, Doubt.Rank.CONSEQUENCE, consequences));
    return doubts;
  }

  /** Describes the plain reads and writes that rarely succeeded, with or without a fault. */
  private static Stream<String> describeRefusals(RunResult result) {
    return result.operations().counts().entrySet().stream()
        .filter(each ->
            OperationEffect.isUnconditionalWrite(each.getKey())
                || Set.of("read", "get").contains(each.getKey()))
        .filter(each -> !result.servers().reliableOperations().contains(each.getKey()))
        .filter(each -> rarelySucceeded(each.getValue()))
        .map(each ->
            "Only %d of %d %s operations succeeded, and no node ever served them reliably; see their errors in history.jsonl."
                .formatted(each.getValue().ok(), each.getValue().invoked(), each.getKey()));
  }

  /**
   * A write if absent is recorded as a cas from nil, and so would hide that no other cas succeeds.
   */
  public static List<Doubt> conditionalWriteDoubts(List<Operation> history) {
    List<Operation> all = history.stream().filter(it -> it.f().equals("cas")).toList();
    List<Operation> replacing =
        all.stream()
            .filter(it ->
                it.invocation().value() instanceof List<?> pair
                    && !pair.isEmpty()
                    && pair.getFirst() != null)
            .toList();
    if (replacing.size() < SuccessRate.MIN_ATTEMPTS
        || replacing.stream().anyMatch(Operation::isOk)
        || all.stream().noneMatch(Operation::isOk)) {
      return List.of();
    }
    String why =
        "None of the %d compare-and-sets of an existing value succeeded; check 'cas' in the description."
            .formatted(replacing.size());
    return Doubt.of(RunCheck.PROGRESS, Doubt.Rank.INDEPENDENT, List.of(why));
  }

  private static boolean rarelySucceeded(Counts counts) {
    return counts.invoked() >= SuccessRate.MIN_ATTEMPTS
        && counts.ok() > 0
        && counts.ok() < SUCCESS_SHARE_MIN * counts.invoked();
  }

  /**
   * A doubt if writes kept failing under load: a store that recovers only when idle must not pass.
   */
  private static List<Doubt> stuckLoadDoubts(RunResult result) {
    if (!result.recovery().wasStuckUnderLoad()) {
      return List.of();
    }
    String why =
        ("Minos ended the load at %s: writes kept failing although no fault was active. If the"
                + " store needs longer to recover under load, raise 'takeover'.")
            .formatted(formatSeconds(loadEndNanos(result)));
    return Doubt.of(RunCheck.PROGRESS, Doubt.Rank.CONSEQUENCE, List.of(why));
  }

  private static List<Doubt> earlyStopDoubts(RunResult result) {
    if (!result.stopped() || result.recovery().allNodesExited()) {
      return List.of();
    }
    String why =
        "The run was stopped after %s, before it was complete."
            .formatted(formatSeconds(loadEndNanos(result)));
    return Doubt.of(RunCheck.PROGRESS, Doubt.Rank.CAUSE, List.of(why));
  }

  /**
   * Replaces the doubts about progress with the reason why the run was stopped.
   *
   * @param cause the reason, as a sentence
   */
  public static Outcome withStopReason(Outcome outcome, String when, Reason cause) {
    Reason why = Reason.format("The run was stopped at %s. %s", when, cause);
    return outcome
        .withoutDoubts(doubt -> doubt.check() == RunCheck.PROGRESS)
        .withDoubts(List.of(new Doubt(RunCheck.PROGRESS, Doubt.Rank.CAUSE, why)));
  }

  private static Stream<String> noSuccessReasons(RunResult result) {
    SuccessRate rate = new SuccessRate(result.operations().counts(), result.operations().errors());
    // With no acknowledged write, reads prove nothing, so report even a few failed attempts.
    return hasNoAckedWrite(result)
        ? rate.noSuccessReasons(it -> it.invoked() > 0)
        : rate.noSuccessReasons();
  }

  /** Detects a short run whose clients were stuck in reads and never wrote. */
  private static boolean endedBeforeFirstWrite(RunResult result) {
    Counts total = Counts.total(result.operations().counts().values());
    long okUnderLoad = total.ok() - result.recovery().reads().succeeded();
    return hasNoAckedWrite(result)
        && total.ok() < total.invoked()
        && okUnderLoad < READ_ONLY_SUCCESSES_MIN;
  }

  private static long loadEndNanos(RunResult result) {
    return result.phases().getFirst().endNanos(); // the load is the first phase
  }

  private static boolean hasNoAckedWrite(RunResult result) {
    return result.operations().coverage().total().changes() == 0;
  }

  /**
   * Faults during which no write succeeded, despite a healthy majority and no overlapping fault.
   */
  static Stream<FaultRecord> faultsWithOutage(RunResult result) {
    return result.faults().stream()
        .filter(fault ->
            fault.availability().leavesMajority()
                && !fault.availability().failover().hasAckedWrite()
                && fault.availability().operations() > 0)
        .filter(fault -> fault.activeNanos() >= result.servers().failoverNanos())
        // File damage may legitimately stop a server much later, and so break the majority.
        .filter(fault -> !hasFileDamageBefore(fault.requestedNanos(), result))
        .filter(fault ->
            result.faults().stream().noneMatch(it -> !it.equals(fault) && it.overlaps(fault)));
  }

  private static boolean hasFileDamageBefore(long nanos, RunResult result) {
    return result.faults().stream()
        .filter(fault -> fault.fault().type().damagesFile())
        .anyMatch(fault -> fault.proven() && fault.requestedNanos() < nanos);
  }

  /**
   * Describes each outage. Counts only requests sent after the failover time; earlier requests may
   * time out at the old leader.
   */
  private static Stream<String> describeOutages(RunResult result) {
    return faultsWithOutage(result)
        .filter(fault -> fault.availability().failover().lateWrites() >= OUTAGE_WRITES_MIN)
        .map(fault ->
            ("%s left a majority intact, but none of the %d writes succeeded that began more than"
                 + " %s after it, and before its healing began; if the store needs longer to elect"
                 + " a leader, raise 'takeover'.")
                .formatted(
                    FaultTrustCheck.labelWithTime(fault),
                    fault.availability().failover().lateWrites(),
                    formatSeconds(result.servers().failoverNanos())));
  }

  static String formatSeconds(long nanos) {
    return String.format(Locale.ROOT, "%.1f s", nanos / NANOS_PER_SECOND);
  }

  /**
   * Judges the exits of servers that ran with a damaged file. Such a server may notice the damage
   * at any time, and is then right to exit. But it may also crash of a bug.
   */
  private record ExitsAfterDamage(RunResult.Servers servers, List<FaultRecord> faults) {
    private static final Predicate<String> NAMES_DAMAGE =
        Pattern.compile("(?i)corrupt|damage|checksum|crc|digest|(bad|invalid|wrong) magic")
            .asPredicate();

    /** The exits that no damage can have caused. */
    List<ServerExit> otherExits() {
      return servers.exits().stream().filter(exit -> !followsDamage(exit)).toList();
    }

    /** A doubt for each exit after damage, unless the server gave the damage as its reason. */
    List<Doubt> doubts() {
      List<String> sentences =
          servers.exits().stream()
              .filter(this::followsDamage)
              .filter(exit ->
                  !NAMES_DAMAGE.test(
                      ErrorReport.ofCrash(exit.cause(), exit.output(), exit.coreDumpStack())
                          .signature()
                          .reason()))
              .map(exit ->
                  exit.message()
                      + ". A fault had damaged one of its files, but the server does not give that"
                      + " as the reason. A suite retries such a run without the damage.")
              .distinct()
              .toList();
      return Doubt.of(RunCheck.DAMAGE, Doubt.Rank.CAUSE, sentences);
    }

    private boolean followsDamage(ServerExit exit) {
      return servers.nodesWithDamagedData().contains(exit.node())
          && faults.stream()
              .filter(fault ->
                  fault.fault().type().damagesFile() && fault.nodes().contains(exit.node()))
              .anyMatch(
                  fault -> fault.requestedNanos() <= exit.exitTimeNanos().orElse(Long.MAX_VALUE));
    }
  }

  /**
   * Compares the share of successful operations with the minimum.
   *
   * @param requiredShare the share of operations that must succeed
   */
  public static Verdict checkAvailability(Counts operations, double requiredShare) {
    if (operations.ok() >= requiredShare * operations.invoked()) {
      return Verdict.valid(RunCheck.AVAILABILITY.label());
    }
    String reason =
        String.format(
            Locale.ROOT,
            "Only %,d of %,d operations succeeded (%.2f %%), but the test requires %s.",
            operations.ok(),
            operations.invoked(),
            PERCENT * operations.ok() / operations.invoked(),
            requiredShare == 1
                ? "all"
                : String.format(Locale.ROOT, "%.2f %%", PERCENT * requiredShare));
    return Verdict.invalid(RunCheck.AVAILABILITY.label(), reason);
  }
}
