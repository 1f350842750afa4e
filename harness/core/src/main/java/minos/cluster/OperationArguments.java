package minos.cluster;

import java.util.List;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/** Reads the key and the arguments of an operation for a client, and checks their types. */
public final class OperationArguments {
  /** The key for operations that name no key. */
  private static final String DEFAULT_KEY = "the-object";

  private OperationArguments() {}

  public static String key(Op op) {
    return op.key() == null ? DEFAULT_KEY : op.key().toString();
  }

  /** Returns the value as a string. Only ballast (background load) may have non-integer values. */
  public static String stringValue(Op op) {
    if (op.extra().containsKey(Client.BALLAST)) {
      return String.valueOf(op.value());
    }
    return Long.toString(requireLong(op, op.value()));
  }

  /**
   * Returns a value as an integer.
   *
   * @throws IllegalArgumentException if the value is not an integer
   */
  public static long requireLong(Op op, @Nullable Object value) {
    if (value instanceof Long number) {
      return number;
    }
    throw new IllegalArgumentException(op.f() + " needs a whole number, not " + value);
  }

  /**
   * Returns the operation's value as a pair, such as the old and the new value of a
   * compare-and-set.
   *
   * @throws IllegalArgumentException if the value is not a pair
   */
  public static List<?> requirePair(Op op) {
    if (op.value() instanceof List<?> pair && pair.size() == 2) {
      return pair;
    }
    throw new IllegalArgumentException("cas needs [old, new], not " + op.value());
  }
}
