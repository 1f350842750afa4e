package minos.cli;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks that many options have in common. */
public final class ArgumentChecks {
  private ArgumentChecks() {}

  /**
   * Parses or looks up a value from the user.
   *
   * @param prefix the start of the error message, such as the option name
   * @throws BadArguments in place of an {@link IllegalArgumentException}
   */
  public static <T> T parseOrReject(String prefix, Supplier<T> parser) throws BadArguments {
    try {
      return parser.get();
    } catch (IllegalArgumentException e) {
      throw new BadArguments(prefix + e.getMessage());
    }
  }

  /**
   * Rejects a value below 1.
   *
   * @param value null if the option was not given
   */
  public static void requirePositive(String option, @Nullable Integer value) throws BadArguments {
    BadArguments.unless(value == null || value >= 1, option + " " + value + ": must be at least 1");
  }
}
