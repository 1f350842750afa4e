package minos.history.convert;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import minos.history.Op;
import minos.history.order.ProcessOrder;

/**
 * Counts details that a format cannot represent but that do not affect the verdict, such as times.
 */
final class ConversionLosses {
  /** With these, Jepsen marks its final reads and the order of its causal workload. */
  private static final Set<String> CHECKED_FIELDS = Set.of("final?", "link");

  private final Map<String, Long> counts = new TreeMap<>();

  /**
   * Counts an extra field that the format has no place for.
   *
   * @throws NotRepresentableException if a check depends on that field
   */
  void addField(Op op, String name) throws NotRepresentableException {
    if (CHECKED_FIELDS.contains(name)) {
      throw new NotRepresentableException(
          op, "the verdict may depend on the field " + name + "; convert to jsonl, edn or csv");
    }
    if (name.equals(ProcessOrder.FIELD)) {
      throw new NotRepresentableException(
          op,
          "several clients begin an operation exactly when their previous one ends; convert to"
              + " jsonl, edn or csv, or let those overlap with --fields ties=concurrent");
    }
    add("omits field " + name);
  }

  void add(String kind) {
    counts.merge(kind, 1L, Long::sum);
  }

  /**
   * One line for each kind of loss: the format's name, the kind ("omits nemesis events") and the
   * count.
   */
  List<String> notes(String format) {
    List<String> notes = new ArrayList<>();
    counts.forEach((kind, count) -> notes.add("%s %s (%,d)".formatted(format, kind, count)));
    return notes;
  }
}
