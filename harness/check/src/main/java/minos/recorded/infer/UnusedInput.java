package minos.recorded.infer;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import minos.check.aggregate.FinalReads;
import minos.check.aggregate.kafka.KafkaCheck;
import minos.check.aggregate.visibility.CausalRegisterCheck;
import minos.history.Columns;
import minos.history.Indices;
import minos.history.Op;
import minos.history.RecordedProcess;
import minos.history.Values;
import minos.history.format.FieldNames;
import minos.history.format.ReadingOption;
import minos.history.order.ProcessOrder;
import minos.history.read.event.Ambiguity;
import minos.model.Models;
import minos.model.OneValue;

/** Finds history data that the checker does not use, so that nothing is silently ignored. */
public final class UnusedInput {
  /** The extra fields that checks use, or that are irrelevant to consistency. */
  private static final Set<String> KNOWN_FIELDS =
      Set.of(
          FinalReads.FINAL_FIELD,
          RecordedProcess.FIELD,
          ProcessOrder.FIELD,
          KafkaCheck.REWIND_FIELD,
          KafkaCheck.REBALANCE_FIELD,
          CausalRegisterCheck.LINK,
          CausalRegisterCheck.POSITION,
          Op.REDIRECTED_TO,
          Op.REFUSED_AFTER_REDIRECT,
          Op.MAYBE_ABSENT,
          Op.MISMATCH,
          "exception",
          "node",
          "term",
          "poll-ms",
          "latency",
          "debug",
          "metadata",
          "duration",
          "timestamp",
          "client",
          "thread");

  private static final int LISTED_FIELDS_MAX = 8;

  private UnusedInput() {}

  /** Returns a warning about the extra fields that no check reads; empty if there are none. */
  public static Optional<String> unusedFieldsWarning(
      Columns columns, FieldNames fieldNames, List<Ambiguity> ambiguities) {
    Set<String> names = unusedFields(columns);
    names.removeAll(fieldNames.customNames().values());
    // A field that may be the key or the time is also checked as that.
    names.removeIf(name ->
        ambiguities.stream()
            .anyMatch(it ->
                it.entries().contains("key=" + name)
                    || it.entries().contains(ReadingOption.orderBy(name))));
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "no check uses the %s %s; if one has the key, value or result, name it with --fields, such as key=%s"
                .formatted(
                    names.size() == 1 ? "field" : "fields",
                    formatNames(names),
                    names.iterator().next()));
  }

  private static String formatNames(Set<String> names) {
    return names.stream().limit(LISTED_FIELDS_MAX).collect(Collectors.joining(", "))
        + (names.size() > LISTED_FIELDS_MAX ? ", ..." : "");
  }

  private static Set<String> unusedFields(Columns columns) {
    Set<String> names = new TreeSet<>();
    for (int event = 0; columns.mayHaveFurtherFields() && event < columns.events(); event++) {
      Map<String, Object> fields = columns.furtherFields(event);
      if (fields.isEmpty()) {
        continue;
      }
      int operation = columns.operationAt(event);
      boolean isInvocation = columns.isInvocationAt(event);
      int valueId = isInvocation ? columns.argument(operation) : columns.result(operation);
      fields.forEach((name, fieldValue) -> {
        // An error is expected if the operation failed or timed out.
        boolean isExpected =
            name.equals("error")
                ? !columns.isOk(operation) || "".equals(fieldValue)
                : KNOWN_FIELDS.contains(name.toLowerCase(Locale.ROOT));
        boolean isRawAnswer = name.equals(Op.EXCHANGE) && fieldValue instanceof List<?>;
        boolean isUnused = fieldValue != null && !isExpected && !isRawAnswer;
        // A field that only repeats the event's value loses no information.
        if (isUnused && !names.contains(name) && columns.values().find(fieldValue) != valueId) {
          names.add(name);
        }
      });
    }
    return names;
  }

  /** An error message if the history has writes but no values at all. */
  public static Optional<String> noValuesError(Columns columns) {
    boolean allNil =
        columns
            .operations()
            .allMatch(operation ->
                columns.argument(operation) == Values.NIL
                    && (!columns.isOk(operation) || columns.result(operation) == Values.NIL));
    if (!allNil || nilWriteCount(columns) == 0) {
      return Optional.empty();
    }
    Set<String> names = unusedFields(columns);
    return Optional.of(
        "no operation has a value, so there is nothing to check; "
            + (names.isEmpty()
                ? "record what each write wrote and each read found in the field \"value\""
                : "name the field that has it with --fields value=NAME (the events have %s)"
                    .formatted(formatNames(names))));
  }

  private static long nilWriteCount(Columns columns) {
    boolean[] isWriteByF = UpdateResults.isSelectedByNameId(columns, List.of("write", "put"));
    return Indices.where(
            columns.size(),
            operation ->
                isWriteByF[columns.f(operation)]
                    && columns.argument(operation) == Values.NIL
                    && !columns.isFailed(operation))
        .length;
  }

  /** Returns a warning if a register model treats writes without a value as writes of nil. */
  public static Optional<String> missingValuesWarning(Columns columns, String model) {
    boolean isRegisterModel = Models.named(model).orElse(null) instanceof OneValue;
    long nilWrites = isRegisterModel ? nilWriteCount(columns) : 0;
    return nilWrites == 0
        ? Optional.empty()
        : Optional.of(
            "writes without a value count as writes of nil (%,d of them)".formatted(nilWrites));
  }
}
