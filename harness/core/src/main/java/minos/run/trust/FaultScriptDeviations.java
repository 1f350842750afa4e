package minos.run.trust;

import static java.util.stream.Collectors.joining;
import static minos.run.trust.RunTrustCheck.seconds;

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
final class FaultScriptDeviations {

  private static final int NAMED_MAX = 20;

  private FaultScriptDeviations() {}

  /**
   * Compares the n-th fault of the run with the n-th fault of the script, since faults begin in
   * that order.
   */
  static List<String> of(FaultScript script, RunResult result) {
    List<FaultScript.Entry> asked = script.inOrder();
    List<String> reasons = new ArrayList<>();
    for (int number = 0; number < Math.min(asked.size(), result.faults().size()); number++) {
      reasons.addAll(of(asked.get(number), result.faults().get(number), !script.hasTriggers()));
    }
    result.faults().forEach(fault -> reasons.addAll(cutShort(fault, result.faults())));
    if (result.faults().size() < asked.size()) {
      reasons.add(neverBegun(asked.subList(result.faults().size(), asked.size()), script, result));
    }
    return reasons;
  }

  private static List<String> of(
      FaultScript.Entry asked, FaultRecord fault, boolean hasFixedTimes) {
    if (fault.hitNobody()) {
      return List.of(
          "Fault %s hit no node: %s."
              .formatted(asked.labelWithTime(), String.join("; ", fault.injection().evidence())));
    }
    long end = asked.end().orElse(Long.MAX_VALUE);
    return hasFixedTimes && end > asked.begin() && fault.askedNanos() >= end
        ? List.of(
            "Fault %s should have ended at %s but began only at %s: earlier faults took too long."
                .formatted(asked.labelWithTime(), seconds(end), seconds(fault.askedNanos())))
        : List.of();
  }

  /**
   * Describes a kill that ended early, because its nodes were restarted to heal another fault.
   *
   * @param all faults of the run
   */
  private static List<String> cutShort(FaultRecord killed, List<FaultRecord> all) {
    Set<String> down =
        killed.fault().family() == Family.KILL
                && killed.fault().type() != BuiltInFaultType.KILL_FOR_GOOD
            ? killed.nodes()
            : Set.of();
    return all.stream()
        .filter(other -> !down.isEmpty() && endsWithin(other, killed))
        .filter(other -> other.fault().family().has(FamilyTrait.HEALED_BY_RESTART))
        .filter(other -> !Collections.disjoint(down, other.nodes()))
        .map(other ->
            "Fault %s at %s ended early: at %s its nodes were restarted to heal %s."
                .formatted(
                    killed.fault().label(),
                    seconds(killed.askedNanos()),
                    seconds(Objects.requireNonNull(other.healedNanos())),
                    other.fault().label()))
        .limit(1)
        .toList();
  }

  private static boolean endsWithin(FaultRecord other, FaultRecord fault) {
    Long end = other.healedNanos();
    return end != null
        && end > fault.askedNanos()
        && end < Objects.requireNonNullElse(fault.healedNanos(), Long.MAX_VALUE);
  }

  private static String neverBegun(
      List<FaultScript.Entry> missing, FaultScript script, RunResult result) {
    String some =
        missing.stream()
            .limit(NAMED_MAX)
            .map(FaultScript.Entry::labelWithTime)
            .collect(joining(", "));
    return "%d of %d faults of %s never began: %s%s; %s."
        .formatted(
            missing.size(),
            script.entries().size(),
            script.source(),
            some,
            missing.size() > NAMED_MAX ? " and %d more".formatted(missing.size() - NAMED_MAX) : "",
            why(missing.getFirst(), script, result));
  }

  private static String why(FaultScript.Entry first, FaultScript script, RunResult result) {
    if (result.stopped()) {
      return "the run was stopped before them";
    }
    long ended = result.phases().getFirst().endNanos();
    return first.begin() < ended
        ? "earlier faults took too long"
        : "the load ended at %s; use --time %s"
            .formatted(
                seconds(ended), Durations.label(script.timeAsWritten(Duration.ofNanos(ended))));
  }
}
