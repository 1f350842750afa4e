package minos.model;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One key of the versioned store in the MIT 6.5840 labs (since 2025). {@code put [version, value]}
 * succeeds only if the key has that version, and increments it. It returns {@code OK}, {@code
 * ErrVersion}, {@code ErrNoKey} or {@code ErrMaybe} (outcome unknown). {@code get} returns {@code
 * [version, value]}, initially {@code [0, ""]}.
 */
public record VersionedKeyValue() implements Model<VersionedRegister.State> {
  @Override
  public String name() {
    return "versioned-key-value";
  }

  @Override
  public VersionedRegister.State initial() {
    return new VersionedRegister.State(/* version= */ 0, Optional.empty());
  }

  @Override
  public Optional<VersionedRegister.State> step(VersionedRegister.State state, Call call) {
    return switch (call.f()) {
      case "put" -> put(state, call);
      case "get" ->
          !call.known() || parseVersionedValue(call, call.result()).equals(state)
              ? Optional.of(state)
              : Optional.empty();
      default -> throw new UnknownOperationException(this, "get and put", call);
    };
  }

  private static Optional<VersionedRegister.State> put(VersionedRegister.State state, Call call) {
    VersionedRegister.State requested = parseVersionedValue(call, call.argument());
    boolean versionMatches = requested.version() == state.version();
    boolean isPossible =
        switch (call.known() ? String.valueOf(call.result()) : "ErrMaybe") {
          case "OK" -> versionMatches;
          case "ErrVersion" -> !versionMatches;
          case "ErrNoKey" -> !versionMatches && state.version() == 0;
          case "ErrMaybe" -> true;
          default ->
              throw new IllegalArgumentException(
                  "a put with a version returns OK, ErrVersion, ErrNoKey or ErrMaybe, not "
                      + call.result());
        };
    if (!isPossible) {
      return Optional.empty();
    }
    return Optional.of(
        versionMatches
            ? new VersionedRegister.State(state.version() + 1, requested.value())
            : state);
  }

  private static VersionedRegister.State parseVersionedValue(Call call, @Nullable Object value) {
    if (value instanceof List<?> pair
        && pair.size() == 2
        && pair.getFirst() instanceof Long version) {
      // The labs are in Go, where "" stands for nil.
      return new VersionedRegister.State(version, OldValueStore.emptyStringAsNil(pair.getLast()));
    }
    throw new IllegalArgumentException(
        "%s: expected [version, value], got %s".formatted(call.f(), value));
  }

  @Override
  public boolean onlyReads(Call call) {
    boolean wasRejected =
        call.known() && ("ErrVersion".equals(call.result()) || "ErrNoKey".equals(call.result()));
    return call.f().equals("get") || wasRejected;
  }

  @Override
  public String describe(VersionedRegister.State state) {
    return new VersionedRegister().describe(state);
  }
}
