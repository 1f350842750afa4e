package minos.cluster;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A fault at a system call that a server makes on its files.
 *
 * @param kind the call, its file pattern, and the previous call on such a file: {@code fsync
 *     wal/*.log after write}; or {@link #ANY_KIND_PREFIX} plus a seed, if the kind is chosen later
 * @param isAfter whether the fault follows the call
 * @param holdMillis how long the calling thread is held while other threads run
 */
public record CallPoint(
    String kind, boolean isAfter, long holdMillis, Action action, Timing timing) {
  public static final String ANY_KIND_PREFIX = "any call by ";

  private static final Pattern LABEL_PATTERN =
      Pattern.compile(
          "(restart; |armed; |)(before|after) '(.{1,400})'; hold (\\d{1,5}) ms; (kill|power loss|go"
              + " on|fail)");

  /** What happens after the hold. */
  public enum Action {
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

  /** When the fault is armed, waiting for its system call. */
  public enum Timing {
    /** Immediately, for a few seconds; later faults are delayed. */
    NOW(""),
    /** After a restart of the server, so that the call may be part of its recovery. */
    AFTER_RESTART("restart; "),
    /** Until the fault is healed. Later faults proceed, and may trigger the call. */
    ARMED("armed; ");

    private final String prefix;

    Timing(String prefix) {
      this.prefix = prefix;
    }

    private static Timing fromPrefix(String prefix) {
      return Stream.of(values()).filter(it -> it.prefix.equals(prefix)).findFirst().orElseThrow();
    }
  }

  /** Parses a {@link #label}. */
  public static Optional<CallPoint> parse(String text) {
    return Optional.of(LABEL_PATTERN.matcher(text))
        .filter(Matcher::matches)
        .map(parts ->
            new CallPoint(
                parts.group(3),
                parts.group(2).equals("after"),
                Long.parseLong(parts.group(4)),
                Action.valueOf(parts.group(5).toUpperCase(Locale.ROOT).replace(' ', '_')),
                Timing.fromPrefix(parts.group(1))));
  }

  /** Formats {@code before 'rename *.snap after fsync'; hold 40 ms; kill}. */
  public String label() {
    return "%s%s '%s'; hold %d ms; %s"
        .formatted(timing.prefix, isAfter ? "after" : "before", kind, holdMillis, action.label());
  }

  public CallPoint withKind(String chosen) {
    return new CallPoint(chosen, isAfter, holdMillis, action, timing);
  }

  public CallPoint with(Timing other) {
    return new CallPoint(kind, isAfter, holdMillis, action, other);
  }
}
