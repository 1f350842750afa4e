package minos.check.hard;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Simulates a queue with equal numbers of enqueues and dequeues. */
final class SimulatedQueue implements SimulatedObject {

  private final SplittableRandom random;
  private final LongSupplier values;
  private final boolean keptLong;
  private final boolean unique;
  private final int processes;
  private final ArrayDeque<StoredValue> content = new ArrayDeque<>();

  /** The value that each open operation enqueued or dequeued. */
  private final Map<OpenOperation, StoredValue> items = new HashMap<>();

  private int dequeues;
  private @Nullable Object cameOut;

  /**
   * @param keptLong whether dequeues are only chosen if there is a value for each
   * @param unique whether no value is enqueued twice
   */
  SimulatedQueue(
      SplittableRandom random,
      LongSupplier values,
      boolean keptLong,
      boolean unique,
      int processes) {
    this.unique = unique;
    this.random = random;
    this.values = values;
    this.keptLong = keptLong;
    this.processes = processes;
  }

  @Override
  public void begin(OpenOperation attempt) {
    boolean takes = random.nextBoolean() && (!keptLong || content.size() > dequeues);
    attempt.f = takes ? "dequeue" : "enqueue";
    if (takes) {
      dequeues++;
    } else {
      attempt.argument = values.getAsLong();
    }
  }

  @Override
  public void apply(OpenOperation attempt) {
    if (attempt.argument != null) {
      attempt.result = attempt.argument;
      StoredValue item = new StoredValue(attempt.invoked, attempt.argument);
      content.add(item);
      items.put(attempt, item);
      return;
    }
    dequeues--;
    StoredValue item = content.poll();
    if (item != null) {
      attempt.result = item.value;
      items.put(attempt, item);
    }
  }

  @Override
  public void end(OpenOperation attempt, long event) {
    StoredValue item = items.remove(attempt);
    if (attempt.argument == null) {
      cameOut = attempt.result == null ? cameOut : attempt.result;
    } else if (item != null) {
      item.returned = event;
    }
  }

  /**
   * Makes a dequeue return a wrong value: one that another dequeue must return later, or, if the
   * queue is short, one that was dequeued before.
   */
  @Override
  public boolean falsify(OpenOperation attempt) {
    StoredValue own = items.get(attempt);
    if (attempt.argument != null || own == null) {
      return false;
    }
    if (content.size() <= 2 * processes) {
      boolean twice = unique && cameOut != null;
      attempt.result = twice ? cameOut : attempt.result;
      return twice;
    }
    StoredValue other = content.stream().skip(2L * processes).findFirst().orElseThrow();
    if (own.returned >= other.invoked || other.returned == StoredValue.NEVER) {
      return false;
    }
    attempt.result = other.value;
    other.value = own.value;
    return true;
  }
}
