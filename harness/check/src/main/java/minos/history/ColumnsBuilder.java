package minos.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates columns event by event; rejects events that violate {@link WellFormednessCheck}. */
public final class ColumnsBuilder {
  private static final int CAPACITY_MIN = 1024;
  private static final int IDLE = 0;
  private static final int GONE = -1;

  final Values values = new Values();
  DenseNumbering keys = new DenseNumbering();
  final DenseNumbering fs = new DenseNumbering();
  final DenseNumbering processes = new DenseNumbering();
  int size;
  int[] process;
  int[] f;
  int[] key;
  int[] argument;
  int[] result;
  int[] invoked;
  int[] completed;
  byte[] outcome;
  int eventCount;
  int[] events;
  long[] times;

  /** The index of each event; empty until an index differs from the event's number. */
  private long[] indices = {};

  /** The further fields of each event; empty until an event has some. */
  private int[] extras = {};

  /** For each process, its open operation plus one, or {@code IDLE} or {@code GONE}. */
  private int[] open;

  /** The operations of the nemesis; their indices give their positions in the history. */
  final List<Op> nemesis = new ArrayList<>();

  private long lastIndex = -1;
  private long lastTime = -1;

  /** Whether the order of events of different processes is their order in real time. */
  boolean hasRealTime = true;

  public ColumnsBuilder() {
    this(CAPACITY_MIN);
  }

  /**
   * Creates columns with space for some operations; they grow if there are more.
   *
   * @param operations at least 2
   */
  public ColumnsBuilder(int operations) {
    process = new int[operations];
    f = new int[operations];
    key = new int[operations];
    argument = new int[operations];
    result = new int[operations];
    invoked = new int[operations];
    completed = new int[operations];
    outcome = new byte[operations];
    events = new int[2 * operations];
    times = new long[2 * operations];
    open = new int[operations];
  }

  /** A view of the events so far. */
  public Columns columns() {
    return new Columns(this);
  }

  public Values values() {
    return values;
  }

  public boolean isEmpty() {
    return lastIndex < 0;
  }

  /** The smallest index that a further op may have. */
  public long nextIndex() {
    return lastIndex + 1;
  }

  long index(int event) {
    return indices.length == 0 ? event : indices[event];
  }

  int extra(int event) {
    return event < extras.length ? extras[event] : Values.NIL;
  }

  /** Adds an op; returns what is wrong with it if it violates a rule. */
  public Optional<String> add(Op op) {
    if (op.isByNemesis()) {
      return nemesis(op);
    }
    return add(
        op.index(),
        op.time(),
        op.process(),
        op.type(),
        values.of(op.f()),
        values.of(op.key()),
        values.of(op.value()),
        op.extra().isEmpty() ? Values.NIL : values.of(op.extra()));
  }

  /**
   * Adds an op that is known to fit.
   *
   * @throws IllegalArgumentException with the objection, if it does not
   */
  public void addOrThrow(Op op) {
    Optional<String> objection = add(op);
    if (objection.isPresent()) {
      throw new IllegalArgumentException(objection.get());
    }
  }

  private Optional<String> nemesis(Op op) {
    if (op.index() <= lastIndex || op.time() < lastTime) {
      return Optional.of(objection(op));
    }
    nemesis.add(op);
    lastIndex = op.index();
    lastTime = op.time();
    return Optional.empty();
  }

  /** Adds an op whose name, key, value and further fields are given by their numbers. */
  public Optional<String> add(
      long index, long time, int by, Op.Type type, int name, int object, int value, int extra) {
    int number = numberOf(by);
    int now = open[number];
    boolean wellFormed =
        index > lastIndex
            && time >= lastTime
            && (type == Op.Type.INVOKE ? now == IDLE : completes(now, name, object));
    if (!wellFormed) {
      String named = String.valueOf(values.get(name));
      return Optional.of(
          objection(
              new Op(
                  index, time, by, type, named, values.get(object), values.get(value), Map.of())));
    }
    lastIndex = index;
    lastTime = time;
    if (type == Op.Type.INVOKE) {
      invoke(number, name, object, value);
    } else {
      complete(number, now, type, value);
    }
    note(index, time, extra);
    return Optional.empty();
  }

  /** Whether a process has an operation without a completion. */
  public boolean isBusy(int by) {
    int number = numberOf(by);
    return open[number] > IDLE;
  }

  /** Whether an op has the name and the key of the operation that its process has begun. */
  public boolean mayComplete(Op op) {
    int number = numberOf(op.process());
    return completes(open[number], values.of(op.f()), values.of(op.key()));
  }

  /** Whether an operation has this name. */
  public boolean hasOperation(String name) {
    return fs.find(values.find(name)) >= 0;
  }

