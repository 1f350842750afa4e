package minos.recorded;

import minos.check.Validity;
import minos.check.Verdict;
import minos.history.Columns;

/**
 * A verdict, with the checker and the reading of the history that it is about.
 *
 * @param isDecided false if the verdict is unknown because it depends on a guess
 */
public record Decision(ChosenChecker choice, Columns columns, Verdict verdict, boolean isDecided) {
  public Decision(ChosenChecker choice, Columns columns, Verdict verdict) {
    this(choice, columns, verdict, /* isDecided= */ true);
  }

  Validity validity() {
    return verdict.validity();
  }

  Decision withVerdict(Verdict newVerdict) {
    return new Decision(choice, columns, newVerdict, isDecided);
  }

  /** An unknown verdict; the reason names the option that settles it. */
  Decision undecided(String reason) {
    return new Decision(
        choice, columns, Verdict.unknown(verdict.checker(), reason), /* isDecided= */ false);
  }
}
