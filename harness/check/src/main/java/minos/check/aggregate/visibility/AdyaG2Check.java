package minos.check.aggregate.visibility;

import java.util.List;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import minos.check.proof.Reason;

/**
 * Checks Jepsen's test of Adya's anomaly G2: two transactions each {@code insert} a row for a key
 * if they find none, into different tables. At most one of them may succeed, and no {@code read}
 * returns both rows.
 */
public final class AdyaG2Check {
  private AdyaG2Check() {}

  /**
   * @param inRealTime whether a read must find the row of an insert that ended before it began
   */
  public static CheckFindings of(ObjectHistory part, boolean inRealTime) {
    part.each("adya-g2", List.of("insert", "read"), operation -> {});
    if (part.operations()
        .anyMatch(insert -> part.columns().keyAt(part.columns().key(insert)) == null)) {
      throw part.wrong(0, "an insert takes [key, [id, id]], not " + part.argument(0));
    }
    CheckFindings findings = new CheckFindings(part);
    List<Integer> inserts = part.okByEnd("insert");
    if (inserts.size() > 1) {
      findings.wrong(
          Reason.of("%s and %s both succeeded, so neither saw the row of the other (G2).")
              .formatted(part.describe(inserts.get(0)), part.describe(inserts.get(1))),
          inserts.get(1),
          inserts.get(0));
    }
    part.okByEnd("read").stream()
        .filter(read -> inserts.size() < 2 && part.list(read).orElse(List.of()).size() > 1)
        .findFirst()
        .ifPresent(read ->
            findings.wrong(
                Reason.of(
                        "%s found the rows of both inserts, so neither saw that of the other (G2).")
                    .formatted(part.describe(read)),
                read));
    if (inRealTime && inserts.size() == 1) {
      int insert = inserts.getFirst();
      part.okByEnd("read").stream()
          .filter(read ->
              part.completed(insert) < part.invoked(read)
                  && !part.list(read).orElse(List.of()).contains(part.element(insert)))
          .findFirst()
          .ifPresent(read ->
              findings.wrong(
                  Reason.of("%s lacks the row of %s.")
                      .formatted(part.describe(read), part.describe(insert)),
                  read,
                  insert));
    }
    return findings;
  }
}
