package minos.history.read.event;

import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Pattern;
import minos.history.Op;

/**
 * Kinds of events that a history lacks because a malformed line was skipped, the least severe
 * first.
 */
public enum MissingEventKind {
  /** No event was lost: the line was a duplicate, an {@code info} event, or not an event. */
  NOTHING("line without information", "lines without information"),
  /** A completion was skipped, so the outcome of an operation is unknown. */
  COMPLETION("completion", "completions"),
  /** A completion was never recorded: the process invoked again without it. */
  MISSING_COMPLETION("missing completion", "missing completions"),
  /** An invocation was skipped, so an operation that may have happened is missing. */
  INVOCATION("invocation", "invocations"),
  /** The file has a completion without an invocation, so the operation was skipped. */
  ORPHAN("completion without invocation", "completions without invocation"),
  /** The line cannot be read, so any event may be missing. */
  UNREADABLE("unreadable event", "unreadable events");

  /** An op type in EDN or JSON, such as {@code :ok} or {@code "ok"}. */
  private static final Pattern TYPE = Pattern.compile("[:\"](invoke|ok|fail|info)(?![\\w-])");

  /** What identifies an unreadable line as an event: a brace, a keyword or a JSON field name. */
  private static final Pattern EVENT_FRAGMENT =
      Pattern.compile("[{}]|(^|\\s):\\w|\"(index|time|process|type|f|key|value)\"");

  private final String singular;
  private final String plural;

  MissingEventKind(String singular, String plural) {
    this.singular = singular;
    this.plural = plural;
  }

  /** Formats a count, such as {@code 2 completions}. */
  String formatCount(long number) {
    return "%,d %s".formatted(number, number == 1 ? singular : plural);
  }

  /** Whether a whole operation may be lost, such as a write that a read saw. */
  boolean mayLoseOperation() {
    return this == INVOCATION || this == ORPHAN || this == UNREADABLE;
  }

  public static MissingEventKind of(Op.Type type) {
    return switch (type) {
      case INVOKE -> INVOCATION;
      case OK, FAIL -> COMPLETION;
      case INFO -> NOTHING;
    };
  }

  /**
   * Infers the kind of event in an unreadable line; if several kinds are possible, returns the most
   * severe.
   */
  public static MissingEventKind of(String line) {
    return TYPE.matcher(line)
        .results()
        .map(match -> of(Op.Type.valueOf(match.group(1).toUpperCase(Locale.ROOT))))
        .max(Comparator.naturalOrder())
        .orElse(EVENT_FRAGMENT.matcher(line).find() ? UNREADABLE : NOTHING);
  }
}
