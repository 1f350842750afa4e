package minos.check.hard;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a FIFO queue, a stack or a priority queue, with equal numbers of additions and
 * removals.
 */
final class SimulatedQueue extends SimulatedObject {
  /** An odd factor, so that different numbers give different priorities. */
  private static final long PRIORITY_MULTIPLIER = 2_654_435_761L;

  private static final long PRIORITIES = 1L << 32;
  private static final long NEVER = Long.MAX_VALUE;

  private final boolean isStack = shape.kind() == HistoryShape.Kind.STACK;
  private final boolean hasPriorities = shape.kind() == HistoryShape.Kind.PRIORITY_QUEUE;

  /** The values, in the order in which they are removed. */
  private final TreeMap<Long, Item> content = new TreeMap<>();

  /** The value that each open operation added or removed. */
  private final Map<OpenOperation, Item> itemByOperation = new HashMap<>();

  private long added;
  private int pendingTakes;
  private boolean anyCrashed;
  private @Nullable Object lastRemoved;

  /** A value, and when its addition began and ended. */
  private static final class Item {
    final long invoked;
    Object value;
    long returned = NEVER;

    Item(long invoked, Object value) {
      this.invoked = invoked;
      this.value = value;
    }
  }

  SimulatedQueue(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  void begin(OpenOperation attempt) {
    boolean mayTake = shape.kind() != HistoryShape.Kind.LONG_QUEUE || content.size() > pendingTakes;
    anyCrashed |= attempt.crashes;
    if (random.nextBoolean() && mayTake) {
      attempt.f = isStack ? "pop" : "dequeue";
      pendingTakes++;
    } else {
      attempt.f = isStack ? "push" : "enqueue";
      attempt.argument =
          hasPriorities ? nextValue() * PRIORITY_MULTIPLIER % PRIORITIES : nextValue();
    }
  }

  @Override
  void apply(OpenOperation attempt) {
    if (attempt.argument instanceof Long value) {
      attempt.result = value;
      Item item = new Item(attempt.invoked, value);
      itemByOperation.put(attempt, item);
      content.put(hasPriorities ? value : isStack ? -added++ : added++, item);
      return;
    }
    pendingTakes--;
    Map.Entry<Long, Item> first = content.pollFirstEntry();
    if (first != null) {
      attempt.result = first.getValue().value;
      itemByOperation.put(attempt, first.getValue());
    }
  }

  @Override
  void end(OpenOperation attempt, long event) {
    Item item = itemByOperation.remove(attempt);
    if (item != null && attempt.argument != null) {
      item.returned = event;
    } else if (item != null) {
      lastRemoved = attempt.result;
    }
  }

  /**
   * Makes a removal return a value that certainly has to be removed later. That is uncertain if
   * there are few values, or if the queue is not FIFO and some outcome is unknown; then the removal
   * returns an already removed value instead.
   */
  @Override
  boolean falsify(OpenOperation attempt) {
    Item removed = itemByOperation.get(attempt);
    if (attempt.argument != null || removed == null) {
      return false;
    }
    boolean isFifo = !isStack && !hasPriorities;
    if ((anyCrashed && !isFifo) || content.size() <= 2 * shape.processes()) {
      boolean canDuplicate = shape.values() == 0 && lastRemoved != null;
      attempt.result = canDuplicate ? lastRemoved : attempt.result;
      return canDuplicate;
    }
    Item later = isFifo ? farBehind(removed) : last(attempt);
    if (later != null) {
      attempt.result = later.value;
      later.value = removed.value;
    }
    return later != null;
  }

  /**
   * A value far behind in the queue, if it was certainly enqueued after the given value; otherwise
   * null.
   */
  private @Nullable Item farBehind(Item removed) {
    Item other = content.values().stream().skip(2L * shape.processes()).findFirst().orElseThrow();
    return removed.returned < other.invoked && other.returned != NEVER ? other : null;
  }

  /** The value that is removed last; null unless another one certainly has to come before it. */
  private @Nullable Item last(OpenOperation removal) {
    Map.Entry<Long, Item> last = content.lastEntry();
    Item other = content.lowerEntry(last.getKey()).getValue();
    return last.getValue().returned < other.invoked && other.returned < removal.invoked
        ? last.getValue()
        : null;
  }
}
