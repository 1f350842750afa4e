package minos.model;

import java.util.Optional;

/**
 * A {@link Counter} whose additions return the new count, like {@code AtomicLong.addAndGet}.
 *
 * @param initial the count before the first addition
 */
public record AddAndGetCounter(Long initial) implements Model<Long> {
  private static final Counter COUNTER = new Counter();

  @Override
  public String name() {
    return "add-returns-count";
  }

  @Override
  public Optional<Long> step(Long count, Call call) {
    Optional<Long> after = COUNTER.step(count, call);
    if (!call.known() || onlyReads(call)) {
      return after;
    }
    if (!(call.result() instanceof Long returned)) {
      throw new IllegalArgumentException(call.f() + " returns the new count, not " + call.result());
    }
    return after.filter(returned::equals);
  }

  @Override
  public boolean onlyReads(Call call) {
    return COUNTER.onlyReads(call);
  }
}
