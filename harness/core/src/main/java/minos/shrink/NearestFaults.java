package minos.shrink;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.fault.DenseUse;
import minos.fault.schedule.FaultScript;

/**
 * Builds smaller schedules from the faults closest in time to a run's failure. Healed faults are
 * included, since the damage from a restart may appear much later.
 */
final class NearestFaults {
  /**
   * A trial that passes takes longest, and the two nearest faults are too few more often than not.
   */
  private static final List<Integer> FAULT_COUNTS = List.of(4, 8, 16, Integer.MAX_VALUE);

  /** Time for clients to write before the first fault, and to notice the last fault. */
  private static final long MARGIN_NANOS = 500_000_000;

  /** Enough for an election in most stores; longer gaps between faults are shortened to this. */
  private static final long GAP_MAX_NANOS = 2_000_000_000;

  private NearestFaults() {}

  /**
   * Returns the schedules, smallest first. Each lists the nearest faults first, so shrinking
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
    RunSchedule load = run.schedule().withGeneratedLoad(loadDuration);
    Stream<Reduction> asRecorded =
        FAULT_COUNTS.stream()
            .map(count -> Math.min(count, nearestFirst.size()))
            .distinct()
            .map(count ->
                new Reduction(
                    count == nearestFirst.size()
                        ? "all faults before the contradiction"
                        : "the %d faults nearest to the contradiction".formatted(count),
                    load.withFaults(shortenGaps(nearestFirst.subList(0, count)))));
    return Stream.concat(LuckyCrash.atItsCall(run, loadDuration).stream(), asRecorded).toList();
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
