package minos.report.statistics;

import java.util.List;

/** The distribution of some latencies, in nanoseconds; all 0 if there are none. */
public record Percentiles(int count, long p50Nanos, long p95Nanos, long p99Nanos, long maxNanos) {
  static Percentiles of(List<Long> nanos) {
    long[] sorted = nanos.stream().mapToLong(Long::longValue).sorted().toArray();
    return new Percentiles(
        sorted.length,
        quantileOf(sorted, 0.50),
        quantileOf(sorted, 0.95),
        quantileOf(sorted, 0.99),
        quantileOf(sorted, 1));
  }

  /** Returns a quantile of sorted numbers by the nearest-rank method. */
  private static long quantileOf(long[] sorted, double quantile) {
    return sorted.length == 0 ? 0 : sorted[(int) Math.ceil(quantile * sorted.length) - 1];
  }
}
