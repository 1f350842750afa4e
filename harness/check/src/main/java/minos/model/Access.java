package minos.model;

import org.jspecify.annotations.Nullable;

/**
 * The value that a call on a register expects, and the value that it writes. This information makes
 * checkers much faster.
 *
 * @param finds whether the call is legal only if the register holds {@code found}
 * @param leaves whether the call writes {@code left}; otherwise the value does not change
 */
public record Access(boolean finds, @Nullable Object found, boolean leaves, @Nullable Object left) {

  /** The access of a call that is always possible and changes nothing. */
  public static final Access NONE = new Access(false, null, false, null);

  static Access read(@Nullable Object found) {
    return new Access(true, found, false, null);
  }

  static Access write(@Nullable Object left) {
    return new Access(false, null, true, left);
  }

  static Access swap(@Nullable Object found, @Nullable Object left) {
    return new Access(true, found, true, left);
  }
}
