package minos.fault;

import java.math.BigDecimal;
import minos.cluster.CallPoint;
import minos.cluster.ClockSetting;
import minos.generate.Seed;

/** Picks random parameters for node faults. */
final class NodeChanges {
  /** The slow and the fast rate differ enough to break leases that lack a safety margin. */
  static final NodeChange SLOW_CLOCK = new NodeChange.Clock(new ClockSetting.Rate(0.6));

  static final NodeChange FAST_CLOCK = new NodeChange.Clock(new ClockSetting.Rate(1.6));

  private NodeChanges() {}

  static NodeChange clockJump(Seed seed) {
    return new NodeChange.Clock(new ClockSetting.Jump(jumpMillis(seed)));
  }

  static NodeChange clockStrobe(Seed seed) {
    return new NodeChange.Clock(
        new ClockSetting.Strobe(
            jumpMillis(seed), /* periodMillis= */ seed.child("period").between(50, 500)));
  }

  /** A forward or backward jump, log-uniform from 250 ms to 256 s. */
  private static long jumpMillis(Seed seed) {
    int doublings = seed.child("size").below(11);
    long millis = 250L << doublings;
    return seed.child("direction").flip() ? millis : -millis;
  }

  static NodeChange cpuLimit(Seed seed) {
    long percent = 5L + seed.below(16); // 5 to 20
    return new NodeChange.CpuLimit(BigDecimal.valueOf(percent, /* scale= */ 2));
  }

  static NodeChange memoryLimit(Seed seed) {
    long mebibytes = seed.between(4, 32);
    return new NodeChange.MemoryLimit(mebibytes * (1 << 20));
  }

  /** Draws a packet delay; the minimum is about the shortest election timeout of real stores. */
  static long longDelayMillis(Seed seed) {
    return seed.between(300, 1_500);
  }

  /**
   * Draws a fault at a system call. A stall blocks the calling thread for a log-uniform time, and
   * so do half of the crashes before they kill. One crash in five first restarts the node, to hit a
   * call during recovery.
   */
  static NodeChange atSystemCall(CallPoint.Action action, Seed seed) {
    boolean isStall = action == CallPoint.Action.GO_ON;
    boolean holdsThread = isStall || (action.kills() && seed.child("holds").flip());
    int holdMillisMax = isStall ? 3_000 : 200;
    long holdMillis =
        holdsThread ? Math.round(Math.pow(holdMillisMax, seed.child("hold").uniform())) : 0;
    // The suffix seeds the random choice of a call.
    String callKind = CallPoint.ANY_KIND_PREFIX + seed.state();
    boolean isAfterCall = action.kills() && seed.child("after").flip();
    boolean restartsFirst = action.kills() && seed.child("start").below(5) == 0;
    CallPoint.Timing timing = restartsFirst ? CallPoint.Timing.AFTER_RESTART : CallPoint.Timing.NOW;
    return new NodeChange.AtCall(new CallPoint(callKind, isAfterCall, holdMillis, action, timing));
  }
}
