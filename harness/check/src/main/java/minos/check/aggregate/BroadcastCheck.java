package minos.check.aggregate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.check.proof.Reason;

/**
 * Checks that every node eventually has all broadcast messages, or all added elements. The {@link
 * FinalReads}, after all faults were healed, must find on every node each element that was
 * acknowledged or read. No read may find an element that nobody sent, and only Maelstrom's reads
 * may contain duplicates. Earlier reads may lack elements.
 */
final class BroadcastCheck {
  private static final List<String> ADDS = List.of("broadcast", "add");
  private static final List<String> OPERATIONS =
      List.of("broadcast", "add", "read", FinalReads.READ_ALL);

  private final ObjectHistory history;
  private final AddOperationFinder additions;
  private final CheckFindings findings;
  private final List<Integer> reads = new ArrayList<>();

  /** For each element, the operation whose completion first proves that the element was added. */
  private final Map<Object, Integer> provenBy = new HashMap<>();

  private BroadcastCheck(ObjectHistory history) {
    this.history = history;
    this.findings = new CheckFindings(history);
    this.additions = new AddOperationFinder(history);
  }

  static CheckFindings of(ObjectHistory history) {
    BroadcastCheck delivery = new BroadcastCheck(history);
    history.validateEach("broadcast", OPERATIONS, delivery::collect);
    delivery.checkDelivery();
    return delivery.findings;
  }

  private void collect(int operation) {
    if (ADDS.contains(history.f(operation))) {
      additions.add(operation);
    } else if (history.isOk(operation)
        && history.f(operation).equals("read")
        && history.resultList(operation).isPresent()) {
      reads.add(operation);
    }
  }

  private void checkDelivery() {
    additions.acknowledged().forEach(this::recordProof);
    List<FinalReads.FinalValue> finalValues = FinalReads.of(history);
    boolean mayRepeat = !finalValues.isEmpty() && !history.has(FinalReads.READ_ALL);
    for (int read : reads) {
      List<?> list = history.resultList(read).orElseThrow();
      additions.checkRead(read, mayRepeat ? list.stream().distinct().toList() : list, findings);
      list.forEach(element -> recordProof(element, read));
    }
    if (finalValues.isEmpty()) {
      findings.addDoubt("Not checked: no final read of all nodes completed.");
    } else if (provenBy.isEmpty()) {
      findings.addDoubt("Not checked: no message was acknowledged or read.");
    } else {
      finalValues.forEach(this::checkDelivery);
    }
  }

  private void recordProof(Object element, int operation) {
    provenBy.merge(element, operation, history::firstCompleted);
  }

  private void checkDelivery(FinalReads.FinalValue finalValue) {
    int read = finalValue.read();
    boolean isOneNode = history.f(read).equals("read");
    if (!((isOneNode && finalValue.value() == null ? List.of() : finalValue.value())
        instanceof List<?> list)) {
      throw history.badInput(read, finalValue.node() + " has no list, but " + finalValue.value());
    }
    if (!isOneNode) {
      additions.checkRead(read, list, findings);
    }
    Set<Object> found = new HashSet<>(list);
    List<Map.Entry<Object, Integer>> missing =
        provenBy.entrySet().stream()
            .filter(proof -> !found.contains(proof.getKey()))
            .filter(proof -> history.completed(proof.getValue()) < history.invoked(read))
            .sorted(Map.Entry.comparingByValue())
            .toList();
    if (!missing.isEmpty()) {
      int proof = missing.getFirst().getValue();
      findings.addViolation(
          Reason.of(
                  "%s never received %s. For example, %s was certainly sent by %s, but %s did not"
                      + " find it there.")
              .formatted(
                  finalValue.node(),
                  ObjectHistory.summarize(missing.stream().map(Map.Entry::getKey).toList()),
                  missing.getFirst().getKey(),
                  history.describe(proof),
                  history.describe(read)),
          read,
          proof);
    }
  }
}
