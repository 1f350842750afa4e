package minos.run.trust;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.fault.FaultRecord;
import minos.fault.NamedFaults;
import minos.outcome.Doubt;
import minos.outcome.RunCheck;
import minos.run.RunResult;

/**
 * Decides whether a run's faults tested what was requested. Every fault must be proven and healed.
 * Each selected kind (a name in {@code --faults}) needs one fault that was effective (hit its
 * intended target) and observed (visible to clients). The other faults of the kind need not be,
 * since faults late in a run may go unseen. If Minos chose the kinds, one kind is enough, since the
 * run of a slow store has no time for all.
 */
record FaultTrustCheck(RunResult result) {

  /** Returns a one-sentence doubt for each unmet condition. */
  List<Doubt> doubts() {
    // A fault cannot hit or restart a crashed server, so these doubts may just follow from a crash.
    Doubt.Rank rank =
        result.servers().exits().isEmpty() ? Doubt.Rank.INDEPENDENT : Doubt.Rank.CONSEQUENCE;
    List<String> unproven =
        result.faults().stream().flatMap(FaultTrustCheck::describeUnproven).distinct().toList();
    List<Doubt> doubts = new ArrayList<>(Doubt.of(RunCheck.FAULTS, rank, unproven));
    doubts.addAll(Doubt.of(RunCheck.FAULTS, rank, describeDamagedNodes()));
    doubts.addAll(Doubt.of(RunCheck.FAULTS, Doubt.Rank.CONSEQUENCE, describeUntestedKinds()));
    return doubts;
  }

  /** Describes the nodes with unhealed file damage, whose refusal to restart is not a finding. */
  private List<String> describeDamagedNodes() {
    return FaultRecord.unhealedDamagedNodes(result.faults()).stream()
        .map(node ->
            ("A fault had damaged a file of %s, so its server may refuse to start. A suite retries"
                    + " such a run without the damage.")
                .formatted(node))
        .toList();
  }

  private List<String> describeUntestedKinds() {
    if (!result.faultPlan().isUserSelected() && hasTestedKind()) {
      return List.of();
    }
    // A script can be compared with the run only if it fixes nodes and times; a scenario does not.
    Stream<String> notInjected =
        result
            .faultPlan()
            .script()
            .filter(script -> !script.isScenario())
            .map(script -> new FaultScriptDeviations(script, result).describe().stream())
            .orElseGet(this::describeUninjected);
    return Stream.of(
            notInjected,
            result.faultPlan().unscheduled().stream()
                .map(NamedFaults::name)
                .map(FaultTrustCheck::describeUnscheduled),
            result.faultPlan().kinds().stream().flatMap(kind -> whyUntested(kind).stream()))
        .flatMap(doubts -> doubts)
        .distinct()
        .toList();
  }

  private static String describeUnscheduled(String name) {
    return "Fault "
        + name
        + " was requested, but no known sequence of the selected faults has it: drop it, or use"
        + " another --fault-schedule.";
  }

  /** Whether some selected kind had an effective and observed fault. */
  private boolean hasTestedKind() {
    return result.faultPlan().kinds().stream()
        .anyMatch(kind -> !provenAndHealedFaults(kind).isEmpty() && whyUntested(kind).isEmpty());
  }

  /** Whether some fault kind never had an effect; machine overload cannot explain this. */
  boolean hasIneffectiveKind() {
    return result.faultPlan().kinds().stream()
        .filter(kind -> !provenAndHealedFaults(kind).isEmpty())
        .anyMatch(kind ->
            provenAndHealedFaults(kind).stream()
                .allMatch(fault -> whyIneffective(kind, fault).isPresent()));
  }

  private static Stream<String> describeUnproven(FaultRecord fault) {
    List<String> doubts = new ArrayList<>();
    String errorSuffix =
        fault.errors().isEmpty() ? "." : ": " + String.join("; ", fault.errors()) + ".";
    if (!fault.hitNoNode() && !fault.proven()) {
      doubts.add(labelWithTime(fault) + " may not have taken effect" + errorSuffix);
    }
    if (!fault.hitNoNode() && !fault.healed()) {
      doubts.add(labelWithTime(fault) + " may not have been healed" + errorSuffix);
    }
    return doubts.stream();
  }

  /** Describes each selected kind of fault that was never injected. */
  private Stream<String> describeUninjected() {
    return result.faultPlan().kinds().stream()
        .filter(kind -> faultsOf(kind).stream().allMatch(FaultRecord::hitNoNode))
        .map(kind ->
            "Fault %s was requested but %s: %s."
                .formatted(kind.name(), describeAttempts(faultsOf(kind)), causeOrRemedy()));
  }

  private static String describeAttempts(List<FaultRecord> attempts) {
    return attempts.isEmpty()
        ? "never started"
        : "hit no node (" + String.join("; ", attempts.getLast().injection().evidence()) + ")";
  }

  private String causeOrRemedy() {
    if (result.stopped()) {
      return "the run was stopped";
    }
    return result.recovery().areRequestsFailing()
        ? "the store had stopped serving clients"
        : "use a longer --time";
  }

  /** Why a kind's first fault did not count; empty if any of its faults counted. */
  private Optional<String> whyUntested(NamedFaults kind) {
    List<Optional<String>> reasons =
        provenAndHealedFaults(kind).stream().map(fault -> whyNotCounted(kind, fault)).toList();
    boolean anyCounted = reasons.stream().anyMatch(Optional::isEmpty);
    return reasons.isEmpty() || anyCounted ? Optional.empty() : reasons.getFirst();
  }

  private Optional<String> whyNotCounted(NamedFaults kind, FaultRecord fault) {
    Optional<String> ineffective = whyIneffective(kind, fault);
    if (ineffective.isPresent()) {
      return Optional.of(labelWithTime(fault) + " missed its target: " + ineffective.get() + ".");
    }
    Optional<String> unobserved = fault.exposure().unobservedReason();
    if (unobserved.isPresent() && didFinalReadsSucceed()) {
      return Optional.of(labelWithTime(fault) + " was not observed: " + unobserved.get() + ".");
    }
    return Optional.empty();
  }

  /** Missing the leader matters only if the user targeted it and the store reports leaders. */
  private Optional<String> whyIneffective(NamedFaults kind, FaultRecord fault) {
    boolean hadToHitLeader = kind.targetDependsOnLeader() && result.servers().reportsLeader();
    boolean isExcused = fault.exposure().missedLeader() && !hadToHitLeader;
    return isExcused ? Optional.empty() : fault.exposure().ineffectiveReason();
  }

  /**
   * Whether all final reads succeeded. Failed final reads are reported separately, and explain why
   * no fault was observed.
   */
  private boolean didFinalReadsSucceed() {
    return result.recovery().reads().succeeded() > 0
        && result.recovery().reads().missing().isEmpty();
  }

  private List<FaultRecord> provenAndHealedFaults(NamedFaults kind) {
    return faultsOf(kind).stream().filter(fault -> fault.proven() && fault.healed()).toList();
  }

  private List<FaultRecord> faultsOf(NamedFaults kind) {
    return result.faults().stream().filter(fault -> kind.covers(fault.fault())).toList();
  }

  static String labelWithTime(FaultRecord fault) {
    return "Fault "
        + fault.fault().label()
        + " at "
        + RunTrustCheck.formatSeconds(fault.requestedNanos());
  }
}
