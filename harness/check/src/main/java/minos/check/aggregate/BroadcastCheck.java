package minos.check.aggregate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.check.proof.Reason;

/**
 * Checks that every node eventually has all broadcast messages (or added elements). After all
 * faults are healed, the {@link FinalReads} must find every acknowledged or observed element on
 * every node. Earlier reads may miss elements. No read may return an unsent element. Duplicates are
 * allowed only in histories recorded by Maelstrom.
 */
final class BroadcastCheck {
  private static final List<String> ADDS = List.of("broadcast", "add");
  private static final List<String> OPERATIONS =
      List.of("broadcast", "add", "read", FinalReads.READ_ALL);

  private final ObjectHistory history;
  private final AddsByElement additions;
  private final CheckFindings findings;
  private final List<Integer> plainReads = new ArrayList<>();

  /**
   * For each element, the earliest-completing operation that proves it was added: its add, or a
   * read.
   */
  private final Map<Object, Integer> proofByElement = new HashMap<>();

  private BroadcastCheck(ObjectHistory history) {
    this.history = history;
    this.findings = new CheckFindings(history);
    this.additions = new AddsByElement(history);
  }

  static CheckFindings run(ObjectHistory history) {
    if (history.hasOperation("publish")) {
      return StreamCheck.run(history);
    }
    BroadcastCheck check = new BroadcastCheck(history);
    history.validateEach("broadcast", OPERATIONS, check::collect);
    check.checkDelivery();
    return check.findings;
  }

  private void collect(int operation) {
    if (ADDS.contains(history.f(operation))) {
      additions.recordAdd(operation);
    } else if (history.isOk(operation)
        && history.f(operation).equals("read")
        && history.resultList(operation).isPresent()) {
      plainReads.add(operation);
    }
  }

  private void checkDelivery() {
    additions.acknowledgedAdds().forEach(this::recordProof);
    List<FinalReads.FinalValue> finalValues = FinalReads.finalValues(history);
    // Minos records one final "read-all" of all nodes; Maelstrom records a plain "read" for each.
    boolean isFromMaelstrom = !finalValues.isEmpty() && !history.hasOperation(FinalReads.READ_ALL);
    for (int read : plainReads) {
      List<?> list = history.resultList(read).orElseThrow();
      additions.checkRead(
          read, isFromMaelstrom ? list.stream().distinct().toList() : list, findings);
      list.forEach(element -> recordProof(element, read));
    }
    if (finalValues.isEmpty()) {
      findings.addDoubt("Not checked: no final read of all nodes completed.");
    } else if (proofByElement.isEmpty()) {
      findings.addDoubt("Not checked: no message was acknowledged or read.");
    } else {
      finalValues.forEach(this::checkFinalValue);
    }
  }

  private void recordProof(Object element, int operation) {
    proofByElement.merge(element, operation, history::whicheverCompletedFirst);
  }

  private void checkFinalValue(FinalReads.FinalValue finalValue) {
    int read = finalValue.read();
    boolean isPlainRead = history.f(read).equals("read");
    Object value = isPlainRead && finalValue.value() == null ? List.of() : finalValue.value();
    if (!(value instanceof List<?> list)) {
      throw history.badInput(read, finalValue.node() + " has no list, but " + finalValue.value());
    }
    if (!isPlainRead) { // checkDelivery has already checked the plain reads.
      additions.checkRead(read, list, findings);
    }
    Set<Object> elementsRead = new HashSet<>(list);
    List<Map.Entry<Object, Integer>> missing =
        proofByElement.entrySet().stream()
            .filter(proof -> !elementsRead.contains(proof.getKey()))
            .filter(proof -> history.precedes(proof.getValue(), read))
            .sorted(Map.Entry.comparingByValue())
            .toList();
    if (!missing.isEmpty()) {
      int provingOperation = missing.getFirst().getValue();
      findings.addViolation(
          Reason.format(
              "%s never received %s. For example, %s was certainly sent by %s, but %s did not"
                  + " find it there.",
              finalValue.node(),
              ObjectHistory.summarize(missing.stream().map(Map.Entry::getKey).toList()),
              missing.getFirst().getKey(),
              history.describe(provingOperation),
              history.describe(read)),
          read,
          provingOperation);
    }
  }
}
