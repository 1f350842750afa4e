package minos.check.aggregate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.check.proof.Reason;

/**
 * Checks that every node has all broadcast messages, or all added elements, in the end. All
 * elements whose addition was acknowledged, or that some read found, must be on every node in the
 * end, as the {@link FinalReads} find it after all faults were healed. No read may find an element
 * that nobody sent, or one twice, which only Maelstrom allows. Earlier reads may lack elements.
 */
final class BroadcastCheck {
  private static final List<String> ADDS = List.of("broadcast", "add");
  private static final List<String> KNOWN =
      List.of("broadcast", "add", "read", FinalReads.READ_ALL);

  private final ObjectHistory part;
  private final AddOperationFinder added;
  private final CheckFindings tally;
  private final List<Integer> reads = new ArrayList<>();

  /** For each element, the operation whose completion first proves that the element was added. */
  private final Map<Object, Integer> knownBy = new HashMap<>();

  private BroadcastCheck(ObjectHistory part) {
    this.part = part;
    this.tally = new CheckFindings(part);
    this.added = new AddOperationFinder(part);
  }

  static CheckFindings of(ObjectHistory part) {
    BroadcastCheck delivery = new BroadcastCheck(part);
    part.each("broadcast", KNOWN, delivery::operation);
    delivery.judge();
    return delivery.tally;
  }

  private void operation(int operation) {
    if (ADDS.contains(part.f(operation))) {
      added.add(operation);
    } else if (part.isOk(operation)
        && part.f(operation).equals("read")
        && part.list(operation).isPresent()) {
      reads.add(operation);
    }
  }

  private void judge() {
    added.acknowledged().forEach(this::known);
    List<FinalReads.Held> last = FinalReads.of(part);
    boolean mayRepeat = !last.isEmpty() && !part.has(FinalReads.READ_ALL);
    for (int read : reads) {
      List<?> list = part.list(read).orElseThrow();
      added.refuse(read, mayRepeat ? list.stream().distinct().toList() : list, tally);
      list.forEach(element -> known(element, read));
    }
    if (last.isEmpty()) {
      tally.unsure("Not checked: no final read of all nodes completed.");
    } else if (knownBy.isEmpty()) {
      tally.unsure("Not checked: no message was acknowledged or read.");
    } else {
      last.forEach(this::judge);
    }
  }

  private void known(Object element, int operation) {
    knownBy.merge(element, operation, part::earlierEnd);
  }

  private void judge(FinalReads.Held held) {
    int read = held.read();
    boolean isOneNode = part.f(read).equals("read");
    if (!((isOneNode && held.value() == null ? List.of() : held.value()) instanceof List<?> list)) {
      throw part.wrong(read, held.node() + " has no list, but " + held.value());
    }
    if (!isOneNode) {
      added.refuse(read, list, tally);
    }
    Set<Object> found = new HashSet<>(list);
    List<Map.Entry<Object, Integer>> missing =
        knownBy.entrySet().stream()
            .filter(known -> !found.contains(known.getKey()))
            .filter(known -> part.completed(known.getValue()) < part.invoked(read))
            .sorted(Map.Entry.comparingByValue())
            .toList();
    if (!missing.isEmpty()) {
      int known = missing.getFirst().getValue();
      tally.wrong(
          Reason.of(
                  "%s never received %s. For example, %s was certainly sent by %s, but %s did not"
                      + " find it there.")
              .formatted(
                  held.node(),
                  ObjectHistory.some(missing.stream().map(Map.Entry::getKey).toList()),
                  missing.getFirst().getKey(),
                  part.describe(known),
                  part.describe(read)),
          read,
          known);
    }
  }
}
