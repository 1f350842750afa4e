package minos.check;

import java.util.List;
import java.util.function.Supplier;
import minos.history.Columns;

/**
 * Runs several checkers over one history and combines their verdicts. If a checker throws, its
 * verdict is unknown.
 */
public record ComposedChecker(String name, List<Checker> checkers) implements Checker {

  @Override
  public Verdict check(Columns history, Budget budget) {
    List<Verdict> verdicts =
        checkers.stream()
            .map(checker -> verdictOrUnknown(checker.name(), () -> checker.check(history, budget)))
            .toList();
    return Verdict.of(name, verdicts);
  }

  /**
   * Returns the verdict, or unknown if the checker throws an exception.
   *
   * @param checkerName the checker's name
   */
  public static Verdict verdictOrUnknown(String checkerName, Supplier<Verdict> check) {
    try {
      return check.get();
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      return Verdict.unknown(checkerName, "The checker failed: " + e + ".");
    }
  }
}
