package minos.fault.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.Roles;
import minos.fault.BuiltInFaultType;
import minos.fault.FamilyTrait;
import minos.fault.NamedFaults;
import minos.generate.Seed;

/**
 * When the faults of a run begin and end.
 *
 * @param interval mean time between fault starts; empty for the default pace, which is faster in
 *     short runs
 */
public record FaultTiming(SchedulePattern pattern, Optional<Duration> interval) {
  public static final FaultTiming DEFAULT =
      new FaultTiming(SchedulePattern.TURNS, /* interval= */ Optional.empty());

  /** In a shorter run, more faults would each end before the nodes notice them. */
  private static final Duration SECOND_TURNS_RUN_MIN = Duration.ofSeconds(20);

  /** Restarting all containers after the power loss takes as long as this many faults. */
  private static final int RESTART_IN_FAULTS = 3;

  /** Creates the schedule of a run. */
  public FaultSchedule schedule(
      List<NamedFaults> selected, Roles roles, Duration runTime, Seed seed) {
    boolean hasSecondTurns =
        pattern == SchedulePattern.POWER_LOSS_FIRST
            && interval.isEmpty()
            && runTime.compareTo(SECOND_TURNS_RUN_MIN) >= 0;
    List<NamedFaults> kinds = hasSecondTurns ? withSecondTurns(selected) : selected;
    // A round of several faults takes about twice as long as one fault.
    boolean combinesFaults =
        pattern == SchedulePattern.KNOWN_SEQUENCES || pattern == SchedulePattern.STAGGERED;
    int lengthInSingleFaults =
        (combinesFaults ? 2 * kinds.size() : kinds.size())
            + (hasSecondTurns ? RESTART_IN_FAULTS : 0);
    Pace pace =
        interval
            .map(each -> Pace.ofInterval(each, runTime))
            .orElseGet(() -> Pace.fitToRun(runTime, lengthInSingleFaults));
    return pattern.schedule(kinds, roles, pace, interval, seed);
  }

  /** Repeats the faults that need no restart, which takes seconds in a container. */
  private static List<NamedFaults> withSecondTurns(List<NamedFaults> kinds) {
    return Stream.concat(kinds.stream(), kinds.stream().filter(FaultTiming::needsNoRestart))
        .toList();
  }

  private static boolean needsNoRestart(NamedFaults kind) {
    return kind.family().has(FamilyTrait.KEEPS_PROCESSES)
        || kind.faults().stream().allMatch(it -> it.type() == BuiltInFaultType.CLOCK_JUMP);
  }

  /** Whether faults and load adapt to the store's speed. */
  public boolean isDense() {
    return pattern == SchedulePattern.DENSE;
  }
}
