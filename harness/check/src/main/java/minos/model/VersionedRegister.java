package minos.model;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A register that counts its changes, as in Jepsen's etcd tests: each value is {@code [version,
 * value]}. A write or cas increments the version and returns it; a read returns version and value.
 * A null version is not checked. A read of {@code [null, null]} means that nothing was written yet.
 */
public record VersionedRegister() implements Model<VersionedRegister.State>, CellModel {
  private static final int VERSION_INDEX = 0;
  private static final int VALUE_INDEX = 1;

  /**
   * The number of changes so far, and the current value; the value is empty before the first write.
   */
  public record State(long version, Optional<Object> value) {}

  @Override
  public String name() {
    return "versioned-register";
  }

  @Override
  public State initial() {
    return new State(/* version= */ 0, Optional.empty());
  }

  @Override
  public Optional<State> step(State state, Call call) {
    return switch (call.f()) {
      case "write" -> afterWrite(state, call, pairElement(call, call.argument(), VALUE_INDEX));
      case "cas" -> cas(state, call);
      case "read" ->
          !call.known() || readMatches(state, call) ? Optional.of(state) : Optional.empty();
      default -> throw new UnknownOperationException(this, "read, write and cas", call);
    };
  }

  private static Optional<State> cas(State state, Call call) {
    Object oldAndNew = pairElement(call, call.argument(), VALUE_INDEX);
    if (!(oldAndNew instanceof List<?> pair) || pair.size() != 2) {
      throw new IllegalArgumentException("cas takes [version, [old, new]], not " + call.argument());
    }
    boolean matches = Objects.equals(pair.getFirst(), state.value().orElse(null));
    if (MismatchCalls.is(call)) {
      return matches ? Optional.empty() : Optional.of(state);
    }
    return matches ? afterWrite(state, call, pair.getLast()) : Optional.empty();
  }

  /** The state after a write; empty if the store returned a different version. */
  private static Optional<State> afterWrite(State state, Call call, @Nullable Object value) {
    long nextVersion = state.version() + 1;
    Object version = call.known() ? returnedVersion(call) : null;
    return version == null || version.equals(nextVersion)
        ? Optional.of(new State(nextVersion, Optional.ofNullable(value)))
        : Optional.empty();
  }

  private static boolean readMatches(State state, Call call) {
    Object version = call.result() == null ? null : returnedVersion(call);
    Object value = call.result() == null ? null : pairElement(call, call.result(), VALUE_INDEX);
    boolean versionMatches = version == null || version.equals(state.version());
    return versionMatches && Objects.equals(value, state.value().orElse(null));
  }

  private static @Nullable Object returnedVersion(Call call) {
    Object version = pairElement(call, call.result(), VERSION_INDEX);
    if (version != null && !(version instanceof Long)) {
      throw new IllegalArgumentException("a version is a whole number, not " + version);
    }
    return version;
  }

  private static @Nullable Object pairElement(Call call, @Nullable Object value, int index) {
    if (value instanceof List<?> pair && pair.size() == 2) {
      return pair.get(index);
    }
    throw new IllegalArgumentException(
        "%s of a versioned register has [version, value], not %s".formatted(call.f(), value));
  }

  @Override
  public Map<Object, Access> cellAccesses(Call call) {
    if (call.f().equals("read")) {
      Object value = call.result() == null ? null : pairElement(call, call.result(), VALUE_INDEX);
      return call.known() ? Map.of(ONLY_CELL, Access.read(value)) : Map.of();
    }
    Object value = pairElement(call, call.argument(), VALUE_INDEX);
    if (call.f().equals("cas") && value instanceof List<?> pair) {
      return MismatchCalls.is(call)
          ? Map.of()
          : Map.of(ONLY_CELL, Access.compareAndSet(pair.getFirst(), pair.getLast()));
    }
    return Map.of(ONLY_CELL, Access.write(value));
  }

  @Override
  public @Nullable Object initialValueOf(Object cell) {
    return null;
  }

  @Override
  public boolean onlyReads(Call call) {
    return call.f().equals("read") || MismatchCalls.is(call);
  }

  @Override
  public String describe(State state) {
    return state.value().map(String::valueOf).orElse("nil") + " (version " + state.version() + ")";
  }
}
