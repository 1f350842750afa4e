package minos.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates columns event by event; rejects events that violate {@link WellFormednessCheck}. */
public final class ColumnsBuilder implements EventNumbering {
  private static final int CAPACITY_MIN = 1024;
  private static final int IDLE = 0;
  private static final int GONE = -1;

  /**
   * The amount added to the number of a process that continues after an operation without a
   * completion; Jepsen adds the number of processes.
   */
  private static final int RENAMED_STEP = 1_000_000;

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
  final EventTimeCorrection clock = new EventTimeCorrection();

  /** The last rejected event; null if it was the nemesis's. */
  @Nullable RejectedEvent refused;

  /** New numbers of processes that continued after an operation without a completion. */
  private final Map<Integer, Integer> renamed = new HashMap<>();

  /** The completions before the first invocation; they are kept if no invocation follows. */
  final EarlyCompletions early = new EarlyCompletions();

  /** Whether the file has a field for keys, so that no value is split into key and value. */
  boolean hasKeys;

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

  public Columns columns() {
    return new Columns(this);
  }

  boolean isEmpty() {
    return lastIndex < 0;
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

  private Optional<String> nemesis(Op op) {
    if (op.index() <= lastIndex || op.time() < clock.last) {
      refused = null;
      return Optional.of(objection(op));
    }
    nemesis.add(op);
    lastIndex = op.index();
    clock.last = op.time();
    return Optional.empty();
  }

  @Override
  public long nextIndex() {
    return lastIndex + 1;
  }

  @Override
  public long nextTime() {
    return clock.last + 1;
  }

  long timeFrom(long told) {
    return clock.from(told);
  }

  @Override
  public long orderedTimeFrom(long told) {
    return clock.orderedFrom(told);
  }

  /** Adds an op whose name, key, value and further fields are given by their numbers. */
  Optional<String> add(
      long index, long time, int by, Op.Type type, int name, int object, int value, int extra) {
    int number = processes.of(current(by));
    if (number >= open.length) {
      open = Arrays.copyOf(open, 2 * number);
    }
    int now = open[number];
    boolean wellFormed =
        early.isEmpty()
            && index > lastIndex
            && time >= clock.last
            && (type == Op.Type.INVOKE ? now == IDLE : mayComplete(now, name, object));
    if (!wellFormed) {
      refused = new RejectedEvent(index, time, by, type, name, object, value, extra);
      boolean followsEarly = !early.isEmpty() && type == Op.Type.INVOKE;
      return Optional.of(
          followsEarly
              ? "is the first invocation, but completions precede it"
              : objection(
                  new Op(
                      index,
                      time,
                      current(by),
                      type,
                      String.valueOf(values.get(name)),
                      values.get(object),
                      values.get(value),
                      Map.of())));
    }
    lastIndex = index;
    clock.last = time;
    if (type == Op.Type.INVOKE) {
      invoke(number, name, object, value);
    } else {
      complete(number, now, type, value);
    }
    note(index, time, extra);
    return Optional.empty();
  }

  /**
   * Continues after a rejected op, and returns which event is missing from the history. If a
   * process invokes although its operation has no completion, the event gets a new process number,
   * as in Jepsen: the earlier operation then has an unknown outcome, and no operation is lost.
   */
  MissingEventKind goOnAfterRefused() {
    RejectedEvent event = refused;
    if (event == null || isRepeated(event)) {
      return MissingEventKind.NOTHING;
    }
    int now = open[processes.of(current(event.by()))];
    boolean isOpen = now > IDLE;
    boolean isInvocation = event.type() == Op.Type.INVOKE;
    if (isInvocation && (event.index() <= lastIndex || event.time() < clock.last)) {
      return MissingEventKind.INVOCATION;
    }
    if (isInvocation || isOpen) {
      rename(event.by());
    }
    if (isInvocation) {
      if (add(event).isPresent()) {
        throw new IllegalStateException("rejected again: " + event);
      }
      return isOpen ? MissingEventKind.MISSING_COMPLETION : MissingEventKind.NOTHING;
    }
    if (mayComplete(now, event.name(), event.object())) {
      return MissingEventKind.of(event.type());
    }
    boolean neverHappened = event.type() == Op.Type.FAIL;
    return !neverHappened
        ? MissingEventKind.ORPHAN
        : isOpen ? MissingEventKind.COMPLETION : MissingEventKind.NOTHING;
  }

  /**
   * Stores the rejected op if it is a completion and there was no invocation yet.
   *
   * @return what the history lacks if it has invocations, too; empty if the event was not kept
   */
  Optional<MissingEventKind> keepEarlyCompletion() {
    return size > 0 || refused == null ? Optional.empty() : early.keep(refused);
  }

  /** Whether the rejected event is the first invocation, after completions. */
  boolean followsEarlyCompletions() {
    return refused != null && !early.isEmpty();
  }

  /** Adds the rejected invocation instead of its early completions; returns what is still wrong. */
  Optional<String> dropEarlyCompletions() {
    early.clear();
    return add(Objects.requireNonNull(refused));
  }

  private int current(int by) {
    return renamed.isEmpty() ? by : renamed.getOrDefault(by, by);
  }

  private void rename(int by) {
    int next = current(by);
    int known;
    do {
      known = processes.size();
      next = (next + RENAMED_STEP) & Integer.MAX_VALUE;
    } while (processes.of(next) < known);
    renamed.put(by, next);
  }

  private Optional<String> add(RejectedEvent event) {
    return add(
        event.index(),
        event.time(),
        event.by(),
        event.type(),
        event.name(),
        event.object(),
        event.value(),
        event.extra());
  }

  /** Whether the history already has the same event under the same index. */
  private boolean isRepeated(RejectedEvent event) {
    int at =
        indices.length == 0
            ? (int) Math.min(event.index(), Integer.MAX_VALUE)
            : Arrays.binarySearch(indices, 0, eventCount, event.index());
    if (at < 0 || at >= eventCount) {
      return false;
    }
    int operation = events[at] >> 1;
    boolean isEnd = (events[at] & 1) == 1;
    long by = processes.key(process[operation]);
    return (by == event.by() || by == current(event.by()))
        && fs.key(f[operation]) == event.name()
        && keys.key(key[operation]) == event.object()
        && (isEnd ? result : argument)[operation] == event.value()
        && event.type() == (isEnd ? Columns.end(outcome[operation]) : Op.Type.INVOKE);
  }

  private boolean mayComplete(int now, int name, int object) {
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
          new Op(lastIndex, clock.last, Op.NEMESIS, Op.Type.INFO, "", null, null, Map.of()));
    }
    return rules
        .objection(op)
        .orElseThrow(() -> new IllegalStateException("no rule rejects " + op));
  }

  private boolean isStanding(int operation) {
    return outcome[operation] == Columns.OPEN || outcome[operation] == Columns.INFO;
  }
}
