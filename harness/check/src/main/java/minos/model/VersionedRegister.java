package minos.model;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A register that counts its changes, as Jepsen's tests of etcd record it: each value is {@code
 * [version, value]}. A write or a cas returns the version that it made, one more than the last one;
 * a read returns version and value. A version that is null says nothing, but that of a read with a
 * null value says that nothing was written yet.
 */
public record VersionedRegister() implements Model<VersionedRegister.State> {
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
    return new State(0, Optional.empty());
  }

  @Override
  public Optional<State> step(State state, Call call) {
    return switch (call.f()) {
      case "write" -> changed(state, call, part(call, call.argument(), 1));
      case "cas" -> cas(state, call);
      case "read" -> !call.known() || fits(state, call) ? Optional.of(state) : Optional.empty();
      default -> throw new UnknownOperationException(this, "read, write and cas", call);
    };
  }

  private static Optional<State> cas(State state, Call call) {
    if (!(part(call, call.argument(), 1) instanceof List<?> both) || both.size() != 2) {
      throw new IllegalArgumentException("cas takes [version, [old, new]], not " + call.argument());
    }
    return Objects.equals(both.getFirst(), state.value().orElse(null))
        ? changed(state, call, both.getLast())
        : Optional.empty();
  }

  /** The state after a change, unless the store returned another version for it. */
  private static Optional<State> changed(State state, Call call, @Nullable Object value) {
    long next = state.version() + 1;
    Object version = call.known() ? version(call) : null;
    return version == null || version.equals(next)
        ? Optional.of(new State(next, Optional.ofNullable(value)))
        : Optional.empty();
  }

  private static boolean fits(State state, Call call) {
    Object version = call.result() == null ? null : version(call);
    Object value = call.result() == null ? null : part(call, call.result(), 1);
    boolean isVersion = version == null || version.equals(state.version());
    return isVersion && Objects.equals(value, state.value().orElse(null));
  }

  private static @Nullable Object version(Call call) {
    Object version = part(call, call.result(), 0);
    if (version != null && !(version instanceof Long)) {
      throw new IllegalArgumentException("a version is a whole number, not " + version);
    }
    return version;
  }

  private static @Nullable Object part(Call call, @Nullable Object value, int place) {
    if (value instanceof List<?> both && both.size() == 2) {
      return both.get(place);
    }
    throw new IllegalArgumentException(
        "%s of a versioned register has [version, value], not %s".formatted(call.f(), value));
  }

  @Override
  public boolean onlyReads(Call call) {
    return call.f().equals("read");
  }

  @Override
  public String describe(State state) {
    return state.value().map(String::valueOf).orElse("nil") + " (version " + state.version() + ")";
  }
}
