package minos.history.read;

import java.util.List;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.IndependentTuples;
import minos.history.Values;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;

/**
 * Runs the steps that need the whole history, after its last event is read; the same for every
 * format.
 */
final class HistoryPostProcessor {
  private HistoryPostProcessor() {}

  /**
   * Completes a history of any recorder.
   *
   * @param notes receives what was converted, in words
   */
  static Columns of(HistoryAssembler columns, InvalidInputHandler problems, List<String> notes) {
    Columns recorded = asRecorded(columns, problems);
    MisplacedValues.find(columns.builder()).ifPresent(problems::warn);
    if (!columns.hasKeys() && IndependentTuples.takeApart(columns.builder())) {
      notes.add("values [key value] were split: one object for each key");
    }
    failRefusedSwaps(columns.builder(), problems);
    return recorded;
  }

  /**
   * Some recorders write {@code ok} for each cas that was answered, and the answer as its value.
   */
  private static void failRefusedSwaps(ColumnsBuilder columns, InvalidInputHandler problems) {
    Columns view = columns.columns();
    int refused = view.values().find(false);
    int count = 0;
    for (int operation = 0; refused != Values.NONE && operation < view.size(); operation++) {
      if (view.isOk(operation)
          && view.result(operation) == refused
          && view.fAt(view.f(operation)).equals("cas")) {
        columns.markFailed(operation);
        count++;
      }
    }
    if (count > 0) {
      problems.warn(
          "a cas that is ok and returned false counts as failed (%,d of them)".formatted(count));
    }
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
