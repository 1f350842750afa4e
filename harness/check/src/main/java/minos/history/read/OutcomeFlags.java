package minos.history.read;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import minos.history.Values;
import minos.history.format.FieldNames;
import minos.history.order.HistoryComposer;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.text.TextExcerpt;
import org.jspecify.annotations.Nullable;

/**
 * Reads the flags with which completions say how an operation ended. Some recorders write {@code
 * ok} for every response, and Go writes false for a field that an operation does not use.
 */
public final class OutcomeFlags {
  private static final Set<String> FLAGS = Set.of("ok", "success", "exists", "found", "swapped");

  /** Operations for which false may mean that they found nothing. */
  private static final Set<String> LOOKUPS = Set.of("get", "read", "dequeue", "pop");

  /** Operations for which false may be an ordinary answer. */
  private static final Set<String> QUESTIONS = Set.of("add", "remove", "delete", "contains", "cas");

  private final ColumnsBuilder builder;
  private final Columns columns;

  /** The operations whose flag of success is false, by name. */
  private final Map<String, List<Integer>> falseByName = new TreeMap<>();

  private final Set<String> namesWithTrue = new HashSet<>();

  /** The lookups that have given an answer although their flag was false. */
  private final Set<String> namesAnsweringDespiteFalse = new HashSet<>();

  /** The cas operations whose flag of success is false, and that have no other flag. */
  private final List<Integer> refusedCas = new ArrayList<>();

  private boolean hasFoundValue;

  private OutcomeFlags(ColumnsBuilder builder) {
    this.builder = builder;
    this.columns = builder.columns();
  }

  /** Returns the history with the outcomes that the flags mean; changes the builder. */
  public static Columns apply(
      ColumnsBuilder builder, InvalidInputHandler problems, FieldNames names) {
    Refusals.readFromResults(builder, problems, names);
    return builder.values().hasMapWithKey(FLAGS)
        ? new OutcomeFlags(builder).apply(problems, names)
        : builder.columns();
  }

  private Columns apply(InvalidInputHandler problems, FieldNames names) {
    for (int operation = 0; operation < columns.size(); operation++) {
      if (columns.isOk(operation) || columns.isFailed(operation)) {
        collect(operation);
      }
    }
    falseByName.keySet().removeAll(falseByName.keySet().stream().filter(this::isUnusedBy).toList());
    if (falseByName.isEmpty() && refusedCas.isEmpty()) {
      return columns;
    }
    Optional<Op.Type> chosen = names.parseType(false);
    if (chosen.isEmpty() && !falseByName.isEmpty()) {
      problems.reportAmbiguity(
          "A flag of success is false for %s, which may be an answer, a failure or a timeout"
              .formatted(TextExcerpt.of(String.join(" and ", falseByName.keySet()))),
          List.of("ok=false", "fail=false", "info=false"));
    }
    Op.Type meaning = chosen.orElse(Op.Type.OK);
    if (meaning == Op.Type.OK) {
      refusedCas.forEach(cas -> Refusals.markMismatch(builder, cas));
      falseByName.forEach((f, operations) -> operations.forEach(it -> takeAsAnswer(f, it)));
      return columns;
    }
    Stream.concat(refusedCas.stream(), falseByName.values().stream().flatMap(List::stream))
        .forEach(operation -> {
          builder.setOutcome(operation, meaning == Op.Type.FAIL ? Columns.FAIL : Columns.INFO);
          Map<String, Object> fields =
              new TreeMap<>(columns.furtherFields(columns.completed(operation)));
          fields.remove(Op.MISMATCH);
          builder.setFurtherFields(columns.completed(operation), fields);
        });
    return meaning == Op.Type.FAIL ? columns : HistoryComposer.withNewProcesses(columns);
  }

  /** Takes the flags out of a completion, and applies those that have only one meaning. */
  private void collect(int operation) {
    String f = columns.nameOf(operation);
    int completion = columns.completed(operation);
    boolean wasOk = columns.isOk(operation);
    Map<String, Object> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    fields.putAll(columns.furtherFields(completion));
    Optional<Boolean> success = removeFlag(fields, "ok").or(() -> removeFlag(fields, "success"));
    Optional<Boolean> found =
        LOOKUPS.contains(f)
            ? removeFlag(fields, "exists").or(() -> removeFlag(fields, "found"))
            : Optional.empty();
    Optional<Boolean> swapped = f.equals("cas") ? removeFlag(fields, "swapped") : Optional.empty();
    builder.setFurtherFields(completion, fields);
    if (swapped.equals(Optional.of(false)) && (wasOk || fields.get("error") == null)) {
      Refusals.markMismatch(builder, operation);
    }
    if (!wasOk) {
      return;
    }
    if (found.equals(Optional.of(false))) {
      builder.setValue(completion, Values.NIL);
    } else if (f.equals("cas") && swapped.or(() -> success).orElse(false)) {
      builder.setValue(completion, columns.argument(operation));
    }
    boolean hasValue = LOOKUPS.contains(f) && !isZero(columns.resultValue(operation));
    hasFoundValue |= hasValue;
    if (success.equals(Optional.of(true))) {
      namesWithTrue.add(f);
    } else if (success.isPresent() && f.equals("cas") && swapped.isEmpty()) {
      refusedCas.add(operation);
    } else if (success.isPresent()) {
      falseByName.computeIfAbsent(f, unused -> new ArrayList<>()).add(operation);
      if (!QUESTIONS.contains(f) && columns.result(operation) == columns.values().find(false)) {
        builder.setValue(completion, Values.NIL); // The result only repeats the flag.
      }
      if (hasValue || found.isPresent() || swapped.orElse(false)) {
        namesAnsweringDespiteFalse.add(f);
      }
    }
  }

  private static Optional<Boolean> removeFlag(Map<String, Object> fields, String name) {
    return fields.get(name) instanceof Boolean
        ? Optional.of((Boolean) fields.remove(name))
        : Optional.empty();
  }

  private static boolean isZero(@Nullable Object value) {
    return value == null || List.of("", 0L, false).contains(value);
  }

  /** Whether the operations of this name have false only because they do not use the flag. */
  private boolean isUnusedBy(String f) {
    if (namesWithTrue.contains(f)) {
      return false;
    }
    // If reads find values although no update has true, then updates with false take effect.
    boolean tookEffect =
        !LOOKUPS.contains(f)
            && hasFoundValue
            && namesWithTrue.stream().allMatch(it -> LOOKUPS.contains(it) || it.equals("cas"));
    return tookEffect || !namesWithTrue.containsAll(namesAnsweringDespiteFalse);
  }

  private void takeAsAnswer(String f, int operation) {
    if (LOOKUPS.contains(f)) {
      builder.setValue(columns.completed(operation), Values.NIL);
    } else if (namesWithTrue.contains(f) && !QUESTIONS.contains(f)) {
      builder.setOutcome(operation, Columns.FAIL);
    }
  }
}
