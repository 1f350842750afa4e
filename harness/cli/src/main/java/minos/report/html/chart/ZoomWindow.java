package minos.report.html.chart;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import minos.report.FaultPeriod;
import minos.report.picture.Contradiction;
import minos.report.picture.OperationSpan;
import minos.report.run.Timeline;
import minos.report.statistics.Availability;
import org.jspecify.annotations.Nullable;

/**
 * The part of the run that {@link ZoomChart} shows first.
 *
 * @param fromNanos the start, in nanoseconds since the run began
 * @param toNanos the end, on the same clock
 */
public record ZoomWindow(long fromNanos, long toNanos) {
  private static final int FALLBACK_OP_COUNT = 24;
  private static final long WIDTH_MIN_NANOS = 1_000_000;
  private static final long MARGIN_MIN_NANOS = 20_000_000;
  private static final long MARGIN_MAX_NANOS = 2_000_000_000;

  /** How much to show of the time after the store began to fail. */
  private static final long AFTER_FAILURE_NANOS = 2_000_000_000;

  /** Padding on both sides of a recovery period. */
  private static final long RECOVERY_MARGIN_NANOS = 500_000_000;

  /** Whether the window shows a failure; otherwise it is only a sample of the run. */
  public static boolean isAtFailure(Timeline timeline) {
    return timeline.contradiction().isPresent() || timeline.failingSinceNanos().isPresent();
  }

  /**
   * Selects the first of these that exists: the contradicting operations of a violation, the time
   * when the store began to fail, the slowest recovery from a fault, the first operations.
   */
  public static ZoomWindow of(Timeline timeline) {
    if (timeline.contradiction().isPresent()) {
      Contradiction contradiction = timeline.contradiction().get();
      return around(contradiction.startNanos(), contradiction.endNanos(), timeline.endNanos());
    }
    OptionalLong failureNanos = timeline.failingSinceNanos();
    if (failureNanos.isPresent()) {
      return around(
          failureNanos.getAsLong(),
          failureNanos.getAsLong() + AFTER_FAILURE_NANOS,
          timeline.endNanos());
    }
    return slowestRecovery(timeline).orElseGet(() -> firstOperations(timeline));
  }

  private static Optional<ZoomWindow> slowestRecovery(Timeline timeline) {
    Availability availability = new Availability(timeline.spans(), timeline.faultPeriods());
    long endNanos = timeline.endNanos();
    ToLongFunction<FaultPeriod> recoveryNanos =
        fault -> availability.impactOf(fault).nanosToFirstOk().orElse(endNanos - fault.to());
    return timeline.faultPeriods().stream()
        .max(Comparator.comparingLong(recoveryNanos))
        .map(fault ->
            around(
                fault.to() - RECOVERY_MARGIN_NANOS,
                fault.to() + recoveryNanos.applyAsLong(fault) + RECOVERY_MARGIN_NANOS,
                timeline.endNanos()));
  }

  private static ZoomWindow firstOperations(Timeline timeline) {
    Object key = timeline.spans().isEmpty() ? null : timeline.spans().getFirst().invocation().key();
    List<OperationSpan> firstSpans =
        timeline.spansOf(key).stream().limit(FALLBACK_OP_COUNT).toList();
    long lastNanos =
        firstSpans.stream()
            .mapToLong(OperationSpan::lastKnownTime)
            .max()
            .orElse(timeline.endNanos());
    long latestEnd = Math.max(WIDTH_MIN_NANOS, timeline.endNanos());
    return new ZoomWindow(0, Math.clamp(lastNanos, WIDTH_MIN_NANOS, latestEnd));
  }

  private static ZoomWindow around(long from, long to, long runEnd) {
    long margin = Math.clamp((to - from) / 2, MARGIN_MIN_NANOS, MARGIN_MAX_NANOS);
    long start = Math.max(0, from - margin);
    long paddedEnd = Math.min(runEnd, to + margin);
    long earliestEnd = start + MARGIN_MIN_NANOS;
    return new ZoomWindow(start, Math.max(earliestEnd, paddedEnd));
  }

  /**
   * Returns the key to show, preferring the contradiction's. Otherwise picks the busiest key in or
   * near this window, since keys may be short-lived.
   *
   * @return null if there is only one object
   */
  public @Nullable Object keyToShow(Timeline timeline) {
    if (timeline.contradiction().isPresent()) {
      return timeline.contradiction().get().key();
    }
    long minDistance = timeline.spans().stream().mapToLong(this::distanceNanos).min().orElse(0);
    Map<Optional<Object>, Integer> counts = new LinkedHashMap<>();
    timeline.spans().stream()
        .filter(span -> distanceNanos(span) == minDistance)
        .forEach(
            span -> counts.merge(Optional.ofNullable(span.invocation().key()), 1, Integer::sum));
    return counts.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .flatMap(Map.Entry::getKey)
        .orElse(null);
  }

  /** The time between an operation and this window, in nanoseconds; 0 if they overlap. */
  long distanceNanos(OperationSpan span) {
    long spanEnd = span.lastKnownTime();
    return span.startTime() > toNanos
        ? span.startTime() - toNanos
        : Math.max(0, fromNanos - spanEnd);
  }
}
