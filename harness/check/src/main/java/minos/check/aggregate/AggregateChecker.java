package minos.check.aggregate;

import java.util.ArrayList;
import java.util.List;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Verdict;
import minos.history.Columns;

/**
 * Runs an aggregate check on each object, such as a comparison of all added with all read elements.
 *
 * @param byKey whether objects are checked separately
 */
record AggregateChecker(String name, boolean byKey, Count count) implements Checker {

  /** Checks one object. */
  interface Count {
    /**
     * @throws IllegalArgumentException if the check does not know an operation
     */
    CheckFindings of(ObjectHistory part);
  }

  @Override
  public Verdict check(Columns columns, Budget budget) {
    if (columns.size() == 0) {
      return Verdict.unknown(name, "Not checked: the history has no client operations.");
    }
    if (!byKey) {
      return judge(name, ObjectHistory.whole(columns));
    }
    List<Verdict> parts = new ArrayList<>();
    for (ObjectHistory part : ObjectHistory.byKey(columns)) {
      Object key = columns.keyAt(parts.size());
      parts.add(judge(key == null ? name : name + " key " + key, part));
    }
    return parts.size() == 1 ? parts.getFirst() : Verdict.of(name, parts);
  }

  private Verdict judge(String as, ObjectHistory part) {
    try {
      return count.of(part).verdict(as);
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Verdict.unknown(as, "Not checked: %s.".formatted(e.getMessage()));
    }
  }
}
