package minos.check.hard;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Simulates a stack or a priority queue, with equal numbers of additions and removals. */
final class SimulatedStackOrPriorityQueue implements SimulatedObject {

  /** An odd factor, so that different numbers give different priorities. */
  private static final long SCATTER = 2_654_435_761L;

  private static final long PRIORITIES = 1L << 32;

  private final SplittableRandom random;
  private final LongSupplier values;
  private final boolean isStack;
  private final boolean isUnique;
  private final int processes;

  /** The values, by their priorities or, in a stack, from the top to the bottom. */
  private final TreeMap<Long, StoredValue> content = new TreeMap<>();

  private final Map<OpenOperation, StoredValue> open = new HashMap<>();
  private long added;
  private boolean anyCrashed;
  private @Nullable Object takenLast;

  /**
   * @param isUnique whether no value is added twice
   */
  SimulatedStackOrPriorityQueue(
      SplittableRandom random,
      LongSupplier values,
      boolean isStack,
      boolean isUnique,
      int processes) {
    this.isUnique = isUnique;
    this.random = random;
    this.values = values;
    this.isStack = isStack;
    this.processes = processes;
  }

  @Override
  public void begin(OpenOperation attempt) {
    boolean takes = random.nextBoolean();
    anyCrashed |= attempt.crashes;
    if (takes) {
      attempt.f = isStack ? "pop" : "dequeue";
    } else {
      attempt.f = isStack ? "push" : "enqueue";
      long value = values.getAsLong();
      attempt.argument = isStack ? value : value * SCATTER % PRIORITIES;
    }
  }

  @Override
  public void apply(OpenOperation attempt) {
    if (attempt.argument instanceof Long value) {
      attempt.result = value;
      StoredValue item = new StoredValue(attempt.invoked, value);
      open.put(attempt, item);
      content.put(isStack ? -added++ : value, item);
      return;
    }
    Map.Entry<Long, StoredValue> first = content.pollFirstEntry();
    if (first != null) {
      attempt.result = first.getValue().value;
      open.put(attempt, first.getValue());
    }
  }

  @Override
  public void end(OpenOperation attempt, long event) {
    StoredValue item = open.remove(attempt);
    if (item != null && attempt.argument != null) {
      item.returned = event;
    } else if (item != null) {
      takenLast = attempt.result;
    }
  }

  /**
   * Makes a removal return the value that is removed last, although it is certain that another one
   * has to come before it. If that is uncertain, since some operation has an unknown outcome or
   * there are few values, it returns a value that was removed before.
   */
  @Override
  public boolean falsify(OpenOperation attempt) {
    StoredValue own = open.get(attempt);
    if (attempt.argument != null || own == null) {
      return false;
    }
    if (anyCrashed || content.size() <= 2 * processes) {
      boolean isTwice = isUnique && takenLast != null;
      attempt.result = isTwice ? takenLast : attempt.result;
      return isTwice;
    }
    Map.Entry<Long, StoredValue> last = content.lastEntry();
    StoredValue other = content.lowerEntry(last.getKey()).getValue();
    if (last.getValue().returned >= other.invoked || other.returned >= attempt.invoked) {
      return false;
    }
    attempt.result = last.getValue().value;
    last.getValue().value = own.value;
    return true;
  }
}
