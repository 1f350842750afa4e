package minos.cluster;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A fault at a system call that a server makes on its files.
 *
 * @param kind the call, the pattern of its file, and the call before it on such a file: {@code
 *     fsync wal/*.log after write}; or {@link #ANY} with a seed, for the server to choose one
 * @param isAfter whether the call takes place first
 * @param holdMillis how long its thread is held while the others go on
 */
public record CallPoint(String kind, boolean isAfter, long holdMillis, Then then, When when) {
  public static final String ANY = "any call by ";

  private static final Pattern LABEL_PATTERN =
      Pattern.compile(
          "(restart; |armed; |)(before|after) '(.{1,400})'; hold (\\d{1,5}) ms; (kill|power loss|go"
              + " on|fail)");

  /** What happens after the hold. */
  public enum Then {
    KILL,
    POWER_LOSS,
    GO_ON,
    /** The call fails with ENOSPC. */
    FAIL;

    public boolean kills() {
      return this == KILL || this == POWER_LOSS;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** When the fault waits for its call. */
  public enum When {
    /** At once, for a few seconds; later faults wait for it. */
    NOW(""),
    /** After a restart of the server, so that the call may be part of its recovery. */
    AFTER_RESTART("restart; "),
    /** Until the fault is healed. Later faults go on meanwhile, and may cause the call. */
    ARMED("armed; ");

    private final String prefix;

    When(String prefix) {
      this.prefix = prefix;
    }

    private static When withPrefix(String prefix) {
      return Stream.of(values()).filter(it -> it.prefix.equals(prefix)).findFirst().orElseThrow();
    }
  }

  /** Reads a {@link #label}. */
  public static Optional<CallPoint> parse(String text) {
    return Optional.of(LABEL_PATTERN.matcher(text))
        .filter(Matcher::matches)
        .map(parts ->
            new CallPoint(
                parts.group(3),
                parts.group(2).equals("after"),
                Long.parseLong(parts.group(4)),
                Then.valueOf(parts.group(5).toUpperCase(Locale.ROOT).replace(' ', '_')),
                When.withPrefix(parts.group(1))));
  }

  /** Formats {@code before 'rename *.snap after fsync'; hold 40 ms; kill}. */
  public String label() {
    return "%s%s '%s'; hold %d ms; %s"
        .formatted(when.prefix, isAfter ? "after" : "before", kind, holdMillis, then.label());
  }

  public CallPoint withKind(String chosen) {
    return new CallPoint(chosen, isAfter, holdMillis, then, when);
  }

  public CallPoint with(When other) {
    return new CallPoint(kind, isAfter, holdMillis, then, other);
  }
}
