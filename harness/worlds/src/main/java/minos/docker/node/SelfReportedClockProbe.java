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
    long offset = first.wallMillis() - (beforeMillis + WallClock.now().toEpochMilli()) / 2;
    if (waitMillis == 0) {
      return new Reading(offset, 1, 0);
    }
    long startNanos = time.nanos();
    Clocks second = control.clocksAfter(waitMillis);
    double waitedNanos = time.nanos() - startNanos;
    return new Reading(
        offset,
        (second.monotonicNanos() - first.monotonicNanos()) / waitedNanos,
        waitedNanos / 1e6);
  }
}
