package minos.model;

import org.jspecify.annotations.Nullable;

/**
 * The value that a register call expects and the value that it writes. Knowing them makes checkers
 * much faster.
 *
 * @param finds whether the call requires the expected value, like a read or cas
 * @param found the expected value: what the call finds in the register
 * @param leaves whether the call writes, like a write or cas
 * @param left the written value: what the call leaves in the register
 */
public record Access(boolean finds, @Nullable Object found, boolean leaves, @Nullable Object left) {

  /** A no-op: legal in every state, and writes nothing. */
  public static final Access NONE = new Access(/* finds= */ false, null, /* leaves= */ false, null);

  static Access read(@Nullable Object expected) {
    return new Access(/* finds= */ true, expected, /* leaves= */ false, null);
  }

  static Access write(@Nullable Object written) {
    return new Access(/* finds= */ false, null, /* leaves= */ true, written);
  }

  static Access compareAndSet(@Nullable Object expected, @Nullable Object written) {
    return new Access(/* finds= */ true, expected, /* leaves= */ true, written);
  }
}
