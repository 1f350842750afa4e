package minos.model;

import java.util.Optional;

/** A lock with {@code acquire} and {@code release}; any process may release it. */
public record Mutex() implements Model<Boolean> {
  private static final String FREE = "free";
  private static final String HELD = "held";

  @Override
  public String name() {
    return "mutex";
  }

  /** The lock is initially free. */
  @Override
  public Boolean initial() {
    return false;
  }

  @Override
  public Optional<Boolean> step(Boolean held, Call call) {
    return switch (call.f()) {
      case "acquire" -> held ? Optional.empty() : Optional.of(true);
      case "release" -> held ? Optional.of(false) : Optional.empty();
      default -> throw new UnknownOperationException(this, "acquire and release", call);
    };
  }

  /** Treats the lock as a value that is either free or held. */
  @Override
  public Optional<Access> access(Call call) {
    return switch (call.f()) {
      case "acquire" -> Optional.of(Access.compareAndSet(FREE, HELD));
      case "release" -> Optional.of(Access.compareAndSet(HELD, FREE));
      default -> throw new UnknownOperationException(this, "acquire and release", call);
    };
  }

  @Override
  public String describe(Boolean held) {
    return held ? HELD : FREE;
  }
}
