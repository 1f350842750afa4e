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
  /** Scrambles values into priorities. It is odd, so different values get different priorities. */
  private static final long PRIORITY_MULTIPLIER = 2_654_435_761L;

  private static final long PRIORITY_COUNT = 1L << 32;

  /** Keeps equal priorities apart in {@link #content}. */
  private static final long ADDITIONS_MAX = 1L << 30;

  private static final long NEVER = Long.MAX_VALUE;

  private final boolean isStack = shape.kind() == HistoryShape.Kind.STACK;
  private final boolean hasPriorities = shape.kind() == HistoryShape.Kind.PRIORITY_QUEUE;

  /** The values, in the order in which they are removed. */
  private final TreeMap<Long, Item> content = new TreeMap<>();

  /** The value that each open operation added or removed. */
  private final Map<OpenOperation, Item> itemByOperation = new HashMap<>();

  private long addedCount;
  private int pendingRemovals;
  private boolean hasUnknownOutcome;
  private @Nullable Object lastRemoved;

  /** A value, and when its addition began and ended. */
  private static final class Item {
    final long addInvokedAt;
    Object value;
    long addReturnedAt = NEVER;

    Item(long addInvokedAt, Object value) {
      this.addInvokedAt = addInvokedAt;
      this.value = value;
    }
  }

  SimulatedQueue(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  public void begin(OpenOperation op) {
    boolean mayRunEmpty = shape.kind() != HistoryShape.Kind.LONG_QUEUE;
    boolean mayRemove = mayRunEmpty || content.size() > pendingRemovals;
    hasUnknownOutcome |= op.crashes;
    if (random.nextBoolean() && mayRemove) {
      op.f = isStack ? "pop" : "dequeue";
      pendingRemovals++;
    } else {
      op.f = isStack ? "push" : "enqueue";
      long value = nextValue();
      op.argument = hasPriorities ? (value * PRIORITY_MULTIPLIER) % PRIORITY_COUNT : value;
    }
  }

  @Override
  public void apply(OpenOperation op) {
    if (op.argument instanceof Long value) {
      op.result = value;
      Item item = new Item(op.invokedAt, value);
      itemByOperation.put(op, item);
      if (hasPriorities) {
        content.put(value * ADDITIONS_MAX + addedCount++, item);
      } else {
        long removalOrder = isStack ? -addedCount : addedCount;
        content.put(removalOrder, item);
        addedCount++;
      }
      return;
    }
    pendingRemovals--;
    Map.Entry<Long, Item> first = content.pollFirstEntry();
    if (first != null) {
      op.result = first.getValue().value;
      itemByOperation.put(op, first.getValue());
    }
  }

  @Override
  public void end(OpenOperation op, long event) {
    Item item = itemByOperation.remove(op);
    boolean isAddition = op.argument != null;
    if (item != null && isAddition) {
      item.addReturnedAt = event;
    } else if (item != null) {
      lastRemoved = op.result;
    }
  }

  /**
   * Makes a removal return a value that is provably out of order. No such proof exists in a short
   * queue, or in a non-FIFO queue after an operation with an unknown outcome. The removal then
   * returns a duplicate instead.
   */
  @Override
  public boolean falsify(OpenOperation op) {
    Item removed = itemByOperation.get(op);
    boolean isAddition = op.argument != null;
    if (isAddition || removed == null) {
      return false;
    }
    boolean isFifo = !isStack && !hasPriorities;
    boolean isShort = content.size() <= shortQueueMax();
    if (isShort || (hasUnknownOutcome && !isFifo)) {
      boolean areValuesUnique = shape.distinctValues() == 0;
      boolean canDuplicate = areValuesUnique && lastRemoved != null;
      if (canDuplicate) {
        op.result = lastRemoved;
      }
      return canDuplicate;
    }
    Item later = isFifo ? provablyLaterItem(removed) : provablyBlockedLastItem(op);
    if (later != null) {
      op.result = later.value;
      later.value = removed.value; // Swap the values, so that each is still removed only once.
    }
    return later != null;
  }

  /** Items within this distance of the head may well have been added concurrently with it. */
  private int shortQueueMax() {
    return 2 * shape.processes();
  }

  /**
   * A value far behind in the queue, if it was certainly enqueued after the given value; otherwise
   * null.
   */
  private @Nullable Item provablyLaterItem(Item removed) {
    Item candidate = content.values().stream().skip(shortQueueMax()).findFirst().orElseThrow();
    return removed.addReturnedAt < candidate.addInvokedAt && candidate.addReturnedAt != NEVER
        ? candidate
        : null;
  }

  /** The item to be removed last; null unless another item provably precedes it. */
  private @Nullable Item provablyBlockedLastItem(OpenOperation removal) {
    Map.Entry<Long, Item> last = content.lastEntry();
    Item secondLast = content.lowerEntry(last.getKey()).getValue();
    boolean wasAddedFirst = last.getValue().addReturnedAt < secondLast.addInvokedAt;
    boolean wereBothPresent = secondLast.addReturnedAt < removal.invokedAt;
    return wasAddedFirst && wereBothPresent ? last.getValue() : null;
  }
}
