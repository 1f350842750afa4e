package minos.fault.schedule;

import java.util.List;
import minos.fault.NamedFaults;
import minos.generate.Seed;

/** Gives tests of other packages the schedule {@code turns} at any pace. */
public final class TurnsForTests {
  private TurnsForTests() {}

  public static FaultSchedule schedule(List<NamedFaults> kinds, Pace pace, Seed seed) {
    return TurnRounds.schedule(kinds, pace, seed);
  }
}
