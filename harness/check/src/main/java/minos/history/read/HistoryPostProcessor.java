package minos.history.read;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.IndependentTuples;
import minos.history.Values;
import minos.history.format.FieldNames;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;

/**
 * Runs the steps that need the whole history, after its last event is read; the same for every
 * format.
 */
public final class HistoryPostProcessor {
  /**
   * For these operations, a result of false means a refusal only if another call of the same
   * operation returned true; otherwise it may be just a default.
   */
  private static final Set<String> REFUSABLE = Set.of("acquire", "release", "enqueue", "push");

  private HistoryPostProcessor() {}

  /**
   * Completes a history of any recorder.
   *
   * @param notes receives what was converted, in words
   */
  static Columns of(
      HistoryAssembler columns,
      InvalidInputHandler problems,
      FieldNames names,
      List<String> notes) {
    Columns recorded = asRecorded(columns, problems);
    MisplacedValues.repair(columns.builder()).ifPresent(problems::warn);
    if (!columns.hasKeys() && IndependentTuples.split(columns.builder())) {
      notes.add("values [key value] were split: one object for each key");
    }
    if (!names.isForCustomModel()) {
      markRefusedAsFailed(columns.builder(), problems::warn);
    }
    return recorded;
  }

  /**
   * Marks refused operations that were recorded as ok with the result false as failed. Some
   * recorders write {@code ok} for each operation that was answered, and the answer as its value.
   */
  public static void markRefusedAsFailed(ColumnsBuilder columns, Consumer<String> warnings) {
    Columns view = columns.columns();
    int falseId = view.values().find(false);
    Map<String, Integer> counts = new TreeMap<>();
    int trueId = view.values().find(true);
    Set<String> namesReturningTrue =
        IntStream.range(0, falseId == Values.NONE ? 0 : view.size())
            .filter(operation -> view.isOk(operation) && view.result(operation) == trueId)
            .mapToObj(operation -> view.fAt(view.f(operation)))
            .filter(REFUSABLE::contains)
            .collect(Collectors.toSet());
    for (int operation = 0; falseId != Values.NONE && operation < view.size(); operation++) {
      String f = view.fAt(view.f(operation));
      if (view.isOk(operation)
          && view.result(operation) == falseId
          && view.argument(operation) != falseId
          && (f.equals("cas") || namesReturningTrue.contains(f))) {
        columns.markFailed(operation);
        counts.merge(f, 1, Integer::sum);
      }
    }
    counts.forEach((f, count) ->
        warnings.accept(
            "%s %s that is ok and returned false counts as failed (%,d of them)"
                .formatted(f.matches("[aeiou].*") ? "an" : "a", f, count)));
  }

  /** Completes a history whose values need no conversion. */
  static Columns asRecorded(HistoryAssembler columns, InvalidInputHandler problems) {
    if (columns.addEarlyCompletions()) {
      problems.warn(
          "no operation has an invocation, so all operations count as concurrent; record "
              + "invocations, too, for a stricter check");
    }
    if (columns.numbering().backwardsMillis() > 0) {
      problems.warn(
          ("times go back by up to %,d ms; Minos uses the order of the events and ignores their "
                  + "times")
              .formatted(columns.numbering().backwardsMillis()));
    }
    return columns.builder().columns();
  }
}
