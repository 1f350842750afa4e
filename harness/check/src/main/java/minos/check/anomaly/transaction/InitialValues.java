package minos.check.anomaly.transaction;

import minos.model.MultiRegister;
import minos.model.NilReads;
import org.jspecify.annotations.Nullable;

/**
 * Initial values of registers, and how to interpret a read that returned nil.
 *
 * @param initial one value for all registers (null for nil), or a map from register name to value
 */
public record InitialValues(@Nullable Object initial, NilReads nilReads) {
  @Nullable Object forKey(Object key) {
    return MultiRegister.atFirst(initial, String.valueOf(key));
  }
}
