package minos.check.aggregate;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.check.proof.Reason;

/**
 * Jepsen's {@code set} checker: compares the last completed read with all adds. The read must
 * contain every acknowledged element, even if the add completed during or after the read. Every
 * element in the read needs a matching add, but a failed add is enough.
 */
final class SetCheck {
  private static final List<String> OPERATIONS = List.of("add", "read");

  private final ObjectHistory history;
  private final AddsByElement additions;
  private final CheckFindings findings;

  private SetCheck(ObjectHistory history, boolean strict) {
    this.history = history;
    this.additions = new AddsByElement(history);
    this.findings = new CheckFindings(history, strict);
  }

  /**
   * Checks the history of a set.
   *
   * @param strict whether to also check every read against the adds so far
   */
  static CheckFindings run(ObjectHistory history, boolean strict) {
    history.requireSupportedOperations("set", OPERATIONS);
    SetCheck check = new SetCheck(history, strict);
    history.operationsNamed("add").forEach(check.additions::recordAdd);
    List<Integer> reads = check.findings.okReadsOrAddDoubt();
    if (!reads.isEmpty()) {
      check.checkReads(reads);
    }
    return check.findings;
  }

  private void checkReads(List<Integer> reads) {
    int lastRead = reads.getLast();
    if (history.resultList(lastRead).isEmpty()) {
      findings.addDoubt(
          Reason.format("Not checked: the last read, %s, found nil.", history.describe(lastRead)));
      return;
    }
    Set<Object> finalElements = new HashSet<>(history.resultList(lastRead).get());
    reportLost(lastRead, finalElements);
    boolean hasUnexpected = reportUnexpected(lastRead, finalElements);
    // Skip the last read if its unexpected elements were just reported.
    List<Integer> readsToCheck = hasUnexpected ? reads.subList(0, reads.size() - 1) : reads;
    for (int read : readsToCheck) {
      additions.checkRead(read, history.resultElements(read), findings);
    }
  }

  private void reportLost(int read, Set<Object> finalElements) {
    Map<Object, Integer> lost = additions.acknowledgedAdds();
    lost.keySet().removeAll(finalElements);
    if (lost.isEmpty()) {
      return;
    }
    int firstLostAdd = lost.values().stream().min(Integer::compare).orElseThrow();
    boolean readTooEarly =
        lost.values().stream().allMatch(add -> history.completedAt(add) > history.invokedAt(read));
    findings.addViolation(
        Reason.format(
            "Lost: %s. For example, %s was acknowledged, but the last read, %s, lacks its"
                + " element.%s",
            ObjectHistory.summarize(List.copyOf(lost.keySet())),
            history.describe(firstLostAdd),
            history.describe(read),
            readTooEarly
                ? " But that read began before the add was acknowledged, so the set may be"
                    + " right: end the test with a read that begins after all adds."
                : ""),
        read,
        firstLostAdd);
  }

  /** Reports the elements that nobody tried to add. Returns whether there are any. */
  private boolean reportUnexpected(int read, Set<Object> finalElements) {
    List<Object> unexpected =
        finalElements.stream().filter(element -> !additions.wasAttempted(element)).toList();
    if (!unexpected.isEmpty()) {
      findings.report(
          "The last read, %s, found %s that nobody tried to add.",
          history.describe(read), ObjectHistory.summarize(unexpected));
    }
    return !unexpected.isEmpty();
  }
}
