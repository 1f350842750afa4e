package minos.model;

import java.util.Optional;

/**
 * A lock with fencing tokens. {@code acquire} of a free lock returns a token greater than all
 * earlier tokens. {@code release} frees the lock, whoever holds it, and may name the token. {@code
 * read} returns the token, or null if the lock is free. After an acquire of unknown outcome, the
 * token is unknown until a release or read.
 */
public record FencedLock() implements Model<FencedLock.State> {

  /**
   * The state of the lock.
   *
   * @param held whether the lock is held
   * @param known whether the holder's token is known; if so, it equals {@code last}
   * @param last the greatest known token so far
   */
  public record State(boolean held, boolean known, long last) {}

  @Override
  public String name() {
    return "fenced-lock";
  }

  /** The lock is initially free, and its next token can be any number. */
  @Override
  public State initial() {
    return free(Long.MIN_VALUE);
  }

  @Override
  public Optional<State> step(State state, Call call) {
    return switch (call.f()) {
      case "acquire" -> acquire(state, call);
      case "release" -> release(state, call);
      case "read" -> read(state, call);
      default -> throw new UnknownOperationException(this, "acquire, release and read", call);
    };
  }

  private static Optional<State> acquire(State state, Call call) {
    if (!call.known()) {
      return state.held()
          ? Optional.empty()
          : Optional.of(new State(/* held= */ true, /* known= */ false, state.last()));
    }
    if (!(call.result() instanceof Long token)) {
      throw new IllegalArgumentException("acquire returns a whole number, not " + call.result());
    }
    return !state.held() && token > state.last() ? Optional.of(heldWith(token)) : Optional.empty();
  }

  private static Optional<State> release(State state, Call call) {
    if (call.argument() == null) {
      return state.held() ? Optional.of(free(state.last())) : Optional.empty();
    }
    if (!(call.argument() instanceof Long token)) {
      throw new IllegalArgumentException("release takes a whole number, not " + call.argument());
    }
    return mayBeHeldWith(state, token) ? Optional.of(free(token)) : Optional.empty();
  }

  private static Optional<State> read(State state, Call call) {
    if (!call.known()) {
      return Optional.of(state);
    }
    if (call.result() == null) {
      return state.held() ? Optional.empty() : Optional.of(state);
    }
    if (!(call.result() instanceof Long token)) {
      throw new IllegalArgumentException("read returns a whole number, not " + call.result());
    }
    return mayBeHeldWith(state, token) ? Optional.of(heldWith(token)) : Optional.empty();
  }

  /** If the holder's token is unknown, it can be any token greater than the earlier ones. */
  private static boolean mayBeHeldWith(State state, long token) {
    boolean tokenMatches = state.known() ? token == state.last() : token > state.last();
    return state.held() && tokenMatches;
  }

  private static State free(long lastToken) {
    return new State(/* held= */ false, /* known= */ false, lastToken);
  }

  private static State heldWith(long token) {
    return new State(/* held= */ true, /* known= */ true, token);
  }

  @Override
  public String describe(State state) {
    String suffix = state.known() ? " with " + state.last() : "";
    return state.held() ? "held" + suffix : "free";
  }
}
