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
    List<Verdict> verdicts = new ArrayList<>();
    for (ObjectHistory history : ObjectHistory.byKey(columns)) {
      int keyIndex = verdicts.size();
      Object key = columns.keyAt(keyIndex);
      verdicts.add(checkObject(key == null ? name : name + " key " + key, history));
    }
    return verdicts.size() == 1 ? verdicts.getFirst() : Verdict.of(name, verdicts);
  }

  private Verdict checkObject(String checkerName, ObjectHistory history) {
    try {
      return objectCheck.apply(history).verdict(checkerName);
    } catch (IllegalArgumentException | ArithmeticException e) {
      return Verdict.unknown(checkerName, "Not checked: %s.".formatted(e.getMessage()));
    }
  }
}
