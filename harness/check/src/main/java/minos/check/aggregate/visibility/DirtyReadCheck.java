package minos.check.aggregate.visibility;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;

/**
 * Checks the two workloads that Jepsen calls {@code dirty-read}. In the first, a write sets all
 * rows to a unique value, and no read may return the value of a failed write. In the second, a
 * write inserts an element and a read succeeds if it finds its element; each {@code strong-read} at
 * the end must return all elements that were written or found.
 */
public final class DirtyReadCheck {
  private static final String STRONG_READ = "strong-read";

  static final List<String> OPERATIONS = List.of("write", "read", "refresh", STRONG_READ);

  private DirtyReadCheck() {}

  /**
   * Checks a history of either workload.
   *
   * @param strict whether all rows of a read must have the same value
   */
  public static CheckFindings run(ObjectHistory history, boolean strict) {
    history.requireSupportedOperations("dirty-read", OPERATIONS);
    CheckFindings findings = new CheckFindings(history, strict);
    boolean isRowWorkload =
        history
            .operations()
            .allMatch(op ->
                history.f(op).equals("write")
                    || (history.f(op).equals("read") && history.argument(op) == null));
    if (isRowWorkload) {
      checkRows(history, findings);
    } else {
      checkElements(history, findings);
    }
    return findings;
  }

  private static void checkRows(ObjectHistory history, CheckFindings findings) {
    Map<Object, Integer> writes = history.writesByElement();
    for (int read : findings.okReadsOrAddDoubt()) {
      List<?> values = history.resultElements(read).stream().distinct().toList();
      for (Object value : values) {
        Integer write = writes.get(value);
        if (write != null && history.isFailed(write)) {
          findings.report(
              "%s found %s, although %s had failed.",
              history.describe(read), value, history.describe(write));
        }
      }
      if (values.size() > 1) {
        findings.reportOrNote(
            "%s found the values of several writes: %s.", history.describe(read), values);
      }
    }
  }

  private static void checkElements(ObjectHistory history, CheckFindings findings) {
    List<Integer> strongReads = history.okOperationsInCompletionOrder(STRONG_READ);
    if (strongReads.isEmpty()) {
      findings.addDoubt("Not checked: no strong-read completed.");
    }
    // For each element, an operation that proves it was inserted.
    Map<Object, Integer> provenBy = new LinkedHashMap<>();
    history
        .okOperationsInCompletionOrder("write")
        .forEach(write -> provenBy.putIfAbsent(history.nonNullArgument(write), write));
    history
        .okOperationsInCompletionOrder("read")
        .forEach(read -> provenBy.putIfAbsent(history.nonNullArgument(read), read));
    strongReads.forEach(read ->
        history.resultElements(read).forEach(element -> provenBy.putIfAbsent(element, read)));
    for (int read : strongReads) {
      Set<Object> elementsRead = new HashSet<>(history.resultElements(read));
      List<Object> missing =
          provenBy.keySet().stream().filter(element -> !elementsRead.contains(element)).toList();
      if (!missing.isEmpty()) {
        int provingOperation = Objects.requireNonNull(provenBy.get(missing.getFirst()));
        findings.report(
            "%s lacks %s. The first is known from %s.",
            history.describe(read),
            ObjectHistory.summarize(missing),
            history.describe(provingOperation));
      }
    }
  }
}
