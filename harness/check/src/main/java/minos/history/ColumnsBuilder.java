package minos.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds {@link Columns}, a history in parallel arrays, event by event; rejects events that violate
 * {@link WellFormednessCheck}.
 */
public final class ColumnsBuilder {
  private static final int DEFAULT_CAPACITY = 1024;
  private static final int IDLE = 0;

  /** The state of a process after an info (unknown outcome); it must not invoke again. */
  private static final int CRASHED = -1;

  final Values values = new Values();
  DenseNumbering keys = new DenseNumbering();
  final DenseNumbering operationNames = new DenseNumbering();
  DenseNumbering processes = new DenseNumbering();
  // The columns with one entry per operation; the methods of Columns describe them.
  int size;
  int[] process;
  int[] f;
  int[] key;
  int[] argument;
  int[] result;
  int[] invoked;
  int[] completed;
  byte[] outcome;
  // The columns with one entry per event.
  int eventCount;
  int[] events;
  long[] times;

  /** Each event's recorded index; left empty while all indices equal their positions. */
  private long[] indices = {};

  /** Each event's extra fields; allocated on first use. */
  private int[] extras = {};

  /** For each process, its open operation plus one, or {@link #IDLE} or {@link #CRASHED}. */
  private int[] processStates;

  /** The operations of the nemesis; their indices give their positions in the history. */
  final List<Op> nemesisOps = new ArrayList<>();

  private long lastIndex = -1;
  private long lastTime = -1;

  /** Whether events are in real-time order across processes. */
  boolean hasRealTime = true;

  public ColumnsBuilder() {
    this(DEFAULT_CAPACITY);
  }

