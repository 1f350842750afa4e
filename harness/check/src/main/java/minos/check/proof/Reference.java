package minos.check.proof;

import java.util.OptionalLong;
import minos.history.Op;
import minos.history.Operation;

/** A place in a history that a {@link Reason} refers to. */
public sealed interface Reference {
  /** The index of its event; that of the invocation for a whole operation. */
  long index();

  /** Its words with indices, which every history has. */
  String byIndex();

  /**
   * Where an operation is: {@code (ops 5-6)} after the words for what it did.
   *
   * @param remark such as {@code aborted}; may be empty
   * @param isApart whether it stands in parentheses, rather than after a comma
   */
  record Position(long index, OptionalLong completed, String remark, boolean isApart)
      implements Reference {
    public static final String NEVER_COMPLETED = "never completed";

    public static Position of(Operation operation, String remark, boolean isApart) {
      OptionalLong completed = operation.completion().stream().mapToLong(Op::index).findFirst();
      return new Position(operation.invocation().index(), completed, remark, isApart);
    }

    @Override
    public String byIndex() {
      String words =
          (remark.equals(NEVER_COMPLETED) ? "op " : "ops ")
              + index
              + (completed.isPresent() ? "-" + completed.getAsLong() : "")
              + (remark.isEmpty() ? "" : ", " + remark);
      return isApart ? " (" + words + ")" : ", " + words;
    }
  }

  /**
   * When an event happened: {@code index 6}.
   *
   * @param unit the word before its index, with a space; empty if an earlier one has it
   */
  record Moment(long index, String unit) implements Reference {
    public static Moment at(long index) {
      return new Moment(index, "index ");
    }

    @Override
    public String byIndex() {
      return unit + index;
    }
  }
}
