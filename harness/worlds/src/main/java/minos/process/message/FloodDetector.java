package minos.process.message;

import java.util.function.LongSupplier;

/**
 * Detects a program that sends messages without end. A store under load pauses whenever all its
 * clients wait; an endless loop never does. Used by a single thread.
 */
final class FloodDetector {
  private static final long NANOS_MAX = 3_000_000_000L;

  /**
   * A program must send more bytes than this to count as flooding, so that a pause of the whole
   * machine is not mistaken for a flood.
   */
  private static final long BYTES_MAX = 4 << 20;

  private final LongSupplier nanos;
  private long since;
  private long bytes;

  FloodDetector(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Counts received bytes, and returns whether the program sends more than Minos can handle. */
  boolean isFlooding(int more) {
    if (bytes == 0) {
      since = nanos.getAsLong();
    }
    bytes += more;
    return bytes > BYTES_MAX && nanos.getAsLong() - since > NANOS_MAX;
  }

  void reset() {
    bytes = 0;
  }
}
