package minos.check.aggregate;

import java.util.HashSet;
import java.util.LinkedHashMap;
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

  private SetCheck() {}

  /**
   * @param strict whether every read is checked against the additions by then
   */
  static CheckFindings of(ObjectHistory part, boolean strict) {
    AddOperationFinder added = new AddOperationFinder(part);
    part.each(
        "set",
        KNOWN,
        operation -> {
          if (part.f(operation).equals("add")) {
            added.add(operation);
          }
        });
    CheckFindings tally = new CheckFindings(part, strict);
    List<Integer> reads = part.okByEnd("read");
    if (reads.isEmpty()) {
      tally.unsure("Not checked: no read completed.");
      return tally;
    }
    int last = reads.getLast();
    if (part.list(last).isEmpty()) {
      tally.unsure(
          Reason.of("Not checked: the last read, %s, found nil.").formatted(part.describe(last)));
      return tally;
    }
    Set<Object> found = new HashSet<>(part.list(last).get());
    lost(part, added, last, found, tally);
    boolean unexpected = unexpected(part, added, last, found, tally);
    for (int read : unexpected ? reads.subList(0, reads.size() - 1) : reads) {
      added.refuse(read, part.list(read).orElse(List.of()), tally);
    }
    return tally;
  }

  private static void lost(
      ObjectHistory part,
      AddOperationFinder added,
      int read,
      Set<Object> found,
      CheckFindings tally) {
    Map<Object, Integer> lost = new LinkedHashMap<>();
    added
        .elements()
        .forEach((element, of) ->
            of.done()
                .filter(add -> !found.contains(element))
                .ifPresent(add -> lost.put(element, add)));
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

  private static boolean unexpected(
      ObjectHistory part,
      AddOperationFinder added,
      int read,
      Set<Object> found,
      CheckFindings tally) {
    List<Object> unexpected =
        found.stream().filter(element -> !added.elements().containsKey(element)).toList();
    if (!unexpected.isEmpty()) {
      tally.wrong(
          Reason.of("The last read, %s, found %s that nobody tried to add.")
              .formatted(part.describe(read), ObjectHistory.some(unexpected)),
          read);
    }
    return !unexpected.isEmpty();
  }
}
