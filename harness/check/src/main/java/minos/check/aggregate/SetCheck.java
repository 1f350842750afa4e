package minos.check.aggregate;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.check.proof.Reason;

/**
 * Jepsen's {@code set} checker: compares the read that ended last with all additions. It must find
 * every acknowledged element, even if its addition ended during the read or after it, and no
 * element that nobody tried to add. A failed addition counts as tried.
 */
final class SetCheck {
  private static final List<String> KNOWN = List.of("add", "read");

  private final ObjectHistory part;
  private final AddOperationFinder added;
  private final CheckFindings tally;

  private SetCheck(ObjectHistory part, boolean strict) {
    this.part = part;
    this.added = new AddOperationFinder(part);
    this.tally = new CheckFindings(part, strict);
  }

  /**
   * @param strict whether every read is checked against the additions by then
   */
  static CheckFindings of(ObjectHistory part, boolean strict) {
    part.each("set", KNOWN, operation -> {});
    SetCheck set = new SetCheck(part, strict);
    part.named("add").forEach(set.added::add);
    List<Integer> reads = set.tally.requireReads();
    if (!reads.isEmpty()) {
      set.judge(reads);
    }
    return set.tally;
  }

  private void judge(List<Integer> reads) {
    int last = reads.getLast();
    if (part.list(last).isEmpty()) {
      tally.unsure(
          Reason.of("Not checked: the last read, %s, found nil.").formatted(part.describe(last)));
      return;
    }
    Set<Object> found = new HashSet<>(part.list(last).get());
    lost(last, found);
    boolean unexpected = unexpected(last, found);
    for (int read : unexpected ? reads.subList(0, reads.size() - 1) : reads) {
      added.refuse(read, part.list(read).orElse(List.of()), tally);
    }
  }

  private void lost(int read, Set<Object> found) {
    Map<Object, Integer> lost = added.acknowledged();
    lost.keySet().removeAll(found);
    if (lost.isEmpty()) {
      return;
    }
    int first = lost.values().stream().min(Integer::compare).orElseThrow();
    boolean late = lost.values().stream().allMatch(add -> part.completed(add) > part.invoked(read));
    tally.wrong(
        Reason.of(
                "Lost: %s. For example, %s was acknowledged, but the last read, %s, lacks its"
                    + " element.%s")
            .formatted(
                ObjectHistory.some(List.copyOf(lost.keySet())),
                part.describe(first),
                part.describe(read),
                late
                    ? " But that read began before the add was acknowledged, so the set may be"
                        + " right: end the test with a read that begins after all adds."
                    : ""),
        read,
        first);
  }

  private boolean unexpected(int read, Set<Object> found) {
    List<Object> unexpected = found.stream().filter(element -> !added.wasTried(element)).toList();
    if (!unexpected.isEmpty()) {
      tally.wrong(
          Reason.of("The last read, %s, found %s that nobody tried to add.")
              .formatted(part.describe(read), ObjectHistory.some(unexpected)),
          read);
    }
    return !unexpected.isEmpty();
  }
}
