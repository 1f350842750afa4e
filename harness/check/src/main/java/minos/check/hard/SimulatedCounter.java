package minos.check.hard;

import java.util.SplittableRandom;

/** Simulates a counter with equal numbers of reads and additions of 1. */
final class SimulatedCounter extends SimulatedObject {
  private long count;
  private long acknowledged;

  SimulatedCounter(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  void begin(OpenOperation attempt) {
    attempt.knownAtInvocation = acknowledged;
    boolean reads = random.nextBoolean();
    attempt.f = reads ? "read" : "add";
    attempt.argument = reads ? null : 1L;
  }

  @Override
  void apply(OpenOperation attempt) {
    if (attempt.argument != null) {
      count++;
      attempt.result = attempt.argument;
    } else {
      attempt.result = count;
    }
  }

  @Override
  void end(OpenOperation attempt, long event) {
    if (attempt.argument != null) {
      acknowledged++;
    }
  }

  /** Reduces the result of a read by one addition that ended before the read began. */
  @Override
  boolean falsify(OpenOperation attempt) {
    if (attempt.argument != null || attempt.knownAtInvocation == 0) {
      return false;
    }
    attempt.result = attempt.knownAtInvocation - 1;
    return true;
  }
}
