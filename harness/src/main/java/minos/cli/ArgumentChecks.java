package minos.cli;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks that many options have in common. */
public final class ArgumentChecks {
  private ArgumentChecks() {}

  /**
   * Parses or looks up what the user gave.
   *
   * @param prefix of the message, such as the option
   * @throws BadArguments in place of an {@link IllegalArgumentException}
   */
  public static <T> T parsed(String prefix, Supplier<T> parser) throws BadArguments {
    try {
      return parser.get();
    } catch (IllegalArgumentException e) {
      throw new BadArguments(prefix + e.getMessage());
    }
  }

  /**
   * @param value null if the option was not given
   */
  public static void requirePositive(String option, @Nullable Integer value) throws BadArguments {
    BadArguments.unless(value == null || value >= 1, option + " " + value + ": must be at least 1");
  }
}
