package minos.fault.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.cluster.Roles;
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

  /** Creates the schedule of a run. */
  public FaultSchedule schedule(List<NamedFaults> kinds, Roles roles, Duration runTime, Seed seed) {
    // A round of several faults takes about twice as long as one fault.
    boolean combinesFaults =
        pattern == SchedulePattern.KNOWN_SEQUENCES || pattern == SchedulePattern.STAGGERED;
    int lengthInSingleFaults = combinesFaults ? 2 * kinds.size() : kinds.size();
    Pace pace =
        interval
            .map(each -> Pace.ofInterval(each, runTime))
            .orElseGet(() -> Pace.fitToRun(runTime, lengthInSingleFaults));
    return pattern.schedule(kinds, roles, pace, interval, seed);
  }

  /** Whether faults and load adapt to the store's speed. */
  public boolean isDense() {
    return pattern == SchedulePattern.DENSE;
  }
}
