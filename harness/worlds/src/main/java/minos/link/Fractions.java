package minos.link;

import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Locale;

/** Checks and prints fractions from 0 to 1. */
public final class Fractions {
  private Fractions() {}

  /**
   * @throws IllegalArgumentException if it is out of range
   */
  public static void require(String what, double share) {
    if (!(share >= 0 && share <= 1)) {
      throw new IllegalArgumentException(what + " is a fraction from 0 to 1, not " + share);
    }
  }

  /** Formats a fraction for users: {@code 0.2 %}. */
  public static String percent(double share) {
    return new DecimalFormat("0.###", DecimalFormatSymbols.getInstance(Locale.ROOT))
            .format(100 * share)
        + " %";
  }
}
