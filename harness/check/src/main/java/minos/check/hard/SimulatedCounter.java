package minos.check.hard;

import java.util.SplittableRandom;

/** Simulates a counter with equal numbers of reads and additions of 1. */
final class SimulatedCounter extends SimulatedObject {
  private long count;
  private long acknowledgedAdds;

  SimulatedCounter(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  public void begin(OpenOperation op) {
    op.savedAtInvocation = acknowledgedAdds;
    boolean isRead = random.nextBoolean();
    op.f = isRead ? "read" : "add";
    op.argument = isRead ? null : 1L;
  }

  @Override
  public void apply(OpenOperation op) {
    if (op.f.equals("add")) {
      count++;
      op.result = op.argument;
    } else {
      op.result = count;
    }
  }

  @Override
  public void end(OpenOperation op, long event) {
    if (op.f.equals("add")) {
      acknowledgedAdds++;
    }
  }

  /** Makes a read miss one addition that completed before the read began. */
  @Override
  public boolean falsify(OpenOperation op) {
    long addsBefore = op.savedAtInvocation;
    if (op.f.equals("add") || addsBefore == 0) {
      return false;
    }
    op.result = addsBefore - 1;
    return true;
  }
}
