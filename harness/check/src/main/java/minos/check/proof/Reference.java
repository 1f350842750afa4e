package minos.check.proof;

import java.util.OptionalLong;
import minos.history.Op;
import minos.history.Operation;

/** A place in a history that a {@link Reason} refers to. */
public sealed interface Reference {
  /** The index of the event; for a whole operation, the index of its invocation. */
  long index();

  /** Formats the reference with indices, which every history has. */
  String formatByIndex();

  /**
   * The position of an operation, such as {@code (ops 5-6)}, which follows its description.
   *
   * @param remark such as {@code aborted}; may be empty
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
   * When an event happened: {@code index 6}.
   *
   * @param prefix the word before the index, with a space; empty if the sentence has already used
   *     that word
   */
  record Moment(long index, String prefix) implements Reference {
    public static Moment at(long index) {
      return new Moment(index, "index ");
    }

    @Override
    public String formatByIndex() {
      return prefix + index;
    }
  }
}
