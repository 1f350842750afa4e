package minos.history;

import java.util.List;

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
  static Columns of(ColumnsBuilder columns, InvalidInputHandler problems, List<String> notes) {
    Columns recorded = asRecorded(columns, problems);
    MisplacedValues.find(columns).ifPresent(problems::warn);
    if (!columns.hasKeys && IndependentTuples.takeApart(columns)) {
      notes.add(IndependentTuples.TAKEN_APART);
    }
    failRefusedSwaps(columns, problems);
    return recorded;
  }

  /**
   * Some recorders write {@code ok} for each cas that was answered, and the answer as its value.
   */
  private static void failRefusedSwaps(ColumnsBuilder columns, InvalidInputHandler problems) {
    int cas = columns.fs.find(columns.values.find("cas"));
    int refused = columns.values.find(false);
    int count = 0;
    for (int operation = 0;
        cas >= 0 && refused != Values.NONE && operation < columns.size;
        operation++) {
      if (columns.f[operation] == cas
          && columns.outcome[operation] == Columns.OK
          && columns.result[operation] == refused) {
        columns.outcome[operation] = Columns.FAIL;
        count++;
      }
    }
    if (count > 0) {
      problems.warn(
          "a cas that is ok and returned false counts as failed (%,d of them)".formatted(count));
    }
  }

  /** Completes a history whose values need no conversion. */
  static Columns asRecorded(ColumnsBuilder columns, InvalidInputHandler problems) {
    if (columns.early.addTo(columns)) {
      problems.warn(
          "no operation has an invocation, so all operations count as concurrent; record "
              + "invocations, too, for a stricter check");
    }
    if (columns.clock.backwardsMillis() > 0) {
      problems.warn(
          ("times go back by up to %,d ms; Minos uses the order of the events and ignores their "
                  + "times")
              .formatted(columns.clock.backwardsMillis()));
    }
    return columns.columns();
  }
}
