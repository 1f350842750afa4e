package minos.fault;

import java.math.BigDecimal;
import minos.cluster.CallPoint;
import minos.cluster.ClockSetting;
import minos.generate.Seed;

/** Draws how hard faults hit a node. */
final class NodeChanges {
  /** A slow clock: different enough from a fast one to break leases without a safety margin. */
  static final NodeChange SLOW_CLOCK = new NodeChange.Clock(new ClockSetting.Rate(0.6));

  static final NodeChange FAST_CLOCK = new NodeChange.Clock(new ClockSetting.Rate(1.6));

  private NodeChanges() {}

  static NodeChange jump(Seed seed) {
    return new NodeChange.Clock(new ClockSetting.Jump(jumpMillis(seed)));
  }

  static NodeChange strobe(Seed seed) {
    return new NodeChange.Clock(
        new ClockSetting.Strobe(jumpMillis(seed), seed.child("period").between(50, 500)));
  }

  /** Forward or back, from a quarter of a second to four minutes, evenly on a logarithmic scale. */
  private static long jumpMillis(Seed seed) {
    return (250L << seed.child("size").below(11)) * (seed.child("direction").flip() ? 1 : -1);
  }

  static NodeChange cpu(Seed seed) {
    return new NodeChange.CpuLimit(BigDecimal.valueOf(5 + seed.below(16), 2));
  }

  static NodeChange memory(Seed seed) {
    return new NodeChange.MemoryLimit(seed.between(4, 32) * (1 << 20));
  }

  /** Draws a packet delay; the minimum is about the shortest election timeout of real stores. */
  static long lateMillis(Seed seed) {
    return seed.between(300, 1_500);
  }

  /** Half of the crashes have no hold; the duration of a hold is log-uniform. */
  static NodeChange atCall(CallPoint.Then then, Seed seed) {
    boolean isStall = then == CallPoint.Then.GO_ON;
    boolean holds = isStall || (then.kills() && seed.child("holds").flip());
    long millis =
        holds ? Math.round(Math.pow(isStall ? 3_000 : 200, seed.child("hold").uniform())) : 0;
    return new NodeChange.AtCall(
        new CallPoint(
            CallPoint.ANY + seed.state(),
            then.kills() && seed.child("after").flip(),
            millis,
            then,
            then.kills() && seed.child("start").below(5) == 0
                ? CallPoint.When.AFTER_RESTART
                : CallPoint.When.NOW));
  }
}
