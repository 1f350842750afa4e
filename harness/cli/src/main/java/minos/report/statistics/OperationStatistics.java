package minos.report.statistics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.history.Op;
import minos.report.picture.OperationSpan;

/**
 * The number, rate and latencies of the operations in a run.
 *
 * @param durationNanos the time from the first invocation to the last completion
 * @param overallLatency the latencies of all successful operations
 * @param latencies the latencies of successful operations, by function
 */
public record OperationStatistics(
    long ok,
    long fail,
    long info,
    long durationNanos,
    Percentiles overallLatency,
    Map<String, Percentiles> latencies) {

  public static OperationStatistics of(List<OperationSpan> spans) {
    Map<Op.Type, Long> counts = new TreeMap<>();
    Map<String, List<Long>> okLatencies = new TreeMap<>();
    long firstStartNanos = Long.MAX_VALUE;
    long lastEndNanos = 0;
    for (OperationSpan span : spans) {
      counts.merge(span.outcome(), 1L, Long::sum);
      firstStartNanos = Math.min(firstStartNanos, span.startTime());
      lastEndNanos = Math.max(lastEndNanos, span.lastKnownTime());
      if (span.outcome() == Op.Type.OK) {
        okLatencies
            .computeIfAbsent(span.invocation().f(), f -> new ArrayList<>())
            .add(span.latencyNanos());
      }
    }
    Map<String, Percentiles> latencies = new TreeMap<>();
    okLatencies.forEach((f, nanos) -> latencies.put(f, Percentiles.of(nanos)));
    return new OperationStatistics(
        counts.getOrDefault(Op.Type.OK, 0L),
        counts.getOrDefault(Op.Type.FAIL, 0L),
        counts.getOrDefault(Op.Type.INFO, 0L),
        Math.max(0, lastEndNanos - firstStartNanos),
        Percentiles.of(okLatencies.values().stream().flatMap(List::stream).toList()),
        latencies);
  }

  public long opCount() {
    return ok + fail + info;
  }

  /** Operations per second, whatever their outcome. */
  public double opsPerSecond() {
    return durationNanos == 0 ? 0 : opCount() * 1e9 / durationNanos;
  }
}
