package minos.check.aggregate.visibility;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;

/**
 * Checks Jepsen's workload {@code causal-reverse}. Each write inserts an element, and a read
 * returns all elements. If write A completed before write B began, a read that sees B must also see
 * A.
 */
public final class CausalReverseCheck {
  private CausalReverseCheck() {}

  /**
   * Checks the history of one key.
   *
   * @param strict whether it is a violation, rather than a note, to read an element that nobody
   *     wrote or whose write failed
   */
  public static CheckFindings run(ObjectHistory history, boolean strict) {
    CheckFindings findings = new CheckFindings(history, strict);
    history.requireSupportedOperations("causal-reverse", List.of("write", "read"));
    Map<Object, Integer> writeByElement = history.writesByElement();
    List<Integer> acknowledgedWrites = history.okOperationsInCompletionOrder("write");
    for (int read : history.okOperationsInCompletionOrder("read")) {
      Set<Object> elementsRead = new HashSet<>(history.resultElements(read));
      int lastSeenWrite = -1; // operations are numbered in order of invocation
      for (Object element : elementsRead) {
        Integer write = writeByElement.get(element);
        if (write == null || history.isFailed(write)) {
          findings.reportOrNote(
              "%s found %s, %s.",
              history.describe(read),
              element,
              write == null ? "which nobody wrote" : "whose write failed");
        }
        if (write != null) {
          lastSeenWrite = Math.max(lastSeenWrite, write);
        }
      }
      if (lastSeenWrite < 0) {
        continue;
      }
      int laterWrite = lastSeenWrite;
      acknowledgedWrites.stream()
          .takeWhile(write -> history.precedes(write, laterWrite))
          .filter(write -> !elementsRead.contains(history.nonNullArgument(write)))
          .findFirst()
          .ifPresent(missed ->
              findings.report(
                  "%s found %s, but not %s, although %s had completed before %s began.",
                  history.describe(read),
                  history.nonNullArgument(laterWrite),
                  history.nonNullArgument(missed),
                  history.describe(missed),
                  history.describe(laterWrite)));
    }
    return findings;
  }
}
