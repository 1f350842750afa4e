package minos.fault;

import java.math.BigDecimal;
import minos.cluster.CallPoint;
import minos.cluster.ClockSetting;
import minos.generate.Seed;

/** Picks random parameters for node faults. */
final class NodeChanges {
  /** Differs enough from a fast clock to break leases that lack a safety margin. */
  static final NodeChange SLOW_CLOCK = new NodeChange.Clock(new ClockSetting.Rate(0.6));

  static final NodeChange FAST_CLOCK = new NodeChange.Clock(new ClockSetting.Rate(1.6));

  private NodeChanges() {}

  static NodeChange clockJump(Seed seed) {
    return new NodeChange.Clock(new ClockSetting.Jump(jumpMillis(seed)));
  }

  static NodeChange clockStrobe(Seed seed) {
    return new NodeChange.Clock(
        new ClockSetting.Strobe(jumpMillis(seed), seed.child("period").between(50, 500)));
  }

  /** A forward or backward jump, log-uniform from 250 ms to 256 s. */
  private static long jumpMillis(Seed seed) {
    return (250L << seed.child("size").below(11)) * (seed.child("direction").flip() ? 1 : -1);
  }

  static NodeChange cpuLimit(Seed seed) {
    return new NodeChange.CpuLimit(BigDecimal.valueOf(5 + seed.below(16), 2));
  }

  static NodeChange memoryLimit(Seed seed) {
    return new NodeChange.MemoryLimit(seed.between(4, 32) * (1 << 20));
  }

  /** Draws a packet delay; the minimum is about the shortest election timeout of real stores. */
  static long longDelayMillis(Seed seed) {
    return seed.between(300, 1_500);
  }

  /** Half of the crashes block the thread first, for a log-uniform time. */
  static NodeChange atCall(CallPoint.Action action, Seed seed) {
    boolean isStall = action == CallPoint.Action.GO_ON;
    boolean holdsThread = isStall || (action.kills() && seed.child("holds").flip());
    long millis =
        holdsThread ? Math.round(Math.pow(isStall ? 3_000 : 200, seed.child("hold").uniform())) : 0;
    return new NodeChange.AtCall(
        new CallPoint(
            CallPoint.ANY_KIND_PREFIX + seed.state(),
            action.kills() && seed.child("after").flip(),
            millis,
            action,
            action.kills() && seed.child("start").below(5) == 0
                ? CallPoint.Timing.AFTER_RESTART
                : CallPoint.Timing.NOW));
  }
}
