package minos.outcome;

import java.util.Locale;
import minos.check.Validity;
import minos.check.anomaly.Isolation;

/**
 * The first words of a report, such as {@code NOT LINEARIZABLE} or {@code SERVER FAILED}.
 *
 * @param validity decides the exit code
 */
public record Headline(Validity validity, String text) {
  public static final String LINEARIZABLE = "linearizable";

  /** The checker's name if it is a consistency model; otherwise {@code valid}. */
  public static String checkedProperty(String checker) {
    boolean isConsistencyModel =
        checker.equals(LINEARIZABLE) || Isolation.named(checker).isPresent();
    return isConsistencyModel ? checker : "valid";
  }

  /** The headline for a verdict on a {@link #checkedProperty}. */
  public static Headline of(Validity validity, String property) {
    String name = property.toUpperCase(Locale.ROOT);
    return new Headline(
        validity,
        switch (validity) {
          case VALID -> name;
          case UNKNOWN -> "UNKNOWN";
          case INVALID -> "NOT " + name;
        });
  }
}
