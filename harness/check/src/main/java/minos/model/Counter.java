package minos.model;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A counter with {@code add n} (n may be negative) and {@code read}. {@code increment} (or {@code
 * inc}) and {@code decrement} take an amount that defaults to 1. A null read matches any count.
 *
 * @param initialCount the count before the first addition
 */
public record Counter(long initialCount) implements Model<Long> {

  /** Creates a counter that begins at 0. */
  public Counter() {
    this(0);
  }

  @Override
  public String name() {
    return "counter";
  }

  @Override
  public Long initial() {
    return initialCount;
  }

  @Override
  public Optional<Long> step(Long count, Call call) {
    Optional<Long> delta = added(call.f(), call.argument());
    if (delta.isPresent()) {
      return Optional.of(Math.addExact(count, delta.get()));
    }
    if (!call.f().equals("read")) {
      throw new UnknownOperationException(this, "add, increment, decrement and read", call);
    }
    if (!call.known() || call.result() == null) {
      return Optional.of(count);
    }
    if (!(call.result() instanceof Long readCount)) {
      throw new IllegalArgumentException(
          "a read of a counter returns a whole number, not " + call.result());
    }
    return readCount.equals(count) ? Optional.of(count) : Optional.empty();
  }

  /**
   * Returns the operation's delta; empty if it does not add.
   *
   * @throws IllegalArgumentException if the argument is not an integer
   */
  public static Optional<Long> added(String f, @Nullable Object argument) {
    return switch (f) {
      case "add" -> Optional.of(requireLong(f, argument));
      case "increment", "inc" -> Optional.of(argument == null ? 1L : requireLong(f, argument));
      case "decrement" ->
          Optional.of(argument == null ? -1L : Math.negateExact(requireLong(f, argument)));
      default -> Optional.empty();
    };
  }

  private static long requireLong(String f, @Nullable Object argument) {
    if (argument instanceof Long number) {
      return number;
    }
    throw new IllegalArgumentException(f + " takes a whole number, not " + argument);
  }

  @Override
  public boolean onlyReads(Call call) {
    return call.f().equals("read");
  }
}
