package minos.check.aggregate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/** Checks that depend only on the outcomes of operations. */
final class OutcomeChecks {
  private OutcomeChecks() {}

  /**
   * Runs Jepsen's check {@code stats}: each kind of operation must have succeeded at least once.
   */
  static CheckFindings stats(ObjectHistory history) {
    Map<String, List<Integer>> operationsByName =
        history
            .operations()
            .filter(history::hasCompletion)
            .boxed()
            .collect(Collectors.groupingBy(history::f, TreeMap::new, Collectors.toList()));
    CheckFindings findings = new CheckFindings(history);
    if (operationsByName.isEmpty()) {
      findings.addDoubt("Not checked: no operation ended.");
    }
    operationsByName.forEach((f, operations) -> {
      if (operations.stream().noneMatch(history::isOk)) {
        long failed = operations.stream().filter(history::isFailed).count();
        findings.addViolation(
            "No %s succeeded: %,d failed, and %,d have an unknown outcome."
                .formatted(f, failed, operations.size() - failed));
      }
    });
    return findings;
  }

  /**
   * Runs Jepsen's check {@code unhandled-exceptions}, which counts exceptions and never makes a
   * history invalid.
   *
   * @param strict whether exceptions make the verdict unknown, since the client may have recorded a
   *     wrong outcome
   */
  static CheckFindings exceptions(ObjectHistory history, boolean strict) {
    Map<String, List<Integer>> byType = new TreeMap<>();
    for (int operation : history.operations().filter(history::hasCompletion).toArray()) {
      Object exception =
          history.columns().furtherFields(history.completedAt(operation)).get("exception");
      if (exception != null) {
        byType
            .computeIfAbsent(exceptionType(exception), newType -> new ArrayList<>())
            .add(operation);
      }
    }
    CheckFindings findings = new CheckFindings(history);
    byType.forEach((type, operations) -> {
      int count = operations.size();
      Reason sentence =
          Reason.format(
              "Clients threw %s %,d %s, first in %s.",
              type, count, count == 1 ? "time" : "times", history.describe(operations.getFirst()));
      if (strict) {
        findings.addDoubt(sentence);
      } else {
        findings.addNote(sentence);
      }
    });
    return findings;
  }

  /** The class name, from Clojure's {@code {"via": [{"type": ...}, ...]}} or from a string. */
  private static String exceptionType(@Nullable Object exception) {
    Object typeName =
        switch (exception) {
          case Map<?, ?> map when map.get("via") instanceof List<?> via && !via.isEmpty() ->
              exceptionType(via.getFirst());
          case Map<?, ?> map when map.get("type") != null -> map.get("type");
          case null, default -> exception;
        };
    return String.valueOf(typeName).lines().findFirst().orElse("An exception");
  }
}
