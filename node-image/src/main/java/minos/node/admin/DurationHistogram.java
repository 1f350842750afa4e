package minos.node.admin;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/** A histogram of durations, with buckets from 50 microseconds to 10 seconds. */
public final class DurationHistogram {
  /** Upper bounds; one more bucket holds everything above. */
  private static final long[] BOUNDS_MICROS = {
    50,
    100,
    250,
    500,
    1_000,
    2_500,
    5_000,
    10_000,
    25_000,
    50_000,
    100_000,
    250_000,
    500_000,
    1_000_000,
    2_500_000,
    10_000_000
  };

  private final AtomicLongArray counts = new AtomicLongArray(BOUNDS_MICROS.length + 1);
  private final LongAdder sumNanos = new LongAdder();

  public void record(long nanos) {
    long micros = TimeUnit.NANOSECONDS.toMicros(nanos + 999); // rounds up
    int index = Arrays.binarySearch(BOUNDS_MICROS, micros);
    int bucket = index >= 0 ? index : -index - 1; // no exact match: the next higher bound
    counts.incrementAndGet(bucket);
    sumNanos.add(nanos);
  }

  /** Writes the histogram in seconds, with cumulative buckets as Prometheus requires. */
  void addTo(PrometheusText out, String name, String help) {
    out.addHeader(name, "histogram", help);
    long cumulativeCount = 0;
    for (int i = 0; i < BOUNDS_MICROS.length; i++) {
      cumulativeCount += counts.get(i);
      out.addSample(name + "_bucket{le=\"" + BOUNDS_MICROS[i] / 1e6 + "\"}", cumulativeCount);
    }
    cumulativeCount += counts.get(BOUNDS_MICROS.length);
    out.addSample(name + "_bucket{le=\"+Inf\"}", cumulativeCount);
    out.addSample(name + "_sum", sumNanos.sum() / 1e9);
    out.addSample(name + "_count", cumulativeCount);
  }
}
