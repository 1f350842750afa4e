package minos.check.aggregate.visibility;

import java.util.List;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Checks Jepsen's test of Adya's anomaly G2: two transactions each {@code insert} a row into a
 * different table if the key has no row yet. At most one may succeed, and no {@code read} returns
 * both rows.
 */
public final class AdyaG2Check {
  private AdyaG2Check() {}

  /**
   * Checks the history of one key.
   *
   * @param inRealTime whether a read must find the row of an insert that ended before the read
   *     began
   */
  public static CheckFindings run(ObjectHistory history, boolean inRealTime) {
    history.requireSupportedOperations("adya-g2", List.of("insert", "read"));
    boolean lacksKeys =
        history
            .operations()
            .anyMatch(op -> history.columns().keyAt(history.columns().key(op)) == null);
    if (lacksKeys) {
      // A history is split by key only if every value is a [key, value] pair. Report the first
      // operation whose value is not.
      int malformed =
          history
              .operations()
              .filter(operation -> !isPair(history.argument(operation)))
              .findFirst()
              .orElse(0);
      throw history.badInput(
          malformed, "an insert takes [key, [id, id]], not " + history.argument(malformed));
    }
    CheckFindings findings = new CheckFindings(history);
    List<Integer> inserts = history.okOperationsInCompletionOrder("insert");
    if (inserts.size() > 1) {
      findings.addViolation(
          Reason.format(
              "%s and %s both succeeded, so neither saw the row of the other (G2).",
              history.describe(inserts.get(0)), history.describe(inserts.get(1))),
          inserts.get(1),
          inserts.get(0));
      return findings;
    }
    history.okOperationsInCompletionOrder("read").stream()
        .filter(read -> history.resultElements(read).size() > 1)
        .findFirst()
        .ifPresent(read ->
            findings.report(
                "%s found the rows of both inserts, so neither saw that of the other (G2).",
                history.describe(read)));
    if (inRealTime && inserts.size() == 1) {
      int insert = inserts.getFirst();
      history.okOperationsInCompletionOrder("read").stream()
          .filter(read ->
              history.precedes(insert, read)
                  && !history.resultElements(read).contains(history.nonNullArgument(insert)))
          .findFirst()
          .ifPresent(read ->
              findings.report(
                  "%s lacks the row of %s.", history.describe(read), history.describe(insert)));
    }
    return findings;
  }

  private static boolean isPair(@Nullable Object value) {
    return value instanceof List<?> list && list.size() == 2;
  }
}
