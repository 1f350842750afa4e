package minos.check.anomaly.transaction;

import java.util.List;
import minos.history.Values;
import org.jspecify.annotations.Nullable;

/**
 * An operation within a transaction: read, write or append.
 *
 * @param key the key's id
 * @param valueId the value's id; {@link Values#NONE} if not assigned yet
 * @param value the value read (null for nil), written or appended
 */
public record MicroOp(boolean isRead, int key, int valueId, @Nullable Object value) {

  public boolean writes(int toKey) {
    return !isRead && key == toKey;
  }

  /** The list that a read returned; nil counts as an empty list. */
  public List<?> listValue() {
    return value instanceof List<?> elements ? elements : List.of();
  }

  public MicroOp withValue(@Nullable Object newValue) {
    return new MicroOp(isRead, key, Values.NONE, newValue);
  }
}
