package minos.check;

import java.util.List;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;

/** Creates verdicts whose reason refers to operations. */
public final class Verdicts {
  private Verdicts() {}

  public static Verdict invalid(String checker, Reason reason) {
    return new Verdict(Validity.INVALID, checker, Reasons.of(reason), List.of());
  }

  public static Verdict unknown(String checker, Reason reason) {
    return new Verdict(Validity.UNKNOWN, checker, Reasons.of(reason), List.of());
  }
}
