package minos.check.proof;

import java.util.OptionalLong;
import minos.history.Op;
import minos.history.Operation;

/** An event or operation of a history that a {@link Reason} refers to. */
public sealed interface Reference {
  /** The index of the event; for a whole operation, the index of its invocation. */
  long index();

  /** Formats the reference by event index, which works even without timestamps. */
  String formatByIndex();

  /**
   * The position printed after an operation's description, such as {@code (ops 5-6)}.
   *
   * @param completed the index of the completion, if there is one
   * @param remark a note such as {@code aborted}; may be empty
   * @param inParentheses whether the position appears in parentheses, rather than after a comma
   */
  record Position(long index, OptionalLong completed, String remark, boolean inParentheses)
      implements Reference {
    public static final String NEVER_COMPLETED = "never completed";

    public static Position of(Operation operation, String remark, boolean inParentheses) {
      OptionalLong completed = operation.completion().stream().mapToLong(Op::index).findFirst();
      return new Position(operation.invocation().index(), completed, remark, inParentheses);
    }

    @Override
    public String formatByIndex() {
      String text =
          (remark.equals(NEVER_COMPLETED) ? "op " : "ops ")
              + index
              + (completed.isPresent() ? "-" + completed.getAsLong() : "")
              + (remark.isEmpty() ? "" : ", " + remark);
      return inParentheses ? " (" + text + ")" : ", " + text;
    }
  }

  /**
   * A single event, such as {@code index 6}.
   *
   * @param prefix the text before the number; empty for the 9 in "between index 6 and 9"
   */
  record Moment(long index, String prefix) implements Reference {
    public static Moment moment(long index) {
      return new Moment(index, "index ");
    }

    @Override
    public String formatByIndex() {
      return prefix + index;
    }
  }
}
