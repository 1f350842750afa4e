package minos.history.read;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Values;
import minos.history.format.FieldNames;
import minos.history.format.ReadingOption;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.operation.RecordedArgument;

/** Applies the format-independent conversions that need the whole history. */
final class HistoryPostProcessor {
  private HistoryPostProcessor() {}

  /**
   * Post-processes a history from any recorder.
   *
   * @param notes receives a note for each conversion
   */
  static Columns process(
      HistoryAssembler recorded,
      InvalidInputHandler problems,
      FieldNames names,
      List<String> notes) {
    HistoryAssembler assembler = EventOrder.apply(recorded, problems, names, notes);
    // The conversions below change the columns in place, through the builder.
    ColumnsBuilder builder = assembler.builder();
    TimeUnits.apply(assembler, problems, names);
    if (names.reading(ReadingOption.LAST_LINE).isEmpty()
        && problems.unterminatedValue().isPresent()) {
      reportIfTruncated(problems.unterminatedValue().get(), builder.values(), problems);
    }
    if (!names.isForCustomModel()) {
      CasArguments.join(builder);
    }
    MisplacedValues.repair(builder).ifPresent(problems::warn);
    if (!assembler.hasKeyField() && !names.customNames().containsKey("key")) {
      ImplicitKeys.find(builder, problems, names, notes);
    }
    return names.isForCustomModel()
        ? builder.columns()
        : OutcomeFlags.apply(builder, problems, names);
  }

  /** A cut in the last value shows only if the history has a value that it can have been. */
  private static void reportIfTruncated(String text, Values values, InvalidInputHandler problems) {
    if (IntStream.range(Values.NIL + 1, values.size())
        .filter(id -> !values.isList(id))
        .mapToObj(id -> String.valueOf(values.get(id)))
        .anyMatch(value -> value.length() > text.length() && value.startsWith(text))) {
      problems.reportAmbiguity(
          "The last line has no newline, so its last value may be truncated",
          List.of(
              ReadingOption.LAST_LINE.with("whole"), ReadingOption.LAST_LINE.with("truncated")));
    }
  }

  /** Joins the arguments of each cas whose invocation has them in two fields. */
  private static final class CasArguments {
    private CasArguments() {}

    static void join(ColumnsBuilder builder) {
      Columns columns = builder.columns();
      if (!builder.hasOperationNamed("cas")
          || !columns.values().hasMapWithKey(RecordedArgument.EXPECTED_VALUE_NAMES)) {
        return;
      }
      for (int operation = 0; operation < columns.size(); operation++) {
        if (columns.nameOf(operation).equals("cas")) {
          int argument =
              joinFields(builder, columns.invoked(operation), columns.argument(operation));
          builder.setValue(columns.invoked(operation), argument);
          // A completion may repeat the fields of its invocation.
          int completion = columns.completed(operation);
          int result = columns.result(operation);
          if (completion != Columns.NEVER && joinFields(builder, completion, result) == argument) {
            builder.setValue(completion, argument);
          }
        }
      }
    }

    /** Removes the fields from an event, and returns the value that they make. */
    private static int joinFields(ColumnsBuilder builder, int event, int value) {
      Map<String, Object> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      fields.putAll(builder.columns().furtherFields(event));
      Object joined = RecordedArgument.extract("cas", builder.values().get(value), fields);
      builder.setFurtherFields(event, fields);
      return builder.values().of(joined);
    }
  }
}
