package minos.docker.node;

import minos.cluster.FaultNotInjected;
import minos.docker.NodeControl;
import minos.docker.NodeControl.Clocks;
import minos.host.clock.ClockProbe;
import minos.time.Time;
import minos.time.WallClock;

/** Reads the clocks that a node's own process reports, if the node was built for tests. */
public record SelfReportedClockProbe(NodeControl control, Time time) implements ClockProbe {
  @Override
  public Reading read(long waitMillis) throws FaultNotInjected {
    long beforeMillis = WallClock.now().toEpochMilli();
    Clocks first = control.clocks();
    long midpointMillis = (beforeMillis + WallClock.now().toEpochMilli()) / 2;
    long offsetMillis = first.wallMillis() - midpointMillis;
    if (waitMillis == 0) {
      return new Reading(offsetMillis, /* rate= */ 1, /* waitedMillis= */ 0);
    }
    long startNanos = time.nanos();
    Clocks second = control.clocksAfter(waitMillis);
    double waitedNanos = time.nanos() - startNanos;
    double rate = (second.monotonicNanos() - first.monotonicNanos()) / waitedNanos;
    return new Reading(offsetMillis, rate, waitedNanos / 1e6);
  }
}
