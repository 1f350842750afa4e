package minos.cluster;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fault at a system call that a server makes on its files.
 *
 * @param kind the call, the pattern of its file, and the call before it on such a file: {@code
 *     fsync wal/*.log after write}; or {@link #ANY} with a seed, for the server to choose one
 * @param isAfter whether the call takes place first
 * @param holdMillis how long its thread is held while the others go on
 * @param atStart whether the server is restarted first, so that the call may be one of its recovery
 */
public record CallPoint(String kind, boolean isAfter, long holdMillis, Then then, boolean atStart) {
  public static final String ANY = "any call by ";

  private static final Pattern FORM =
      Pattern.compile(
          "(restart; )?(before|after) '(.{1,400})'; hold (\\d{1,5}) ms; (kill|power loss|go on)");

  /** What happens after the hold. */
  public enum Then {
    KILL,
    POWER_LOSS,
    GO_ON;

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** Reads a {@link #label}. */
  public static Optional<CallPoint> parse(String text) {
    return Optional.of(FORM.matcher(text))
        .filter(Matcher::matches)
        .map(parts ->
            new CallPoint(
                parts.group(3),
                parts.group(2).equals("after"),
                Long.parseLong(parts.group(4)),
                Then.valueOf(parts.group(5).toUpperCase(Locale.ROOT).replace(' ', '_')),
                parts.group(1) != null));
  }

  /** Formats {@code before 'rename *.snap after fsync'; hold 40 ms; kill}. */
  public String label() {
    return "%s%s '%s'; hold %d ms; %s"
        .formatted(
            atStart ? "restart; " : "",
            isAfter ? "after" : "before",
            kind,
            holdMillis,
            then.label());
  }

  public CallPoint at(String chosen) {
    return new CallPoint(chosen, isAfter, holdMillis, then, atStart);
  }
}
