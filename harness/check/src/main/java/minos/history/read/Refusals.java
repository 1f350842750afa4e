package minos.history.read;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import minos.history.Values;
import minos.history.format.CasAnswer;
import minos.history.format.FieldNames;
import minos.history.format.ReadingOption;
import minos.history.read.event.InvalidInputHandler;

/** Changes ok to fail for operations whose result says that the store refused them. */
final class Refusals {
  /**
   * Operations whose result false means "refused", provided that some operation of the same name
   * returns true. Otherwise false may be just a default value.
   */
  private static final Set<String> REFUSABLE = Set.of("acquire", "release", "enqueue", "push");

  private Refusals() {}

  static void readFromResults(
      ColumnsBuilder builder, InvalidInputHandler problems, FieldNames names) {
    if (builder.hasOperationNamed("cas")) {
      readCasAnswers(builder);
    }
    if (builder.values().find(false) != Values.NONE) {
      readBooleans(builder);
    }
    if (builder.hasOperationNamed("cas")) {
      readNumbers(builder, problems, names);
    }
  }

  /** Records that the store has answered a cas, and had another value than the expected one. */
  static void markMismatch(ColumnsBuilder builder, int cas) {
    int completion = builder.columns().completed(cas);
    Map<String, Object> fields = new TreeMap<>(builder.columns().furtherFields(completion));
    fields.put(Op.MISMATCH, true);
    builder.setFurtherFields(completion, fields);
    builder.setOutcome(cas, Columns.FAIL);
  }

  /** Makes an answer beside the value of a cas its flag {@code swapped}, or else its result. */
  private static void readCasAnswers(ColumnsBuilder builder) {
    Columns columns = builder.columns();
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
      if (columns.furtherFields(completion).keySet().stream()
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

  private static void readBooleans(ColumnsBuilder builder) {
    Columns columns = builder.columns();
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
          markMismatch(builder, operation);
        } else if (namesReturningTrue.contains(f)) {
          builder.setOutcome(operation, Columns.FAIL);
        }
      }
    }
  }

  /** If every cas returns 0 or 1, a refusal is 0, as in scripts for Redis, or 1, as in C. */
  private static void readNumbers(
      ColumnsBuilder builder, InvalidInputHandler problems, FieldNames names) {
    Columns columns = builder.columns();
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
        markMismatch(builder, cas);
      }
      builder.setValue(columns.completed(cas), columns.argument(cas));
    }
  }
}
