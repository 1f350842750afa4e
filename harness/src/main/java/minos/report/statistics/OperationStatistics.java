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
 * @param nanos from the first invocation to the last completion
 * @param all latencies of successful operations
 * @param latencies the same by function
 */
public record OperationStatistics(
    long ok,
    long fail,
    long info,
    long nanos,
    Percentiles all,
    Map<String, Percentiles> latencies) {

  public static OperationStatistics of(List<OperationSpan> spans) {
    Map<Op.Type, Long> counts = new TreeMap<>();
    Map<String, List<Long>> answered = new TreeMap<>();
    long begin = Long.MAX_VALUE;
    long end = 0;
    for (OperationSpan span : spans) {
      counts.merge(span.outcome(), 1L, Long::sum);
      begin = Math.min(begin, span.from());
      end = Math.max(end, span.lastKnownTime());
      if (span.outcome() == Op.Type.OK) {
        answered.computeIfAbsent(span.invoked().f(), f -> new ArrayList<>()).add(span.latency());
      }
    }
    Map<String, Percentiles> latencies = new TreeMap<>();
    answered.forEach((f, nanos) -> latencies.put(f, Percentiles.of(nanos)));
    return new OperationStatistics(
        counts.getOrDefault(Op.Type.OK, 0L),
        counts.getOrDefault(Op.Type.FAIL, 0L),
        counts.getOrDefault(Op.Type.INFO, 0L),
        Math.max(0, end - begin),
        Percentiles.of(answered.values().stream().flatMap(List::stream).toList()),
        latencies);
  }

  public long ops() {
    return ok + fail + info;
  }

  /** Operations per second, whatever their outcome. */
  public double rate() {
    return nanos == 0 ? 0 : ops() * 1e9 / nanos;
  }
}
