package minos.run.trust;

import static java.util.stream.Collectors.joining;
import static minos.run.trust.RunTrustCheck.formatSeconds;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import minos.fault.BuiltInFaultType;
import minos.fault.FamilyTrait;
import minos.fault.Fault.Family;
import minos.fault.FaultRecord;
import minos.fault.schedule.FaultScript;
import minos.run.RunResult;
import minos.time.Durations;

/** Compares the faults of a run with its script, and describes each deviation in one sentence. */
record FaultScriptDeviations(FaultScript script, RunResult result) {

  private static final int LISTED_FAULTS_MAX = 20;

  /**
   * Compares the n-th fault of the run with the n-th fault of the script, since faults begin in
   * that order.
   */
  List<String> describe() {
    List<FaultScript.Entry> scripted = script.entriesByStartTime();
    List<String> reasons = new ArrayList<>();
    boolean hasFixedTimes = !script.hasTriggers();
    for (int index = 0; index < Math.min(scripted.size(), result.faults().size()); index++) {
      reasons.addAll(describe(scripted.get(index), result.faults().get(index), hasFixedTimes));
    }
    result.faults().forEach(fault -> reasons.addAll(describeEarlyEnd(fault, result.faults())));
    if (result.faults().size() < scripted.size()) {
      reasons.add(describeMissing(scripted.subList(result.faults().size(), scripted.size())));
    }
    return reasons;
  }

  private static List<String> describe(
      FaultScript.Entry scripted, FaultRecord fault, boolean hasFixedTimes) {
    if (fault.hitNoNode()) {
      return List.of(
          "Fault %s hit no node: %s."
              .formatted(
                  scripted.labelWithTime(), String.join("; ", fault.injection().evidence())));
    }
    long end = scripted.endNanos().orElse(Long.MAX_VALUE);
    boolean beganAfterPlannedEnd = end > scripted.startNanos() && fault.requestedNanos() >= end;
    return hasFixedTimes && beganAfterPlannedEnd
        ? List.of(
            "Fault %s should have ended at %s but began only at %s: earlier faults took too long."
                .formatted(
                    scripted.labelWithTime(),
                    formatSeconds(end),
                    formatSeconds(fault.requestedNanos())))
        : List.of();
  }

  /**
   * Describes a kill that ended early, because its nodes were restarted to heal another fault.
   *
   * @param kill any fault; the result is empty unless it is a temporary kill
   * @param all all faults of the run
   */
  private static List<String> describeEarlyEnd(FaultRecord kill, List<FaultRecord> all) {
    if (kill.fault().family() != Family.KILL
        || kill.fault().type() == BuiltInFaultType.KILL_FOR_GOOD) {
      return List.of();
    }
    Set<String> downNodes = kill.nodes();
    return all.stream()
        .filter(other -> isHealedDuring(other, kill))
        .filter(other -> other.fault().family().has(FamilyTrait.HEALED_BY_RESTART))
        .filter(other -> !Collections.disjoint(downNodes, other.nodes()))
        .map(other ->
            "Fault %s at %s ended early: at %s its nodes were restarted to heal %s."
                .formatted(
                    kill.fault().label(),
                    formatSeconds(kill.requestedNanos()),
                    formatSeconds(Objects.requireNonNull(other.healedNanos())),
                    other.fault().label()))
        .limit(1)
        .toList();
  }

  private static boolean isHealedDuring(FaultRecord other, FaultRecord fault) {
    Long end = other.healedNanos();
    return end != null
        && end > fault.requestedNanos()
        && end < Objects.requireNonNullElse(fault.healedNanos(), Long.MAX_VALUE);
  }

  private String describeMissing(List<FaultScript.Entry> missing) {
    String firstLabels =
        missing.stream()
            .limit(LISTED_FAULTS_MAX)
            .map(FaultScript.Entry::labelWithTime)
            .collect(joining(", "));
    return "%d of %d faults of %s never began: %s%s; %s."
        .formatted(
            missing.size(),
            script.entries().size(),
            script.source(),
            firstLabels,
            missing.size() > LISTED_FAULTS_MAX
                ? " and %d more".formatted(missing.size() - LISTED_FAULTS_MAX)
                : "",
            whyMissing(missing.getFirst()));
  }

  private String whyMissing(FaultScript.Entry first) {
    if (result.stopped()) {
      return "the run was stopped before them";
    }
    long loadEndNanos = result.phases().getFirst().endNanos();
    return first.startNanos() < loadEndNanos
        ? "earlier faults took too long"
        : "the load ended at %s; use --time %s"
            .formatted(
                formatSeconds(loadEndNanos),
                Durations.label(script.runTimeWithoutGrace(Duration.ofNanos(loadEndNanos))));
  }
}
