package minos.check.aggregate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minos.check.proof.Reason;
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
        findings.addViolation(
            Reason.of("%s returned %s, like %s.")
                .formatted(
                    history.describe(operation),
                    history.result(operation),
                    history.describe(firstUse)),
            operation,
            firstUse);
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
