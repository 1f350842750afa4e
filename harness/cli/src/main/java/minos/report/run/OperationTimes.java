package minos.report.run;

import static minos.report.picture.OperationSpan.formatSeconds;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import minos.check.proof.Reason;
import minos.check.proof.Reference;
import minos.history.Columns;
import minos.history.Events;
import minos.history.Op;
import minos.history.Operation;
import minos.report.picture.OperationSpan;
import minos.report.picture.RecordedTimes;

/**
 * Formats references to operations by time, to match tables and charts: {@code process 6 read 3 at
 * 14.213 s}. Operations that are not in {@code spans} are cited by index.
 *
 * @param spans the operations, with their display times
 */
public record OperationTimes(List<OperationSpan> spans) {
  /**
   * Returns a formatter for the operations that {@code reason} cites, or empty if their printed
   * times are not distinct and nonzero. That happens in histories without times, and with in-memory
   * calls that take microseconds.
   *
   * @param history empty if only the contradiction is available
   * @param contradictionSpans the contradiction's operations, with their display times
   */
  public static Optional<OperationTimes> ifDistinct(
      Reason reason, Optional<Columns> history, List<OperationSpan> contradictionSpans) {
    Map<Long, OperationSpan> spans = new HashMap<>();
    contradictionSpans.forEach(span -> spans.put(span.index(), span));
    if (history.isPresent()) {
      Columns columns = history.get();
      RecordedTimes displayTimes = RecordedTimes.forDisplay(columns);
      reason
          .references()
          .flatMap(reference -> find(columns, reference.index()).stream())
          .map(displayTimes::forDisplay)
          .forEach(span -> spans.putIfAbsent(span.index(), span));
    }
    Set<String> times = new HashSet<>();
    spans.values().forEach(span -> times.add(formatSeconds(span.waitEndNanos())));
    boolean areDistinctAndNonZero =
        times.size() == spans.size() && !times.contains(formatSeconds(0));
    return areDistinctAndNonZero
        ? Optional.of(new OperationTimes(List.copyOf(spans.values())))
        : Optional.empty();
  }

  public String format(Reason reason) {
    return reason.render(
        reference -> formatReference(reference).orElseGet(reference::formatByIndex));
  }

  private Optional<String> formatReference(Reference reference) {
    return switch (reference) {
      case Reference.Moment moment ->
          spans.stream()
              .flatMap(span ->
                  Stream.concat(Stream.of(span.invocation()), Stream.ofNullable(span.completion())))
              .filter(op -> op.index() == moment.index())
              .findFirst()
              .map(op -> formatSeconds(op.time()));
      case Reference.Position position ->
          spans.stream()
              .filter(span -> span.index() == position.index())
              .findFirst()
              .flatMap(span -> timeSuffix(span, position.completed()))
              .map(time ->
                  position.remark().isEmpty() ? time : time + " (" + position.remark() + ")");
    };
  }

  private static Optional<String> timeSuffix(OperationSpan span, OptionalLong endIndex) {
    return endIndex.isEmpty()
        ? Optional.of(", begun at " + formatSeconds(span.startTime()))
        : Optional.ofNullable(span.completion())
            .filter(completion -> completion.index() == endIndex.getAsLong())
            .map(completion -> " at " + formatSeconds(completion.time()));
  }

  /** Finds the operation whose invocation or completion has this index, by binary search. */
  private static Optional<OperationSpan> find(Columns history, long index) {
    int low = 0;
    int high = history.events() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int event = history.event(middle);
      Operation operation = history.operation(Events.operationOf(event));
      boolean isInvocation = Events.isInvocation(event);
      Op op = isInvocation ? operation.invocation() : operation.completion().orElseThrow();
      if (op.index() == index) {
        return Optional.of(OperationSpan.of(operation));
      }
      if (op.index() < index) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return Optional.empty();
  }
}
