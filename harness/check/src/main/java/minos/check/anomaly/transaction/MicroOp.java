package minos.check.anomaly.transaction;

import java.util.List;
import minos.history.Values;
import org.jspecify.annotations.Nullable;

/**
 * An operation within a transaction: read, write or append.
 *
 * @param key the number of the key
 * @param valueId the number of the value; {@link Values#NONE} if it is not known yet
 * @param value what was read (null for nil), written or appended
 */
public record MicroOp(boolean reads, int key, int valueId, @Nullable Object value) {

  public boolean writes(int toKey) {
    return !reads && key == toKey;
  }

  /** The list that a read returned; nil counts as an empty list. */
  public List<?> list() {
    return value instanceof List<?> found ? found : List.of();
  }

  public MicroOp withValue(@Nullable Object other) {
    return new MicroOp(reads, key, Values.NONE, other);
  }
}
