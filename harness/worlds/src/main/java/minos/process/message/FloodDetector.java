package minos.process.message;

import java.util.function.LongSupplier;

/**
 * Detects a program that sends messages in an endless loop. Even under load, a healthy store goes
 * quiet whenever all its clients are waiting; the caller then calls {@link #endBurst}. Not
 * thread-safe.
 */
final class FloodDetector {
  private static final long MAX_BURST_NANOS = 3_000_000_000L;

  /** A flood must also exceed this size, so that a stalled machine is not mistaken for a flood. */
  private static final long MAX_BURST_BYTES = 4 << 20;

  private final LongSupplier nanoClock;
  private long burstStartNanos;
  private long burstBytes;

  FloodDetector(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Counts received bytes, and returns whether the program sends more than Minos can handle. */
  boolean countAndDetectFlood(int newBytes) {
    if (burstBytes == 0) {
      burstStartNanos = nanoClock.getAsLong();
    }
    burstBytes += newBytes;
    return burstBytes > MAX_BURST_BYTES
        && nanoClock.getAsLong() - burstStartNanos > MAX_BURST_NANOS;
  }

  void endBurst() {
    burstBytes = 0;
  }
}
