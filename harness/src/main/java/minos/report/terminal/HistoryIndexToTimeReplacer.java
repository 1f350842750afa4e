package minos.report.terminal;

import static minos.report.picture.OperationSpan.seconds;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.history.Columns;
import minos.history.Op;
import minos.history.Operation;
import minos.report.picture.OperationSpan;
import minos.report.picture.RecordedTimes;
import minos.report.run.IndexToTimeReplacer;

/**
 * Identifies operations by their times instead of their indices in what checkers say about a
 * history. If times do not distinguish them, their indices stay: a history from a file may have no
 * times, and that of an object in memory takes microseconds.
 *
 * @param columns the history; empty if only the contradiction is at hand
 * @param core operations of the contradiction, with the times that the report shows
 */
record HistoryIndexToTimeReplacer(Optional<Columns> columns, List<OperationSpan> core) {

  String timed(String sentence) {
    List<OperationSpan> spans = new ArrayList<>(core);
    columns.ifPresent(history ->
        IndexToTimeReplacer.indices(sentence)
            .forEach(index ->
                find(history, index)
                    .map(RecordedTimes.of(history)::of)
                    .filter(span -> spans.stream().noneMatch(one -> one.index() == span.index()))
                    .ifPresent(spans::add)));
    Set<String> times = new HashSet<>(Set.of(seconds(0)));
    boolean distinct = spans.stream().allMatch(span -> times.add(seconds(span.waitedUntil())));
    return distinct ? IndexToTimeReplacer.of(sentence, spans) : sentence;
  }

  /** The operation that has an event with this index. */
  private static Optional<OperationSpan> find(Columns history, long index) {
    int low = 0;
    int high = history.events() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int event = history.event(middle);
      Operation operation = history.operation(event >> 1);
      Op op = (event & 1) == 0 ? operation.invocation() : operation.completion().orElseThrow();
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
