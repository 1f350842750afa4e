package minos.link;

import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Locale;

/** Checks and prints fractions from 0 to 1. */
public final class Fractions {
  private Fractions() {}

  /**
   * Checks that a value is between 0 and 1.
   *
   * @throws IllegalArgumentException if it is out of range
   */
  public static void requireFraction(String name, double fraction) {
    if (!(fraction >= 0 && fraction <= 1)) { // also rejects NaN
      throw new IllegalArgumentException(name + " is a fraction from 0 to 1, not " + fraction);
    }
  }

  /** Formats a fraction for users: {@code 0.2 %}. */
  public static String percent(double fraction) {
    return new DecimalFormat("0.###", DecimalFormatSymbols.getInstance(Locale.ROOT))
            .format(100 * fraction)
        + " %";
  }
}
