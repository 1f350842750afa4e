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
 * @param from nanoseconds since the run began
 * @param to after it
 */
public record ZoomWindow(long from, long to) {
  private static final int FIRST_SHOWN = 24;
  private static final long AROUND_MIN = 20_000_000;
  private static final long AROUND_MAX = 2_000_000_000;

  /** Time to show before a fault was healed, and after the store had recovered from it. */
  private static final long AROUND_RECOVERY = 500_000_000;

  /** Whether the part shows what was wrong with the run; if nothing was, it is only an example. */
  public static boolean isAtFailure(Timeline timeline) {
    return timeline.contradiction().isPresent() || timeline.failingSince().isPresent();
  }

  /**
   * Selects the time around the contradiction, or that in which the store began to fail; without
   * either, the slowest recovery from a fault; without a fault, the first operations.
   */
  public static ZoomWindow of(Timeline timeline) {
    if (timeline.contradiction().isPresent()) {
      Contradiction found = timeline.contradiction().get();
      return around(found.from(), found.seenNanos(), timeline.end());
    }
    OptionalLong failure = timeline.failingSince();
    if (failure.isPresent()) {
      return around(failure.getAsLong(), failure.getAsLong() + AROUND_MAX, timeline.end());
    }
    return slowestRecovery(timeline).orElseGet(() -> firstOperations(timeline));
  }

  private static Optional<ZoomWindow> slowestRecovery(Timeline timeline) {
    Availability availability = new Availability(timeline.spans(), timeline.faultPeriods());
    ToLongFunction<FaultPeriod> recoveryNanos =
        fault -> availability.impactOf(fault).nanosToFirstOk().orElse(timeline.end() - fault.to());
    return timeline.faultPeriods().stream()
        .max(Comparator.comparingLong(recoveryNanos))
        .map(fault ->
            around(
                fault.to() - AROUND_RECOVERY,
                fault.to() + recoveryNanos.applyAsLong(fault) + AROUND_RECOVERY,
                timeline.end()));
  }

  private static ZoomWindow firstOperations(Timeline timeline) {
    Object key = timeline.spans().isEmpty() ? null : timeline.spans().getFirst().invoked().key();
    List<OperationSpan> first = timeline.spansOf(key).stream().limit(FIRST_SHOWN).toList();
    long last = first.stream().mapToLong(OperationSpan::lastKnownTime).max().orElse(timeline.end());
    return new ZoomWindow(0, Math.clamp(last, 1_000_000, Math.max(1_000_000, timeline.end())));
  }

  private static ZoomWindow around(long from, long to, long end) {
    long margin = Math.clamp((to - from) / 2, AROUND_MIN, AROUND_MAX);
    long begin = Math.max(0, from - margin);
    return new ZoomWindow(begin, Math.max(begin + AROUND_MIN, Math.min(end, to + margin)));
  }

  /**
   * The key of the object to show: that of the contradiction, else the one with the most operations
   * in this part, or nearest to it. A workload may use each key only for a moment.
   *
   * @return null if there is only one object
   */
  public @Nullable Object key(Timeline timeline) {
    if (timeline.contradiction().isPresent()) {
      return timeline.contradiction().get().key();
    }
    long nearest = timeline.spans().stream().mapToLong(this::distance).min().orElse(0);
    Map<Optional<Object>, Integer> counts = new LinkedHashMap<>();
    timeline.spans().stream()
        .filter(span -> distance(span) == nearest)
        .forEach(span -> counts.merge(Optional.ofNullable(span.invoked().key()), 1, Integer::sum));
    return counts.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .flatMap(Map.Entry::getKey)
        .orElse(null);
  }

  /** The time between an operation and this part, in nanoseconds; 0 if they overlap. */
  long distance(OperationSpan span) {
    long waited = span.lastKnownTime();
    return span.from() > to ? span.from() - to : Math.max(0, from - waited);
  }
}
