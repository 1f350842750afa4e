package minos.shrink;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.fault.BuiltInFaultType;
import minos.fault.DenseUse;
import minos.fault.schedule.FaultScript;

/**
 * Builds smaller schedules from the rounds of faults closest in time to a run's failure. Healed
 * faults are included, since the damage from a restart may appear much later.
 */
final class NearestFaults {
  /** If no single round repeats the failure, the nearest rounds with so many faults follow. */
  private static final List<Integer> FAULT_COUNTS = List.of(6, 16, Integer.MAX_VALUE);

  /** Time for clients to write before the first fault, and to notice the last fault. */
  private static final long MARGIN_NANOS = 500_000_000;

  /** Enough for an election in most stores; longer gaps between faults are shortened to this. */
  private static final long GAP_MAX_NANOS = 2_000_000_000;

  private NearestFaults() {}

  /**
   * Returns the schedules, the likeliest first. Each lists the nearest faults first, so shrinking
   * removes them last.
   */
  static List<Reduction> candidates(FailedRun<?> run, Duration loadDuration) {
    long failedAtNanos = run.failedAtNanos();
    List<FaultScript.Entry> nearestFirst =
        run.schedule().faults().stream()
            .filter(fault -> fault.startNanos() <= failedAtNanos)
            .sorted(
                Comparator.comparingLong(
                    fault -> distanceNanos(fault, run, failedAtNanos) + distancePenalty(fault)))
            .map(fault -> healedNoLaterThan(failedAtNanos + MARGIN_NANOS, fault))
            .toList();
    List<RecordedRound> rounds = RecordedRound.split(nearestFirst, run.history());

    Map<List<FaultScript.Entry>, String> descriptions = new LinkedHashMap<>();
    if (rounds.isEmpty()) {
      descriptions.put(List.of(), "the same load with new operations");
    } else {
      descriptions.put(
          faultsOf(roundsAtOrigin(run, rounds), nearestFirst),
          "the faults at the start of the failure");
      descriptions.putIfAbsent(
          faultsOf(List.of(rounds.getLast()), nearestFirst), "the last faults before the failure");
    }
    // A bug of recovery needs no other fault, and so short a round repeats far more often.
    // A power loss comes first, since it tests more of a fix than a kill.
    nearestFirst.stream()
        .filter(it -> isKill(it) || it.fault().type().losesPowerImmediately())
        .min(Comparator.comparing(NearestFaults::isKill))
        .ifPresent(it -> descriptions.putIfAbsent(List.of(it), "the nearest crash alone"));
    for (int count : FAULT_COUNTS) {
      List<FaultScript.Entry> nearest =
          faultsOf(nearestRounds(rounds, nearestFirst, count), nearestFirst);
      descriptions.putIfAbsent(
          nearest,
          nearest.size() == nearestFirst.size()
              ? "all faults before the failure"
              : "the %d faults nearest to the failure".formatted(nearest.size()));
    }

    RunSchedule load = run.schedule().withGeneratedLoad(loadDuration);
    Stream<Reduction> asRecorded =
        descriptions.entrySet().stream()
            .map(it -> new Reduction(it.getValue(), load.withFaults(shortenGaps(it.getKey()))));
    return Stream.concat(LuckyCrash.atItsCall(run, loadDuration).stream(), asRecorded).toList();
  }

  private static boolean isKill(FaultScript.Entry entry) {
    return entry.fault().type() == BuiltInFaultType.KILL;
  }

