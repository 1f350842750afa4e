package minos.check.aggregate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks that {@code generate} returns no id twice. */
final class UniqueIdsCheck {
  private static final int SHOWN_MAX = 8;

  private UniqueIdsCheck() {}

  static CheckFindings run(ObjectHistory history) {
    history.requireSupportedOperations("unique-ids", List.of("generate"));
    CheckFindings findings = new CheckFindings(history);
    Map<@Nullable Object, Integer> firstOperationById = new HashMap<>();
    int duplicates = 0;
    for (int operation : history.operations().filter(history::isOk).toArray()) {
      Integer firstUse = firstOperationById.putIfAbsent(history.result(operation), operation);
      if (firstUse == null) {
        continue;
      }
      duplicates++;
      if (duplicates <= SHOWN_MAX) {
        findings.report(
            "%s returned %s, like %s.",
            history.describe(operation), history.result(operation), history.describe(firstUse));
      }
    }
    if (duplicates > SHOWN_MAX) {
      findings.addViolation(
          "%,d results repeat an id; there are %,d different ids."
              .formatted(duplicates, firstOperationById.size()));
    }
    if (firstOperationById.isEmpty()) {
      findings.addDoubt("Not checked: no id was generated.");
    }
    return findings;
  }
}
