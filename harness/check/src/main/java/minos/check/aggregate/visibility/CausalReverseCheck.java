package minos.check.aggregate.visibility;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import minos.check.proof.Reason;

/**
 * Checks Jepsen's workload {@code causal-reverse}. Each write inserts an element, and a read
 * returns all. A read that finds an element must also find those whose writes had completed before
 * the write of that element began.
 */
public final class CausalReverseCheck {
  private CausalReverseCheck() {}

  /**
   * @param strict whether reads may find only elements that were written
   */
  public static CheckFindings of(ObjectHistory part, boolean strict) {
    CheckFindings findings = new CheckFindings(part, strict);
    part.each("causal-reverse", List.of("write", "read"), operation -> {});
    Map<Object, Integer> writes = part.writes();
    List<Integer> acknowledged = part.okByEnd("write");
    for (int read : part.okByEnd("read")) {
      Set<Object> found = new HashSet<>(part.list(read).orElse(List.of()));
      int last = -1;
      for (Object element : found) {
        Integer write = writes.get(element);
        if (write == null || part.isFailed(write)) {
          findings.finding(
              Reason.of("%s found %s, %s.")
                  .formatted(
                      part.describe(read),
                      element,
                      write == null ? "which nobody wrote" : "whose write failed"),
              read);
        }
        last = write == null ? last : Math.max(last, write);
      }
      int later = last;
      acknowledged.stream()
          .takeWhile(write -> later >= 0 && part.completed(write) < part.invoked(later))
          .filter(write -> !found.contains(part.element(write)))
          .findFirst()
          .ifPresent(missed ->
              findings.wrong(
                  Reason.of("%s found %s, but not %s, although %s had completed before %s began.")
                      .formatted(
                          part.describe(read),
                          part.element(later),
                          part.element(missed),
                          part.describe(missed),
                          part.describe(later)),
                  read,
                  missed,
                  later));
    }
    return findings;
  }
}
