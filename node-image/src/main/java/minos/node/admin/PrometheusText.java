package minos.node.admin;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/** Formats metrics as text for Prometheus (version 0.0.4). */
public final class PrometheusText {
  private static final String PREFIX = "minos_node_";

  private final StringBuilder text = new StringBuilder();

  public PrometheusText gauge(String name, String help, long value) {
    return unlabelled(name, "gauge", help, value);
  }

  /** Adds a value that only increases; its name ends in {@code _total}. */
  public PrometheusText counter(String name, String help, long value) {
    return unlabelled(name, "counter", help, value);
  }

  /** Adds several values of one metric, keyed by their formatted {@linkplain #label labels}. */
  public PrometheusText labelled(
      String name, String type, String help, Map<String, Long> byLabels) {
    addHeader(name, type, help);
    byLabels.forEach((labels, value) -> addSample(name + "{" + labels + "}", value));
    return this;
  }

  public PrometheusText histogram(String name, String help, DurationHistogram histogram) {
    histogram.addTo(this, name, help);
    return this;
  }

  /** Formats a label. */
  public static String label(String name, String value) {
    String escaped = value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    return name + "=\"" + escaped + "\"";
  }

  private PrometheusText unlabelled(String name, String type, String help, long value) {
    addHeader(name, type, help);
    addSample(name, value);
    return this;
  }

  void addHeader(String name, String type, String help) {
    text.append("# HELP ").append(PREFIX).append(name).append(' ').append(help).append('\n');
    text.append("# TYPE ").append(PREFIX).append(name).append(' ').append(type).append('\n');
  }

  void addSample(String nameAndLabels, Number value) {
    text.append(PREFIX).append(nameAndLabels).append(' ').append(value).append('\n');
  }

  @Override
  public String toString() {
    return text.toString();
  }

  /** A histogram of durations, with buckets from 50 microseconds to 10 seconds. */
  public static final class DurationHistogram {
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
}