  /**
   * Creates an empty builder.
   *
   * @param operations the initial capacity; at least 2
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
    processStates = new int[operations];
  }

  /**
   * A builder for the rest of this history, which keeps only the invocations that are still open.
   * No event can be added to this one afterwards.
   */
  public ColumnsBuilder continuation() {
    ColumnsBuilder next = new ColumnsBuilder();
    next.processes = processes;
    next.processStates = processStates;
    for (int operation : Indices.where(size, it -> outcome[it] == Columns.OPEN)) {
      processStates[process[operation]] = IDLE;
      next.addOrThrow(columns().operation(operation).invocation());
    }
    next.lastIndex = lastIndex;
    next.lastTime = lastTime;
    return next;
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

  /** The smallest index allowed for the next op. */
  public long nextIndex() {
    return lastIndex + 1;
  }

  long index(int event) {
    return indices.length == 0 ? event : indices[event];
  }

  boolean hasExtras() {
    return extras.length > 0;
  }

  int extra(int event) {
    return event < extras.length ? extras[event] : Values.NIL;
  }

  /** Adds an op, or returns an error message if it would make the history malformed. */
  public Optional<String> add(Op op) {
    if (op.isByNemesis()) {
      return addNemesisOp(op);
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
   * Adds an op that is known to be well-formed.
   *
   * @throws IllegalArgumentException with the violated rule, if it is not
   */
  public void addOrThrow(Op op) {
    Optional<String> error = add(op);
    if (error.isPresent()) {
      throw new IllegalArgumentException(error.get());
    }
  }

  private Optional<String> addNemesisOp(Op op) {
    if (op.index() <= lastIndex || op.time() < lastTime) {
      return Optional.of(describeError(op));
    }
    nemesisOps.add(op);
    lastIndex = op.index();
    lastTime = op.time();
    return Optional.empty();
  }

  /** Adds an op whose name, key, value and extra fields are ids in {@link #values}. */
  public Optional<String> add(
      long index,
      long time,
      int processId,
      Op.Type type,
      int nameId,
      int keyId,
      int value,
      int extra) {
    int processIndex = indexOfProcess(processId);
    int processState = processStates[processIndex];
    boolean isInOrder = index > lastIndex && time >= lastTime;
    boolean fitsProcess =
        type == Op.Type.INVOKE ? processState == IDLE : matchesOpenOp(processState, nameId, keyId);
    if (!isInOrder || !fitsProcess) {
      return Optional.of(
          describeError(toOp(index, time, processId, type, nameId, keyId, value, extra)));
    }
    lastIndex = index;
    lastTime = time;
    if (type == Op.Type.INVOKE) {
      invoke(processIndex, nameId, keyId, value);
    } else {
      complete(processIndex, processState, type, value);
    }
    storeMetadata(index, time, extra);
    return Optional.empty();
  }

  /** Whether a process has an operation without a completion. */
  public boolean hasOpenOperation(int processId) {
    int processIndex = indexOfProcess(processId);
    return processStates[processIndex] > IDLE;
  }

  /** Whether an op matches the name and key of its process's open operation. */
  public boolean matchesOpenOperation(Op op) {
    int processIndex = indexOfProcess(op.process());
    return matchesOpenOp(processStates[processIndex], values.of(op.f()), values.of(op.key()));
  }

  /** Whether any operation so far has this name. */
  public boolean hasOperationNamed(String name) {
    return operationNames.find(values.find(name)) >= 0;
  }

  /** Reserves a process number for later events; returns false if it is in use. */
  public boolean tryReserveProcess(int processId) {
    int countBefore = processes.size();
    // A new process is registered by this lookup, and gets the next index.
    return indexOfProcess(processId) == countBefore;
  }

  /** The invocation or completion with this index. */
  public Optional<Op> opAt(long index) {
    long position =
        indices.length == 0 ? index : Arrays.binarySearch(indices, 0, eventCount, index);
    if (position < 0 || position >= eventCount) {
      return Optional.empty();
    }
    int event = events[(int) position];
    Operation operation = columns().operation(Events.operationOf(event));
    return Events.isInvocation(event)
        ? Optional.of(operation.invocation())
        : operation.completion();
  }

  /** Sets an event's value id. */
  public void setValue(int event, int value) {
    int[] column = Events.isInvocation(events[event]) ? argument : result;
    column[Events.operationOf(events[event])] = value;
  }

  /** Changes the outcome of a completed operation. */
  public void setOutcome(int operation, byte newOutcome) {
    outcome[operation] = newOutcome;
  }

  /** Replaces an event's extra fields. */
  public void setFurtherFields(int event, Map<String, Object> fields) {
    extras = extras.length == 0 ? new int[events.length] : extras;
    extras[event] =
        fields.isEmpty() ? Values.NIL : values.of(JsonValueNormalizer.canonicalFields(fields));
  }

  /** Multiplies the times since the first event; no event can be added afterwards. */
  public void scaleTimes(double factor) {
    long first = times[0];
    Arrays.setAll(times, event -> (long) ((times[event] - first) * factor));
    long last = eventCount == 0 ? 0 : times[eventCount - 1];
    nemesisOps.replaceAll(
        op -> op.withTime(Math.clamp((long) ((op.time() - first) * factor), 0, last)));
  }

  /** Changes the unit of the times so far; more events may follow. */
  public void multiplyTimes(long factor) {
    Arrays.setAll(times, event -> times[event] * factor);
    nemesisOps.replaceAll(op -> op.withTime(op.time() * factor));
  }

  /** Records that events are in real-time order only within each process. */
  public void markWithoutRealTime() {
    hasRealTime = false;
  }

  private int indexOfProcess(int processId) {
    int processIndex = processes.intern(processId);
    if (processIndex >= processStates.length) {
      processStates = Arrays.copyOf(processStates, 2 * processIndex);
    }
    return processIndex;
  }

  private boolean matchesOpenOp(int processState, int nameId, int keyId) {
    int openOperation = processState - 1;
    return processState > IDLE
        && operationNames.key(f[openOperation]) == nameId
        && keys.key(key[openOperation]) == keyId;
  }

  private void invoke(int processIndex, int nameId, int keyId, int value) {
    if (size == f.length) {
      growOperations();
    }
    process[size] = processIndex;
    f[size] = operationNames.intern(nameId);
    key[size] = keys.intern(keyId);
    argument[size] = value;
    invoked[size] = eventCount;
    completed[size] = Columns.NEVER;
    outcome[size] = Columns.OPEN;
    append(Events.invocationOf(size));
    processStates[processIndex] = size + 1;
    size++;
  }

  private void complete(int processIndex, int processState, Op.Type type, int value) {
    int operation = processState - 1;
    result[operation] = value;
    completed[operation] = eventCount;
    outcome[operation] =
        switch (type) {
          case OK -> Columns.OK;
          case FAIL -> Columns.FAIL;
          case INFO, INVOKE -> Columns.INFO;
        };
    append(Events.completionOf(operation));
    processStates[processIndex] = type == Op.Type.INFO ? CRASHED : IDLE;
  }

  private void append(int event) {
    if (eventCount == events.length) {
      int capacity = grownByHalf(eventCount);
      events = Arrays.copyOf(events, capacity);
      times = Arrays.copyOf(times, capacity);
      indices = indices.length == 0 ? indices : Arrays.copyOf(indices, capacity);
      extras = extras.length == 0 ? extras : Arrays.copyOf(extras, capacity);
    }
    events[eventCount++] = event;
  }

  /** Stores time, index and extra fields of the last event. */
  private void storeMetadata(long index, long time, int extra) {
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

  private static int grownByHalf(int capacity) {
    return capacity + (capacity >> 1);
  }

  private void growOperations() {
    int capacity = grownByHalf(size);
    process = Arrays.copyOf(process, capacity);
    f = Arrays.copyOf(f, capacity);
    key = Arrays.copyOf(key, capacity);
    argument = Arrays.copyOf(argument, capacity);
    result = Arrays.copyOf(result, capacity);
    invoked = Arrays.copyOf(invoked, capacity);
    completed = Arrays.copyOf(completed, capacity);
    outcome = Arrays.copyOf(outcome, capacity);
  }

  /** Gets the error message from {@link WellFormednessCheck} by replaying the relevant events. */
  private String describeError(Op op) {
    WellFormednessCheck rules = new WellFormednessCheck();
    Columns columns = columns();
    // Only the last operation of a process can be open, or have ended with an info.
    int lastOfProcess = size - 1;
    while (lastOfProcess >= 0 && processes.key(process[lastOfProcess]) != op.process()) {
      lastOfProcess--;
    }
    if (lastOfProcess < 0
        && !op.isByNemesis()
        && processStates[indexOfProcess(op.process())] == CRASHED) {
      return "process %d has ended with an info before this continuation".formatted(op.process());
    }
    if (lastOfProcess >= 0 && isOpenOrInfo(lastOfProcess)) {
      Operation before = columns.operation(lastOfProcess);
      rules.checkNext(before.invocation());
      before.completion().ifPresent(rules::checkNext);
    }
    if (lastIndex >= 0) {
      // A dummy nemesis op gives the check the last index and time, and affects no client.
      rules.checkNext(
          new Op(
              lastIndex,
              lastTime,
              Op.NEMESIS,
              Op.Type.INFO,
              /* f= */ "",
              /* key= */ null,
              /* value= */ null,
              Map.of()));
    }
    return rules
        .checkNext(op)
        .orElseThrow(() -> new IllegalStateException("no rule rejects " + op));
  }

  private boolean isOpenOrInfo(int operation) {
    return outcome[operation] == Columns.OPEN || outcome[operation] == Columns.INFO;
  }

  /** The op whose name, key, value and extra fields have these ids in {@link #values}. */
  public Op toOp(
      long index,
      long time,
      int processId,
      Op.Type type,
      int nameId,
      int keyId,
      int value,
      int extra) {
    String name = String.valueOf(values.get(nameId));
    return new Op(
        index, time, processId, type, name, values.get(keyId), values.get(value), fields(extra));
  }

  @SuppressWarnings("unchecked") // extras are always maps of fields
  Map<String, Object> fields(int extra) {
    return values.get(extra) instanceof Map<?, ?> fields ? (Map<String, Object>) fields : Map.of();
  }
}
