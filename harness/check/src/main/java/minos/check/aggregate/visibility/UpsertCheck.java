package minos.check.aggregate.visibility;

import java.util.List;
import java.util.OptionalInt;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import minos.check.proof.Reason;

/**
 * Checks Jepsen's workload {@code upsert}. An {@code upsert} creates a record if none exists, and
 * returns its id; a {@code read} returns all record ids. At most one record may exist.
 */
public final class UpsertCheck {
  private UpsertCheck() {}

  /**
   * Checks the history of one record.
   *
   * @param strict whether a read that begins after the upsert must find the id that the upsert
   *     returned
   */
  public static CheckFindings run(ObjectHistory history, boolean strict) {
    history.requireSupportedOperations("upsert", List.of("upsert", "read"));
    CheckFindings findings = new CheckFindings(history, strict);
    List<Integer> okUpserts = history.okOperationsInCompletionOrder("upsert");
    int firstOkUpsert = okUpserts.isEmpty() ? -1 : okUpserts.getFirst();
    if (okUpserts.size() > 1) {
      findings.addViolation(
          Reason.format(
              "%s and %s both created the record.",
              history.describe(firstOkUpsert), history.describe(okUpserts.get(1))),
          okUpserts.get(1),
          firstOkUpsert);
    }
    // If no upsert was acknowledged, the id comes from the first non-empty read.
    Object expectedId = firstOkUpsert < 0 ? null : history.result(firstOkUpsert);
    OptionalInt firstUpsertAt =
        history
            .operationsNamed("upsert")
            .filter(op -> !history.isFailed(op))
            .map(history::invokedAt)
            .min();
    for (int read : history.okOperationsInCompletionOrder("read")) {
      boolean mayExist =
          firstUpsertAt.isPresent() && firstUpsertAt.getAsInt() < history.completedAt(read);
      List<?> ids = history.resultElements(read);
      if (expectedId == null && !ids.isEmpty()) {
        expectedId = ids.getFirst();
      }
      boolean mustExist = firstOkUpsert >= 0 && history.precedes(firstOkUpsert, read);
      boolean missesRecord = ids.isEmpty() && mustExist;
      boolean findsWrongRecord = ids.size() == 1 && (!mayExist || !ids.contains(expectedId));
      Reason readText = Reason.format("%s found the records %s", history.describe(read), ids);
      if (ids.size() > 1) {
        findings.report("%s, but only one may exist.", readText);
      } else if (missesRecord || findsWrongRecord) {
        findings.reportOrNote(
            "%s, but %s.", readText, mayExist ? "the id is " + expectedId : "none was created");
      }
    }
    return findings;
  }
}
