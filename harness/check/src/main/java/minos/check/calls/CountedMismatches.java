package minos.check.calls;

import minos.history.Columns;
import minos.history.Mismatch;

/** Which refusals of a cas a check takes as reads of their key; see {@link Mismatch}. */
public enum CountedMismatches {
  NONE,
  /** Those that certainly mean that the value differed. */
  CERTAIN,
  /** Also those that may mean it. */
  POSSIBLE;

  /** Whether the operation is a refused cas that counts. */
  public boolean includes(Columns columns, int op) {
    Mismatch mismatch = this == NONE ? Mismatch.NO : of(columns, op);
    return mismatch == Mismatch.YES || (mismatch == Mismatch.MAYBE && this == POSSIBLE);
  }

  /** What the history says about the operation. */
  public static Mismatch of(Columns columns, int op) {
    return columns.isFailed(op) && columns.nameOf(op).equals("cas")
        ? Mismatch.of(columns.furtherFields(columns.completed(op)))
        : Mismatch.NO;
  }
}
