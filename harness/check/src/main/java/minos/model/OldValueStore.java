package minos.model;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@link KeyValue} whose put or append returns the old value, like {@code Map.put}. A result of
 * "" may mean nil, since Go recorders write nil that way. A result of nil never means a stored "".
 *
 * @param updateKind the operation that returns the old value: write or append
 * @param initialValue the value before the first write; null for nil
 */
public record OldValueStore(OneValue.Deed updateKind, @Nullable Object initialValue)
    implements Model<Optional<Object>>, CellModel {
  private static final KeyValue KEY_VALUE = new KeyValue();

  @Override
  public String name() {
    return updateKind == OneValue.Deed.APPEND ? "append-returns-old" : "put-returns-old";
  }

  @Override
  public Optional<Object> initial() {
    return emptyStringAsNil(initialValue);
  }

  @Override
  public Optional<Optional<Object>> step(Optional<Object> state, Call call) {
    OneValue.Deed operationKind =
        KEY_VALUE
            .deed(call.f())
            .orElseThrow(
                () -> new UnknownOperationException(this, KEY_VALUE.operationNames(), call));
    Optional<Optional<Object>> nextState =
        operationKind == OneValue.Deed.READ ? Optional.of(state) : KEY_VALUE.step(state, call);
    boolean hasRightResult =
        !returnsOldValue(call)
            || state.equals(Optional.ofNullable(call.result()))
            || state.equals(emptyStringAsNil(call.result()));
    return hasRightResult ? nextState : Optional.empty();
  }

  /** Whether the outcome of a completed call depends on the value. */
  public boolean observesState(Call call) {
    return returnsOldValue(call) || KEY_VALUE.deed(call.f()).orElseThrow() == OneValue.Deed.SWAP;
  }

  private boolean returnsOldValue(Call call) {
    OneValue.Deed operationKind = KEY_VALUE.deed(call.f()).orElseThrow();
    return call.known() && (operationKind == OneValue.Deed.READ || operationKind == updateKind);
  }

  @Override
  public Map<Object, Access> cellAccesses(Call call) {
    if (returnsOldValue(call)) {
      Optional<Object> old = emptyStringAsNil(call.result());
      Object left = emptyStringAsNil(step(old, call).orElse(old).orElse(null)).orElse(null);
      return Map.of(
          ONLY_CELL, new Access(/* finds= */ true, old.orElse(null), !onlyReads(call), left));
    }
    Access access = KEY_VALUE.cellAccesses(call).getOrDefault(ONLY_CELL, Access.NONE);
    return access.leaves()
        ? Map.of(ONLY_CELL, Access.write(emptyStringAsNil(access.left()).orElse(null)))
        : Map.of();
  }

  @Override
  public @Nullable Object initialValueOf(Object cell) {
    return initial().orElse(null);
  }

  static Optional<Object> emptyStringAsNil(@Nullable Object value) {
    return "".equals(value) ? Optional.empty() : Optional.ofNullable(value);
  }

  @Override
  public boolean onlyReads(Call call) {
    return KEY_VALUE.onlyReads(call);
  }

  @Override
  public String describe(Optional<Object> state) {
    return KEY_VALUE.describe(state);
  }
}