  /** Takes the number of a process for later events; returns false if it is in use. */
  public boolean reserveProcess(int by) {
    int known = processes.size();
    return numberOf(by) == known;
  }

  /** The invocation or completion with this index. */
  public Optional<Op> opAt(long index) {
    long at = indices.length == 0 ? index : Arrays.binarySearch(indices, 0, eventCount, index);
    if (at < 0 || at >= eventCount) {
      return Optional.empty();
    }
    Operation both = columns().operation(events[(int) at] >> 1);
    return (events[(int) at] & 1) == 0 ? Optional.of(both.invocation()) : both.completion();
  }

  /** Replaces the value of an event by the one with this number. */
  public void setValue(int event, int value) {
    ((events[event] & 1) == 0 ? argument : result)[events[event] >> 1] = value;
  }

  /** Changes the outcome of a completed operation to failed. */
  public void markFailed(int operation) {
    outcome[operation] = Columns.FAIL;
  }

  /** Says that only the events of one process are in the order in which they happened. */
  public void markWithoutRealTime() {
    hasRealTime = false;
  }

  private int numberOf(int by) {
    int number = processes.of(by);
    if (number >= open.length) {
      open = Arrays.copyOf(open, 2 * number);
    }
    return number;
  }

  private boolean completes(int now, int name, int object) {
    return now > IDLE && fs.key(f[now - 1]) == name && keys.key(key[now - 1]) == object;
  }

  private void invoke(int by, int name, int object, int value) {
    if (size == f.length) {
      growOperations();
    }
    process[size] = by;
    f[size] = fs.of(name);
    key[size] = keys.of(object);
    argument[size] = value;
    invoked[size] = eventCount;
    completed[size] = Columns.NEVER;
    outcome[size] = Columns.OPEN;
    append(2 * size);
    open[by] = ++size;
  }

  private void complete(int by, int now, Op.Type type, int value) {
    int operation = now - 1;
    result[operation] = value;
    completed[operation] = eventCount;
    outcome[operation] =
        switch (type) {
          case OK -> Columns.OK;
          case FAIL -> Columns.FAIL;
          case INFO, INVOKE -> Columns.INFO;
        };
    append(2 * operation + 1);
    open[by] = type == Op.Type.INFO ? GONE : IDLE;
  }

  private void append(int event) {
    if (eventCount == events.length) {
      int longer = eventCount + (eventCount >> 1);
      events = Arrays.copyOf(events, longer);
      times = Arrays.copyOf(times, longer);
      indices = indices.length == 0 ? indices : Arrays.copyOf(indices, longer);
      extras = extras.length == 0 ? extras : Arrays.copyOf(extras, longer);
    }
    events[eventCount++] = event;
  }

  /** Stores time, index and further fields of the last event. */
  private void note(long index, long time, int extra) {
    int event = eventCount - 1;
    times[event] = time;
    if (indices.length == 0 && index != event) {
      indices = new long[events.length];
      Arrays.setAll(indices, at -> at);
    }
    if (indices.length > 0) {
      indices[event] = index;
    }
    if (extras.length == 0 && extra != Values.NIL) {
      extras = new int[events.length];
    }
    if (extras.length > 0) {
      extras[event] = extra;
    }
  }

  private void growOperations() {
    int longer = size + (size >> 1);
    process = Arrays.copyOf(process, longer);
    f = Arrays.copyOf(f, longer);
    key = Arrays.copyOf(key, longer);
    argument = Arrays.copyOf(argument, longer);
    result = Arrays.copyOf(result, longer);
    invoked = Arrays.copyOf(invoked, longer);
    completed = Arrays.copyOf(completed, longer);
    outcome = Arrays.copyOf(outcome, longer);
  }

  /**
   * Asks {@link WellFormednessCheck} for the message, after replaying the events that matter for
   * the op.
   */
  private String objection(Op op) {
    WellFormednessCheck rules = new WellFormednessCheck();
    Columns columns = columns();
    // Only the last operation of a process can be open, or have ended with an info.
    int standing = size - 1;
    while (standing >= 0 && processes.key(process[standing]) != op.process()) {
      standing--;
    }
    if (standing >= 0 && isStanding(standing)) {
      Operation before = columns.operation(standing);
      rules.objection(before.invocation());
      before.completion().ifPresent(rules::objection);
    }
    if (lastIndex >= 0) {
      rules.objection(
          new Op(lastIndex, lastTime, Op.NEMESIS, Op.Type.INFO, "", null, null, Map.of()));
    }
    return rules
        .objection(op)
        .orElseThrow(() -> new IllegalStateException("no rule rejects " + op));
  }

  private boolean isStanding(int operation) {
    return outcome[operation] == Columns.OPEN || outcome[operation] == Columns.INFO;
  }
}
