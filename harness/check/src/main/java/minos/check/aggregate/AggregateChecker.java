package minos.check.aggregate;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Verdict;
import minos.history.Columns;

/**
 * Runs a Jepsen-style aggregate check, such as comparing the added elements with the elements read.
 *
 * @param byKey whether each key is checked separately
 * @param objectCheck checks one object; throws IllegalArgumentException for an unknown operation
 */
record AggregateChecker(
    String name, boolean byKey, Function<ObjectHistory, CheckFindings> objectCheck)
    implements Checker {

  @Override
  public Verdict check(Columns columns, Budget budget) {
    if (columns.size() == 0) {
      return Verdict.unknown(name, "Not checked: the history has no client operations.");
    }
    if (!byKey) {
      return checkObject(name, ObjectHistory.whole(columns));
    }
    List<Verdict> parts = new ArrayList<>();
    for (ObjectHistory history : ObjectHistory.byKey(columns)) {
      int keyIndex = parts.size();
Object key = columns.keyAt(keyIndex);
      parts.add(checkObject(key == null ? name : name + " key " + key, history));
    }
    return parts.size() == 1 ? parts.getFirst() : Verdict.of(name, parts);
  }

  private Verdict checkObject(String checkerName, ObjectHistory history) {
    try {
      return objectCheck.apply(history).verdict(checkerName);
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Verdict.unknown(checkerName, "Not checked: %s.".formatted(e.getMessage()));
    }
  }
}
