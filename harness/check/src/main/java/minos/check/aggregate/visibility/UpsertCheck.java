package minos.check.aggregate.visibility;

import java.util.List;
import java.util.OptionalInt;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import minos.check.proof.Reason;

/**
 * Checks Jepsen's workload {@code upsert}. An {@code upsert} creates a record unless there is one,
 * and returns its id; a {@code read} returns the ids of all records. There is never more than one.
 */
public final class UpsertCheck {
  private UpsertCheck() {}

  /**
   * @param strict whether a read that begins after the upsert must find the id that it returned
   */
  public static CheckFindings of(ObjectHistory part, boolean strict) {
    part.each("upsert", List.of("upsert", "read"), operation -> {});
    CheckFindings findings = new CheckFindings(part, strict);
    List<Integer> upserts = part.okByEnd("upsert");
    int first = upserts.isEmpty() ? -1 : upserts.getFirst();
    if (upserts.size() > 1) {
      findings.wrong(
          Reason.of("%s and %s both created the record.")
              .formatted(part.describe(first), part.describe(upserts.get(1))),
          upserts.get(1),
          first);
    }
    // Without an acknowledged upsert, the first read tells the id that one of unknown outcome made.
    Object id = first < 0 ? null : part.result(first);
    OptionalInt begin =
        part.named("upsert").filter(one -> !part.isFailed(one)).map(part::invoked).min();
    for (int read : part.okByEnd("read")) {
      boolean mayExist = begin.isPresent() && begin.getAsInt() < part.completed(read);
      List<?> ids = part.list(read).orElse(List.of());
      id = id == null && !ids.isEmpty() ? ids.getFirst() : id;
      Reason found = Reason.of("%s found the records %s").formatted(part.describe(read), ids);
      if (ids.size() > 1) {
        findings.wrong(Reason.of(found, ", but only one may exist."), read);
      } else if (ids.isEmpty()
          ? first >= 0 && part.completed(first) < part.invoked(read)
          : !mayExist || !ids.contains(id)) {
        findings.finding(
            Reason.of(found, ", but ", mayExist ? "the id is " + id : "none was created", "."),
            read);
      }
    }
    return findings;
  }
}
