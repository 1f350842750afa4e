package minos.check.aggregate.visibility;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import minos.check.proof.Reason;

/**
 * Checks the two workloads that Jepsen calls {@code dirty-read}. In one, a write sets all rows to a
 * value of its own, and no read may find that of a failed write. In the other, a write inserts an
 * element and a read succeeds if it finds one; each {@code strong-read} at the end must have all
 * elements that were written or found.
 */
public final class DirtyReadCheck {
  private static final String STRONG_READ = "strong-read";

  /** The names of all operations. */
  static final List<String> OPERATIONS = List.of("write", "read", "refresh", STRONG_READ);

  private DirtyReadCheck() {}

  /**
   * @param strict whether all rows of a read must have the same value
   */
  public static CheckFindings of(ObjectHistory part, boolean strict) {
    part.each("dirty-read", OPERATIONS, operation -> {});
    CheckFindings findings = new CheckFindings(part, strict);
    if (part.operations()
        .allMatch(one ->
            part.f(one).equals("write")
                || (part.f(one).equals("read") && part.argument(one) == null))) {
      checkRows(part, findings);
    } else {
      checkElements(part, findings);
    }
    return findings;
  }

  private static void checkRows(ObjectHistory part, CheckFindings findings) {
    Map<Object, Integer> writes = part.writes();
    for (int read : findings.requireReads()) {
      List<?> values = part.list(read).orElse(List.of()).stream().distinct().toList();
      for (Object value : values) {
        Integer write = writes.get(value);
        if (write != null && part.isFailed(write)) {
          findings.wrong(
              Reason.of("%s found %s, although %s had failed.")
                  .formatted(part.describe(read), value, part.describe(write)),
              read,
              write);
        }
      }
      if (values.size() > 1) {
        findings.finding(
            Reason.of("%s found the values of several writes: %s.")
                .formatted(part.describe(read), values),
            read);
      }
    }
  }

  private static void checkElements(ObjectHistory part, CheckFindings findings) {
    List<Integer> last = part.okByEnd(STRONG_READ);
    if (last.isEmpty()) {
      findings.unsure("Not checked: no strong-read completed.");
    }
    Map<Object, Integer> known = new LinkedHashMap<>();
    part.okByEnd("write").forEach(write -> known.putIfAbsent(part.element(write), write));
    part.okByEnd("read").forEach(read -> known.putIfAbsent(part.element(read), read));
    last.forEach(read ->
        part.list(read).orElse(List.of()).forEach(element -> known.putIfAbsent(element, read)));
    for (int read : last) {
      Set<Object> found = new HashSet<>(part.list(read).orElse(List.of()));
      List<Object> missing =
          known.keySet().stream().filter(element -> !found.contains(element)).toList();
      if (!missing.isEmpty()) {
        int witness = Objects.requireNonNull(known.get(missing.getFirst()));
        findings.wrong(
            Reason.of("%s lacks %s. The first is known from %s.")
                .formatted(
                    part.describe(read), ObjectHistory.some(missing), part.describe(witness)),
            read,
            witness);
      }
    }
  }
}
