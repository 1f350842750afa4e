package minos.wire;

import java.util.concurrent.atomic.LongAdder;

/** Counts the bytes of frames sent and received, over all connections of a server. */
public record TrafficCounters(LongAdder sent, LongAdder received) {
  public TrafficCounters() {
    this(new LongAdder(), new LongAdder());
  }
}
