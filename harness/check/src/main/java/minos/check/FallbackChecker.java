package minos.check;

import java.util.List;
import minos.history.Columns;

/**
 * Tries equivalent checkers in order, and returns the first definite verdict. If all are unknown,
 * returns the first checker's verdict.
 *
 * @param checkers fastest first; they never contradict each other
 */
public record FallbackChecker(String name, List<Checker> checkers) implements Checker {

  @Override
  public Verdict check(Columns history, Budget budget) {
    Verdict firstVerdict =
        ComposedChecker.verdictOrUnknown(name, () -> checkers.getFirst().check(history, budget));
    Verdict verdict = firstVerdict;
    for (int next = 1; next < checkers.size() && isUnknown(verdict); next++) {
      Checker fallback = checkers.get(next);
      verdict = ComposedChecker.verdictOrUnknown(name, () -> fallback.check(history, budget));
    }
    return isUnknown(verdict) ? firstVerdict : verdict;
  }

  private static boolean isUnknown(Verdict verdict) {
    return verdict.validity() == Validity.UNKNOWN;
  }

  @Override
  public Checker brief() {
    return new FallbackChecker(name, checkers.stream().map(Checker::brief).toList());
  }
}
