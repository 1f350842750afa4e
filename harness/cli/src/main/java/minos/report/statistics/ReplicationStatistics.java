package minos.report.statistics;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import minos.report.picture.OperationSpan;
import minos.results.RunInfo;
import minos.time.Durations;

/**
 * The cost and the speed of replication: messages per operation, and the time until all nodes have
 * an element.
 *
 * @param okShare the share of the operations that succeeded
 * @param messageCount the number of messages between nodes; empty if unknown
 * @param messagesPerOperation the average number of these messages per operation
 * @param visibilityLatency how long it takes until every read finds an added element
 */
public record ReplicationStatistics(
    double okShare,
    OptionalLong messageCount,
    OptionalDouble messagesPerOperation,
    Optional<Percentiles> visibilityLatency) {
  private static final double PERCENT = 100;

  public static ReplicationStatistics of(
      RunInfo info, OperationStatistics operations, List<OperationSpan> spans) {
    OptionalLong messages = info.messageCount();
    return new ReplicationStatistics(
        operations.opCount() == 0 ? 0 : (double) operations.ok() / operations.opCount(),
        messages,
        messages.isEmpty() || operations.opCount() == 0
            ? OptionalDouble.empty()
            : OptionalDouble.of((double) messages.getAsLong() / operations.opCount()),
        ElementVisibilityLatency.measure(spans));
  }

  /** The lines for reports, each with its label; none if the number of messages is unknown. */
  public Map<String, String> lines() {
    Map<String, String> lines = new LinkedHashMap<>();
    if (messagesPerOperation.isEmpty()) {
      return lines;
    }
    lines.put(
        "network",
        String.format(
            Locale.ROOT,
            "%.2f messages between nodes per operation; %.2f %% of the operations succeeded",
            messagesPerOperation.getAsDouble(),
            PERCENT * okShare));
    visibilityLatency.ifPresent(latency ->
        lines.put(
            "stable",
            "%,d elements; time until every read finds an element: p50 %s, p95 %s, p99 %s, max %s"
                .formatted(
                    latency.count(),
                    Durations.readable(latency.p50Nanos()),
                    Durations.readable(latency.p95Nanos()),
                    Durations.readable(latency.p99Nanos()),
                    Durations.readable(latency.maxNanos()))));
    return lines;
  }
}
