package minos.model;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import minos.history.Mismatch;
import org.jspecify.annotations.Nullable;

/** The base class of register models. The state is a single value, or nil. */
public abstract sealed class OneValue implements Model<Optional<Object>>, CellModel
    permits Register, CasRegister, KeyValue {

  /** The kind of an operation, derived from its name. */
  public enum Deed {
    /** Returns the value. */
    READ,
    /** Sets the value to its argument. */
    WRITE,
    /** Sets the value to nil. */
    DELETE,
    /** Compare-and-set: its argument is {@code [old, new]}. */
    SWAP,
    /** Appends its argument to the string. */
    APPEND
  }

  private final Optional<Object> initial;
  private final NilReads nilReads;

  OneValue(@Nullable Object initial, NilReads nilReads) {
    this.initial = Optional.ofNullable(initial);
    this.nilReads = nilReads;
  }

  /** A copy with another initial value. */
  public abstract OneValue startingWith(@Nullable Object value);

  final NilReads nilReads() {
    return nilReads;
  }

  /** Returns the kind of the named operation; empty if it is unsupported. */
  public abstract Optional<Deed> deed(String f);

  /** The names of all operations for messages: {@code read and write}. */
  abstract String operationNames();

  /** Whether a read of null means that the value was nil. If not, such a read matches any value. */
  public final boolean nilIsFound() {
    return nilReads == NilReads.ABSENT;
  }

  @Override
  public final Optional<Object> initial() {
    return initial;
  }

  /** Empty for an append, whose new value depends on the old value, and for a {@link Mismatch}. */
  @Override
  public final Optional<Access> access(Call call) {
    Deed kind =
        deed(call.f())
            .orElseThrow(() -> new UnknownOperationException(this, operationNames(), call));
    return switch (kind) {
      case READ -> Optional.of(read(call));
      case WRITE -> Optional.of(Access.write(call.argument()));
      case DELETE -> Optional.of(Access.write(null));
      case SWAP -> MismatchCalls.is(call) ? Optional.empty() : Optional.of(cas(call));
      case APPEND -> Optional.empty();
    };
  }

  @Override
  public final Map<Object, Access> cellAccesses(Call call) {
    if (MismatchCalls.is(call)) {
      return Map.of();
    }
    return Map.of(
        ONLY_CELL,
        access(call).orElseGet(() -> Access.write(new Appended(String.valueOf(call.argument())))));
  }

  @Override
  public final @Nullable Object initialValueOf(Object cell) {
    return initial.orElse(null);
  }

  /** The outer Optional is empty if the call is illegal; the inner one if the new value is nil. */
  @Override
  public final Optional<Optional<Object>> step(Optional<Object> state, Call call) {
    if (MismatchCalls.is(call)) {
      boolean differs = !Objects.equals(MismatchCalls.excludedValue(call), state.orElse(null));
      return differs ? Optional.of(state) : Optional.empty();
    }
    Access access = access(call).orElse(null);
    if (access == null) {
      return applyAppend(state, call);
    }
    // A call "finds" the value that it expects, and "leaves" the value that it writes.
    boolean expectsOtherValue =
        access.finds() && !Objects.equals(access.found(), state.orElse(null));
    if (expectsOtherValue) {
      return Optional.empty();
    }
    boolean writes = access.leaves();
    return Optional.of(writes ? Optional.ofNullable(access.left()) : state);
  }

  @Override
  public final boolean onlyReads(Call call) {
    return MismatchCalls.is(call) || Model.super.onlyReads(call);
  }

  private static Optional<Optional<Object>> applyAppend(Optional<Object> state, Call call) {
    if (!(call.argument() instanceof String suffix)) {
      throw new IllegalArgumentException("append takes a string, not " + call.argument());
    }
    return state.orElse("") instanceof String text
        ? Optional.of(Optional.of(text + suffix))
        : Optional.empty();
  }

  @Override
  public final String describe(Optional<Object> state) {
    return state.map(String::valueOf).orElse("nil");
  }

  private Access read(Call call) {
    boolean constrainsState = call.known() && (call.result() != null || nilIsFound());
    return constrainsState ? Access.read(call.result()) : Access.NONE;
  }

  private static Access cas(Call call) {
    if (call.known() && Boolean.FALSE.equals(call.result())) {
      throw new IllegalArgumentException("cas is ok, but returned false; record it as fail");
    }
    if (call.argument() instanceof List<?> pair && pair.size() == 2) {
      return Access.compareAndSet(pair.get(0), pair.get(1));
    }
    throw new IllegalArgumentException("cas takes [old, new], not " + call.argument());
  }
}
