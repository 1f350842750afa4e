package minos.app.bench.stores;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import minos.check.hard.OpenOperation;
import minos.check.hard.SimulatedTarget;
import minos.check.hard.Traffic;
import org.jspecify.annotations.Nullable;

/**
 * A store whose wrong result is by default a stale one, since a result that nobody wrote is too
 * easy to find. If values repeat, concurrent operations may explain it.
 */
abstract class SampleStore implements SimulatedTarget {
  private static final int STALE_BY_READS = 50;

  final SplittableRandom random;
  private final Traffic traffic;
  private final Deque<OpenOperation> recentReads = new ArrayDeque<>();
  private long lastValue;

  SampleStore(Traffic traffic, SplittableRandom random) {
    this.traffic = traffic;
    this.random = random;
  }

  /** The next value to write: unique, unless the traffic limits the distinct values. */
  final long nextValue() {
    return traffic.distinctValues() == 0 ? ++lastValue : random.nextInt(traffic.distinctValues());
  }

  /** Decides whether to read everything: some thirty times, so that histories grow linearly. */
  final boolean readsAll() {
    return random.nextInt(Math.max(60, traffic.operations())) < 30;
  }

  static void call(OpenOperation op, String f, @Nullable Object argument) {
    op.f = f;
    op.argument = argument;
    op.result = argument;
  }

  /** A list that may hold nil. */
  static List<@Nullable Object> list(@Nullable Object... elements) {
    return Arrays.asList(elements);
  }

  static List<?> asList(@Nullable Object value) {
    return (List<?>) Objects.requireNonNull(value);
  }

  static long asLong(@Nullable Object value) {
    return (Long) Objects.requireNonNull(value);
  }

  boolean isRead(OpenOperation op) {
    return op.f.equals("read") || op.f.equals("get");
  }

  @Override
  public void end(OpenOperation op, long event) {
    if (isRead(op)) {
      recentReads.addLast(op);
    }
    if (recentReads.size() > STALE_BY_READS) {
      recentReads.removeFirst();
    }
  }

  @Override
  public boolean falsify(OpenOperation op) {
    OpenOperation old = recentReads.peekFirst();
    if (!isRead(op) || old == null || Objects.equals(old.result, op.result)) {
      return false;
    }
    op.result = old.result;
    return true;
  }
}
