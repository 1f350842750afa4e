package minos.history.read;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import minos.history.Values;
import minos.history.format.CasAnswer;
import minos.history.format.FieldNames;
import minos.history.format.ReadingOption;
import minos.history.order.HistoryComposer;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.text.TextExcerpt;
import org.jspecify.annotations.Nullable;

/**
 * Reads the flags and results with which completions say how an operation ended. Some recorders
 * write {@code ok} for every response, and Go writes false for a field that an operation does not
 * use.
 */
public final class OutcomeFlags {
  private static final Set<String> FLAGS = Set.of("ok", "success", "exists", "found", "swapped");

  /** Operations for which false may mean that they found nothing. */
  private static final Set<String> LOOKUPS = Set.of("get", "read", "dequeue", "pop");

  /** Operations for which false may be an ordinary answer. */
  private static final Set<String> QUESTIONS = Set.of("add", "remove", "delete", "contains", "cas");

  /**
   * Operations whose result false means "refused", provided that some operation of the same name
   * returns true. Otherwise false may be just a default value.
   */
  private static final Set<String> REFUSABLE = Set.of("acquire", "release", "enqueue", "push");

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
    OutcomeFlags outcomes = new OutcomeFlags(builder);
    outcomes.readRefusals(problems, names);
    return builder.values().hasMapWithKey(FLAGS)
        ? outcomes.apply(problems, names)
        : builder.columns();
  }

  /** Whether the outcome of an operation may have depended on other operations. */
  static boolean hasComparedOperations(ColumnsBuilder builder) {
    return builder.values().hasMapWithKey(FLAGS)
        || (builder.values().find(false) != Values.NONE
            && REFUSABLE.stream().anyMatch(builder::hasOperationNamed));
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
      refusedCas.forEach(cas -> markMismatch(cas));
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
      markMismatch(operation);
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

  /** Changes ok to fail for operations whose result says that the store refused them. */
  private void readRefusals(InvalidInputHandler problems, FieldNames names) {
    if (builder.hasOperationNamed("cas")) {
      readCasAnswers();
    }
    if (builder.values().find(false) != Values.NONE) {
      readBooleans();
    }
    if (builder.hasOperationNamed("cas")) {
      readNumbers(problems, names);
    }
  }

  /** Records that the store has answered a cas, and had another value than the expected one. */
  private void markMismatch(int cas) {
    int completion = columns.completed(cas);
    Map<String, Object> fields = new TreeMap<>(columns.furtherFields(completion));
    fields.put(Op.MISMATCH, true);
    builder.setFurtherFields(completion, fields);
    builder.setOutcome(cas, Columns.FAIL);
  }

  /** Makes an answer beside the value of a cas its flag {@code swapped}, or else its result. */
  private void readCasAnswers() {
    Values values = builder.values();
    Map<String, Boolean> mayAnswerByName = new HashMap<>();
    for (int cas = 0; cas < columns.size(); cas++) {
      if (!columns.isOk(cas) || !columns.nameOf(cas).equals("cas")) {
        continue;
      }
      int completion = columns.completed(cas);
      int result = columns.result(cas);
      boolean isEcho = result == columns.argument(cas) || result == Values.NIL;
      if (!isEcho && CasAnswer.normalize(values.get(result)) instanceof Boolean swapped) {
        builder.setValue(completion, values.of(swapped));
      }
      if (!columns.mayHaveFurtherFields()
          || columns.furtherFields(completion).keySet().stream()
              .noneMatch(name -> mayAnswerByName.computeIfAbsent(name, CasAnswer::mayBeIn))) {
        continue;
      }
      Map<String, Object> fields = new TreeMap<>(columns.furtherFields(completion));
      Object answer = CasAnswer.remove(fields, values.get(columns.argument(cas))).orElse(null);
      if (answer instanceof Boolean) {
        fields.put("swapped", answer);
        builder.setFurtherFields(completion, fields);
      } else if (isEcho && (answer instanceof Number || answer instanceof String)) {
        builder.setValue(completion, values.of(answer));
      }
    }
  }

  private void readBooleans() {
    int falseId = columns.values().find(false);
    int trueId = columns.values().find(true);
    Set<String> namesReturningTrue =
        columns
            .operations()
            .filter(operation -> columns.isOk(operation) && columns.result(operation) == trueId)
            .mapToObj(operation -> columns.nameOf(operation))
            .filter(REFUSABLE::contains)
            .collect(Collectors.toSet());
    for (int operation = 0; operation < columns.size(); operation++) {
      boolean returnedFalse = columns.isOk(operation) && columns.result(operation) == falseId;
      boolean mayEchoArgument = columns.argument(operation) == falseId;
      // A flag of success may mean more than a refusal.
      if (returnedFalse
          && !mayEchoArgument
          && !columns.furtherFields(columns.completed(operation)).containsKey("ok")) {
        String f = columns.nameOf(operation);
        if (f.equals("cas")) {
          markMismatch(operation);
        } else if (namesReturningTrue.contains(f)) {
          builder.setOutcome(operation, Columns.FAIL);
        }
      }
    }
  }

  /** If every cas returns 0 or 1, a refusal is 0, as in scripts for Redis, or 1, as in C. */
  private void readNumbers(InvalidInputHandler problems, FieldNames names) {
    int zero = columns.values().find(0L);
    int one = columns.values().find(1L);
    List<Integer> answered = new ArrayList<>();
    boolean hasZero = false;
    for (int operation = 0; operation < columns.size(); operation++) {
      if (columns.isOk(operation) && columns.nameOf(operation).equals("cas")) {
        if (columns.result(operation) != zero && columns.result(operation) != one) {
          return;
        }
        answered.add(operation);
        hasZero |= columns.result(operation) == zero;
      }
    }
    Optional<String> chosen = names.reading(ReadingOption.REFUSED);
    if (chosen.isEmpty()) {
      if (!hasZero) {
        return;
      }
      problems.reportAmbiguity(
          "A cas that returns 0 may have been refused or have succeeded",
          List.of(ReadingOption.REFUSED.with("0"), ReadingOption.REFUSED.with("1")));
    }
    int refusal = chosen.orElse("0").equals("0") ? zero : one;
    for (int cas : answered) {
      if (columns.result(cas) == refusal) {
        markMismatch(cas);
      }
      builder.setValue(columns.completed(cas), columns.argument(cas));
    }
  }
}
