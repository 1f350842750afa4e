package minos.cluster;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A fault at one of the system calls that a server makes on its files.
 *
 * @param kind the call, file pattern and preceding call, as in {@code fsync wal/*.log after write}.
 *     Two other forms leave the call open: {@code any call by 42} chooses it later with the seed
 *     42, and {@code call number 3} takes the third call
 * @param isAfterCall whether the fault strikes after the call, not before it
 * @param holdMillis how long the calling thread is blocked while other threads run
 */
public record CallPoint(
    String kind, boolean isAfterCall, long holdMillis, Action action, Timing timing) {
  public static final String ANY_KIND_PREFIX = "any call by ";

  /** The kind {@code call number 3} matches the third call on any file. */
  public static final String NUMBERED_KIND_PREFIX = "call number ";

  /**
   * This kind matches a write to any file whose previous call was a write, too, as after a skipped
   * sync.
   */
  public static final String REPEATED_WRITE = "write after write";

  /** This kind matches a write to any file. */
  public static final String NEXT_WRITE = "next write";

  private static final Pattern NEEDS_SPACE =
      Pattern.compile("(write|allocate|create|rename|link|fsync) ");

  /** Matches {@code restart; before 'rename *.snap after fsync'; hold 40 ms; kill}. */
  private static final Pattern LABEL_PATTERN =
      Pattern.compile(
          "(?<timing>restart; |armed; |)(?<side>before|after) '(?<kind>.{1,400})'; "
              + "hold (?<millis>\\d{1,5}) ms; "
              + "(?<action>kill|power loss|torn write|go on|"
              + "fail|no space|full disk|short write|failed sync|io error)");

  /** What happens after the calling thread was held for {@code holdMillis}. */
  public enum Action {
    KILL,
    POWER_LOSS,
    GO_ON,
    /** The call fails with ENOSPC. */
    FAIL,
    /** The same, but see {@link CallPoint#endsInPowerLoss}. */
    NO_SPACE,
    /** This write fails with ENOSPC, and so do all later ones to that file, until the restart. */
    FULL_DISK,
    /** The power fails when only the first page of a write has reached the disk. */
    TORN_WRITE,
    /** A write ends with its first page, and the next write or sync of that file gets ENOSPC. */
    SHORT_WRITE,
    /** A sync fails with EIO. Its pages stay readable, but no later sync writes them. */
    FAILED_SYNC,
    /**
     * A sync fails with EIO, but its pages are not lost, and nothing overwrites them before the
     * kill. So a refused write can come back.
     */
    IO_ERROR;

    public boolean kills() {
      return this == KILL || losesPower();
    }

    public boolean losesPower() {
      return this == POWER_LOSS || this == TORN_WRITE;
    }

    /** Whether the server gets an error, after which it may exit. */
    public boolean fails() {
      return !kills() && this != GO_ON;
    }

    /** Whether this adds to the other errors only at a call that the server makes for clients. */
    public boolean needsWaitingClient() {
      return this == FULL_DISK || this == IO_ERROR;
    }

    public boolean cutsWrite() {
      return this == TORN_WRITE || this == SHORT_WRITE;
    }

    /** Whether Linux can answer a kind of call in this way. */
    public boolean appliesTo(String kind) {
      return switch (this) {
        case KILL, POWER_LOSS, GO_ON -> true;
        case FAIL, NO_SPACE -> NEEDS_SPACE.matcher(kind).lookingAt();
        case FULL_DISK, TORN_WRITE, SHORT_WRITE -> kind.startsWith("write ");
        case FAILED_SYNC, IO_ERROR -> kind.startsWith("fsync ");
      };
    }

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** When the fault waits for its system call. */
  public enum Timing {
    /** Waits now, for a few seconds, and delays later faults. */
    NOW(""),
    /** Waits after a server restart, so it can hit a call during recovery. */
    AFTER_RESTART("restart; "),
    /** Waits in the background until healed. Later faults proceed, and may trigger the call. */
    ARMED("armed; ");

    private final String prefix;

    Timing(String prefix) {
      this.prefix = prefix;
    }

    private static Timing fromPrefix(String prefix) {
      return Stream.of(values()).filter(it -> it.prefix.equals(prefix)).findFirst().orElseThrow();
    }
  }

  /** See {@link #REPEATED_WRITE}. */
  public static boolean isRepeatedWrite(String kind) {
    return kind.startsWith("write ") && kind.endsWith(" after write");
  }

  /** Parses a {@link #label}. */
  public static Optional<CallPoint> parse(String text) {
    Matcher parts = LABEL_PATTERN.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new CallPoint(
            parts.group("kind"),
            parts.group("side").equals("after"),
            Long.parseLong(parts.group("millis")),
            Action.valueOf(parts.group("action").toUpperCase(Locale.ROOT).replace(' ', '_')),
            Timing.fromPrefix(parts.group("timing"))));
  }

  /** Example: {@code before 'rename *.snap after fsync'; hold 40 ms; kill}. */
  public String label() {
    return "%s%s '%s'; hold %d ms; %s"
        .formatted(
            timing.prefix, isAfterCall ? "after" : "before", kind, holdMillis, action.label());
  }

  /**
   * Whether healing cuts the power of a server that has gone on after the error. The other errors
   * of a sync end in a kill, which brings back a write that the server has refused.
   */
  public boolean endsInPowerLoss() {
    return action == Action.FAILED_SYNC
        || (action == Action.NO_SPACE && !Action.FAILED_SYNC.appliesTo(kind));
  }

  /** Whether the kind names a call and its file, and leaves no choice. */
  public boolean namesOneCall() {
    return !kind.startsWith(ANY_KIND_PREFIX)
        && !kind.startsWith(NUMBERED_KIND_PREFIX)
        && !List.of(REPEATED_WRITE, NEXT_WRITE).contains(kind);
  }

  public CallPoint withKind(String newKind) {
    return new CallPoint(newKind, isAfterCall, holdMillis, action, timing);
  }

  public CallPoint withAction(Action newAction) {
    return new CallPoint(kind, isAfterCall, holdMillis, newAction, timing);
  }

  public CallPoint withTiming(Timing newTiming) {
    return new CallPoint(kind, isAfterCall, holdMillis, action, newTiming);
  }

  public CallPoint withHoldMillis(long millis) {
    return new CallPoint(kind, isAfterCall, millis, action, timing);
  }
}
