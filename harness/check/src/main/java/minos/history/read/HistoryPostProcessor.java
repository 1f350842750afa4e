package minos.history.read;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.IndependentTuples;
import minos.history.Values;
import minos.history.format.FieldNames;
import minos.history.format.ReadingOption;
import minos.history.order.ProcessOrder;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.operation.RecordedArgument;

/** Applies the format-independent conversions that need the whole history. */
final class HistoryPostProcessor {
  private static final List<String> UNITS = List.of("ns", "us", "ms", "s");
  private static final int SAMPLE_SIZE = 101;
  private static final double USUAL_MIN = 1e5;
  private static final double USUAL_MAX = 1e8;
  private static final double PLAUSIBLE_MAX = 1e11;

  /** Fields that may name the object, unlike {@code node} or {@code host}. */
  private static final Set<String> KEY_NAMES =
      Set.of(
          "k",
          "id",
          "name",
          "object",
          "obj",
          "item",
          "path",
          "row",
          "doc",
          "document",
          "entity",
          "resource",
          "variable",
          "var",
          "reg",
          "account",
          "queue",
          "topic",
          "lock",
          "counter");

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
    if (recorded.hasTimes()) {
      convertTimes(assembler, problems, names);
    }
    if (names.reading(ReadingOption.TIES).isPresent()) {
      ProcessOrder.dropTies(builder);
    }
    if (names.reading(ReadingOption.LAST_LINE).isEmpty()
        && problems.unterminatedValue().isPresent()) {
      reportIfTruncated(problems.unterminatedValue().get(), builder.values(), problems);
    }
    if (!names.isForCustomModel()) {
      joinCasArguments(builder);
    }
    MisplacedValues.repair(builder).ifPresent(problems::warn);
    if (!assembler.hasKeyField() && !names.customNames().containsKey("key")) {
      findKeys(builder, problems, names, notes);
    }
    return names.isForCustomModel()
        ? builder.columns()
        : OutcomeFlags.apply(builder, problems, names);
  }

  /**
   * Post-processes a piece of a history with standard names; empty if a conversion would have to
   * see the other pieces. Every rule of {@link #process} that compares operations needs a condition
   * here, unless it leaves a warning, an ambiguity or a note in each piece to which it applies.
   */
  static Optional<Columns> processPiece(
      HistoryAssembler piece, InvalidInputHandler problems, List<String> notes) {
    Columns recorded = piece.builder().columns();
    Values values = piece.values();
    boolean needsOtherPieces =
        piece.hasEarlyCompletions()
            || (!piece.numbering().hasTimes() && recorded.mayHaveFurtherFields())
            || problems.unterminatedValue().isPresent()
            || values.hasMapWithKey(RecordedArgument.EXPECTED_VALUE_NAMES)
            || MisplacedValues.areLacking(recorded)
            || (!piece.hasKeyField() && values.hasMapWithKey(KEY_NAMES));
    return needsOtherPieces
        ? Optional.empty()
        : Optional.of(process(piece, problems, FieldNames.DEFAULT, notes))
            .filter(columns -> !OutcomeFlags.hasComparedOperations(piece.builder()));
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
  private static void joinCasArguments(ColumnsBuilder builder) {
    Columns columns = builder.columns();
    if (!builder.hasOperationNamed("cas")
        || !columns.values().hasMapWithKey(RecordedArgument.EXPECTED_VALUE_NAMES)) {
      return;
    }
    for (int operation = 0; operation < columns.size(); operation++) {
      if (columns.nameOf(operation).equals("cas")) {
        int argument = joinFields(builder, columns.invoked(operation), columns.argument(operation));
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

  // How long an operation takes, in nanoseconds: usually, and at most.

  /**
   * Converts times to nanoseconds, and finds the units that a file's numbers can plausibly have.
   */
  private static void convertTimes(
      HistoryAssembler assembler, InvalidInputHandler problems, FieldNames names) {
    if (assembler.timeUnit() == HistoryAssembler.TimeUnit.KNOWN) {
      return;
    }
    String assumed =
        assembler.timeUnit() == HistoryAssembler.TimeUnit.TAKEN_FOR_SECONDS ? "s" : "ns";
    Optional<String> chosen = names.reading(ReadingOption.UNIT);
    if (chosen.isPresent()) {
      assembler.builder().scaleTimes(nanos(chosen.get()) / nanos(assumed));
      return;
    }
    long median = medianDuration(assembler.builder().columns());
    if (median >= USUAL_MIN && median < USUAL_MAX) {
      return;
    }
    List<String> entries = new ArrayList<>(List.of(ReadingOption.UNIT.with(assumed)));
    for (String unit : UNITS) {
      double duration = median * nanos(unit) / nanos(assumed);
      boolean isPlausible =
          nanos(unit) > nanos(assumed) ? duration < PLAUSIBLE_MAX : duration >= USUAL_MIN;
      if (isPlausible && !unit.equals(assumed)) {
        entries.add(ReadingOption.UNIT.with(unit));
      }
    }
    if (entries.size() > 1) {
      problems.reportAmbiguity("The times have no unit", entries);
    }
  }

  private static double nanos(String unit) {
    return Math.pow(1000, UNITS.indexOf(unit));
  }

  private static long medianDuration(Columns columns) {
    long[] durations = new long[SAMPLE_SIZE];
    int count = 0;
    for (int operation = 0; operation < columns.size() && count < SAMPLE_SIZE; operation++) {
      if (columns.isOk(operation)) {
        durations[count++] =
            columns.time(columns.completed(operation)) - columns.time(columns.invoked(operation));
      }
    }
    Arrays.sort(durations, 0, count);
    return durations[count / 2];
  }

  /** Finds what tells objects apart in a history that has no field {@code key}. */
  private static void findKeys(
      ColumnsBuilder builder, InvalidInputHandler problems, FieldNames names, List<String> notes) {
    Columns columns = builder.columns();
    if (IndependentTuples.trySplit(builder)) {
      notes.add("values [key value] were split: one object for each key");
      // In Jepsen's independent workloads, a read begins with [key nil], and a cas with [key [old
      // new]].
      boolean isCertain =
          names.reading(ReadingOption.PAIRS).isPresent()
              || columns
                  .operations()
                  .map(columns::argument)
                  .anyMatch(it -> it == Values.NIL || columns.values().isList(it));
      if (!isCertain) {
        problems.reportAmbiguity(
            "All values are pairs, which may be [key value]",
            List.of(ReadingOption.PAIRS.with("split"), "key=none"));
      }
    } else if (columns.values().hasMapWithKey(KEY_NAMES)) {
      List<String> entries = fieldsLikeKeys(columns).map(field -> "key=" + field).toList();
      if (!entries.isEmpty()) {
        problems.reportAmbiguity(
            "A field may tell objects apart",
            Stream.concat(Stream.of("key=none"), entries.stream()).toList());
      }
    }
  }

  /** A key has several values, and some of them repeat, unlike the id of a request. */
  private static Stream<String> fieldsLikeKeys(Columns columns) {
    Map<String, List<Object>> valuesByField = new TreeMap<>();
    for (int operation = 0; operation < columns.size(); operation++) {
      columns
          .furtherFields(columns.invoked(operation))
          .forEach((field, value) -> {
            if (KEY_NAMES.contains(field.toLowerCase(Locale.ROOT))) {
              valuesByField.computeIfAbsent(field, unused -> new ArrayList<>()).add(value);
            }
          });
    }
    return valuesByField.entrySet().stream()
        .filter(field -> {
          // Operations without the field share one key; Go's records lose a field that is 0.
          int distinct =
              new HashSet<>(field.getValue()).size()
                  + (field.getValue().size() < columns.size() ? 1 : 0);
          return distinct > 1 && distinct < columns.size();
        })
        .map(Map.Entry::getKey);
  }
}