  /**
   * The rounds that hit the first operation of the contradiction, or else the next one. A write is
   * mostly lost right there, although the read that misses it may come many rounds later.
   */
  private static List<RecordedRound> roundsAtOrigin(FailedRun<?> run, List<RecordedRound> rounds) {
    long end = run.evidenceTimesNanos().min().orElse(run.failedAtNanos());
    long start =
        run.contradiction().stream()
            .filter(it -> it.completion().orElse(it.invocation()).time() == end)
            .mapToLong(it -> it.invocation().time())
            .min()
            .orElse(end);
    List<RecordedRound> notOver = rounds.stream().filter(it -> it.endNanos() >= start).toList();
    if (notOver.isEmpty()) {
      return List.of(rounds.getLast());
    }
    List<RecordedRound> hits = notOver.stream().filter(it -> it.startNanos() <= end).toList();
    return hits.isEmpty() ? List.of(notOver.getFirst()) : hits;
  }

  /** The rounds of the nearest faults, until they have so many faults together. */
  private static Set<RecordedRound> nearestRounds(
      List<RecordedRound> rounds, List<FaultScript.Entry> nearestFirst, int faultCount) {
    Set<RecordedRound> nearest = new HashSet<>();
    for (FaultScript.Entry fault : nearestFirst) {
      if (nearest.stream().mapToInt(it -> it.faults().size()).sum() < faultCount) {
        rounds.stream().filter(it -> it.faults().contains(fault)).forEach(nearest::add);
      }
    }
    return nearest;
  }

  private static List<FaultScript.Entry> faultsOf(
      Collection<RecordedRound> rounds, List<FaultScript.Entry> nearestFirst) {
    return nearestFirst.stream()
        .filter(fault -> rounds.stream().anyMatch(it -> it.faults().contains(fault)))
        .toList();
  }

  /** Heals the faults that are still active soon after the given time. */
  static List<FaultScript.Entry> healedAfter(long nanos, List<FaultScript.Entry> faults) {
    return faults.stream().map(fault -> healedNoLaterThan(nanos + MARGIN_NANOS, fault)).toList();
  }

  private static FaultScript.Entry healedNoLaterThan(long limitNanos, FaultScript.Entry fault) {
    long healNanos = Math.min(limitNanos, fault.endNanos().orElse(Long.MAX_VALUE));
    return fault.withTimes(fault.startNanos(), OptionalLong.of(healNanos));
  }

  /**
   * Makes slow packets and clock skew count as farther away: they are active half the time, but
   * cause fewer failures.
   */
  private static long distancePenalty(FaultScript.Entry fault) {
    return fault.fault().type().denseUse() == DenseUse.BACKGROUND ? MARGIN_NANOS : 0;
  }

  /**
   * The time between a fault and the nearest of these moments: the failure, and the ends of the
   * operations that prove it (the contradiction). It is 0 if the fault was active at one of them.
   */
  private static long distanceNanos(FaultScript.Entry fault, FailedRun<?> run, long failedAtNanos) {
    long faultEnd = fault.endNanos().orElse(Long.MAX_VALUE);
    return LongStream.concat(LongStream.of(failedAtNanos), run.evidenceTimesNanos())
        .map(moment -> Math.max(0, Math.max(fault.startNanos() - moment, moment - faultEnd)))
        .min()
        .orElseThrow();
  }

  /**
   * Removes most of the time before the first fault, and shortens the gaps in which no fault is
   * active.
   */
  static List<FaultScript.Entry> shortenGaps(List<FaultScript.Entry> faults) {
    List<FaultScript.Entry> moved = new ArrayList<>(faults);
    long removedNanos = 0;
    long gapStart = 0;
    for (FaultScript.Entry fault :
        faults.stream().sorted(Comparator.comparingLong(FaultScript.Entry::startNanos)).toList()) {
      long gapNanos = fault.startNanos() - gapStart;
      boolean isFirstFault = gapStart == 0;
      long allowedGapNanos = isFirstFault ? MARGIN_NANOS : GAP_MAX_NANOS;
      removedNanos += Math.max(0, gapNanos - allowedGapNanos);
      gapStart = Math.max(gapStart, fault.endNanos().orElseThrow());
      long shiftNanos = removedNanos;
      moved.set(faults.indexOf(fault), fault.mapTimes(time -> time - shiftNanos));
    }
    return moved;
  }
}
