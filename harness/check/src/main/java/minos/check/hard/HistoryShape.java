package minos.check.hard;

import minos.model.CasRegister;
import minos.model.Counter;
import minos.model.Elements;
import minos.model.FencedLock;
import minos.model.FifoQueue;
import minos.model.GrowOnlySet;
import minos.model.KeyValue;
import minos.model.ListAppend;
import minos.model.Model;
import minos.model.PriorityQueue;
import minos.model.Stack;

/**
 * Parameters of a simulated history.
 *
 * @param keyCount number of objects
 * @param crashRate share of operations with an unknown outcome, from 0 to 1
 * @param distinctValues how many different values are written; 0 if each is written only once
 * @param isFalsified whether one result is deliberately wrong, as late as possible
 */
public record HistoryShape(
    Kind kind,
    int operations,
    int processes,
    int keyCount,
    double crashRate,
    int distinctValues,
    boolean isFalsified,
    long seed) {

  /** Type of the objects. */
  public enum Kind {
    /** Read, write and compare-and-set. */
    REGISTER,
    /** Enqueue and dequeue; many dequeues find the queue empty. */
    QUEUE,
    /** Enqueue and dequeue; hardly any dequeue finds the queue empty. */
    LONG_QUEUE,
    /** Add, remove and contains of single elements. */
    SET,
    /** Add, and a few reads of the whole set. */
    GROWING_SET,
    /** Append, and a few reads of the whole list. */
    LIST,
    /** Additions of 1, and reads. */
    COUNTER,
    /** Append to a string, and get. */
    GROWING_TEXT,
    /** Append to a string, get, and put. */
    TEXT,
    /** Push and pop. */
    STACK,
    /** Enqueue numbers in any order, and dequeue the smallest. */
    PRIORITY_QUEUE,
    /** Acquire, release and read of a lock with fencing tokens. */
    LOCK,
    /** Like {@link #LOCK}, but releases pass their token. */
    NAMED_LOCK,
    /** Get, put and delete of one key. */
    MAP;

    public Model<?> model() {
      return switch (this) {
        case REGISTER -> new CasRegister();
        case QUEUE, LONG_QUEUE -> new FifoQueue();
        case SET -> new Elements();
        case GROWING_SET -> new GrowOnlySet();
        case LIST -> new ListAppend();
        case COUNTER -> new Counter();
        case GROWING_TEXT, TEXT, MAP -> new KeyValue();
        case STACK -> new Stack();
        case PRIORITY_QUEUE -> new PriorityQueue();
        case LOCK, NAMED_LOCK -> new FencedLock();
      };
    }
  }

  /** The shape of a valid history with one object, unique values and no unknown outcomes. */
  public static HistoryShape of(Kind kind, int operations, int processes) {
    return new HistoryShape(
        kind,
        operations,
        processes,
        /* keyCount= */ 1,
        /* crashRate= */ 0,
        /* distinctValues= */ 0,
        /* isFalsified= */ false,
        /* seed= */ 1);
  }

  Traffic traffic() {
    return new Traffic(
        operations, processes, keyCount, crashRate, distinctValues, isFalsified, seed);
  }

  public HistoryShape withKeyCount(int number) {
    return new HistoryShape(
        kind, operations, processes, number, crashRate, distinctValues, isFalsified, seed);
  }

  public HistoryShape withCrashRate(double rate) {
    return new HistoryShape(
        kind, operations, processes, keyCount, rate, distinctValues, isFalsified, seed);
  }

  public HistoryShape withDistinctValues(int number) {
    return new HistoryShape(
        kind, operations, processes, keyCount, crashRate, number, isFalsified, seed);
  }

  public HistoryShape withFalsifiedResult() {
    return new HistoryShape(
        kind,
        operations,
        processes,
        keyCount,
        crashRate,
        distinctValues,
        /* isFalsified= */ true,
        seed);
  }

  public HistoryShape seed(long number) {
    return new HistoryShape(
        kind, operations, processes, keyCount, crashRate, distinctValues, isFalsified, number);
  }
}
