package minos.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A whole history stored in primitive arrays, so that ten million operations fit in memory. It is
 * well-formed as defined by {@link History}. Nemesis operations are visible only in {@link
 * #forEachOp}.
 *
 * <p>Operations are numbered from 0 in invocation order, and events (invocations and completions)
 * in history order. Values are ids in {@link #values()}. Keys and operation names are numbered
 * separately, in order of first appearance. An {@link Op} is one event, as in Jepsen; an {@link
 * Operation} pairs an invocation with its completion.
 */
public final class Columns {
  /** The outcomes of completed operations, as in {@link Op.Type}. */
  public static final byte OK = 0;

  public static final byte FAIL = 1;
  public static final byte INFO = 2;

  /** The outcome of an operation without a completion. */
  public static final byte OPEN = 3;

  /** The sentinel for a missing completion. */
  public static final int NEVER = -1;

  /** Owns the arrays, which are read in place instead of being copied. */
  private final ColumnsBuilder builder;

  /** The events in order, encoded as in {@link #event}. */
  private final int[] events;

  Columns(ColumnsBuilder builder) {
    this(builder, builder.events);
  }

  private Columns(ColumnsBuilder builder, int[] events) {
    this.builder = builder;
    this.events = events;
  }

  /** Converts a history to columns. */
  public static Columns of(History history) {
    int expectedOperations = history.ops().size() / 2;
    ColumnsBuilder builder = new ColumnsBuilder(expectedOperations + 2); // minimum capacity: 2
    for (Op op : history.ops()) {
      builder.add(op);
    }
    return builder.columns();
  }

  /** Number of operations. */
  public int size() {
    return builder.size;
  }

  /** The numbers of all operations. */
  public IntStream operations() {
    return IntStream.range(0, size());
  }

  /** Whether the history has neither client nor nemesis events. */
  public boolean isEmpty() {
    return builder.isEmpty();
  }

  /** Whether events are in real-time order. If not, they are ordered only within each process. */
  public boolean hasRealTime() {
    return builder.hasRealTime;
  }

  /** Whether the times only count the events, as they do for a file without times. */
  public boolean lacksTimes() {
    long skipped = 0;
    for (int event = 1; event < events() && skipped <= builder.nemesisOps.size(); event++) {
      skipped += Math.max(0, time(event) - time(event - 1) - 1);
    }
    return skipped <= builder.nemesisOps.size();
  }

  /** Number of events: invocations and completions of clients. */
  public int events() {
    return builder.eventCount;
  }

  /** The event at this position, packed into an int; {@link Events} decodes it. */
  public int event(int position) {
    return events[position];
  }

  /** The operation that the event at this position belongs to. */
  public int operationAt(int position) {
    return Events.operationOf(events[position]);
  }

  public boolean isInvocationAt(int position) {
    return Events.isInvocation(events[position]);
  }

  public Values values() {
    return builder.values;
  }

  /** The number of different keys, that is, of objects. */
  public int keys() {
    return builder.keys.size();
  }

  /** The index of the operation's key; see {@link #keyAt}. */
  public int key(int operation) {
    return builder.key[operation];
  }

  /** The key with this index; null if the history has no keys. */
  public @Nullable Object keyAt(int key) {
    return builder.values.get((int) builder.keys.key(key));
  }

  /** Whether the history has no keys, but every value has the form {@code [key, value]}. */
  public boolean looksLikeTuples() {
    return IndependentTuples.areAllTuples(builder);
  }

  /** The number of different operation names; Jepsen calls such a name {@code f}. */
  public int fs() {
    return builder.operationNames.size();
  }

  /** The index of the operation's name; see {@link #fAt}. */
  public int f(int operation) {
    return builder.f[operation];
  }

  /** The operation name with this index, such as {@code read}. */
  public String fAt(int f) {
    return String.valueOf(builder.values.get((int) builder.operationNames.key(f)));
  }

  public String nameOf(int operation) {
    return fAt(f(operation));
  }

  /** The different operation names, by their indices. */
  public List<String> operationNames() {
    return IntStream.range(0, fs()).mapToObj(this::fAt).toList();
  }

  public int process(int operation) {
    return (int) builder.processes.key(builder.process[operation]);
  }

  public byte outcome(int operation) {
    return builder.outcome[operation];
  }

  public boolean isOk(int operation) {
    return builder.outcome[operation] == OK;
  }

  public boolean isFailed(int operation) {
    return builder.outcome[operation] == FAIL;
  }

  /** The value id of the invocation. */
  public int argument(int operation) {
    return builder.argument[operation];
  }

  /** The value id of the completion; {@link Values#NIL} if there is no completion. */
  public int result(int operation) {
    return builder.result[operation];
  }

  public @Nullable Object argumentValue(int operation) {
    return builder.values.get(argument(operation));
  }

  public @Nullable Object resultValue(int operation) {
    return builder.values.get(result(operation));
  }

  /** The index that the history has recorded for the operation's invocation. */
  public long invocationIndex(int operation) {
    return builder.index(invoked(operation));
  }

  /** The position of the invocation among the events. */
  public int invoked(int operation) {
    return builder.invoked[operation];
  }

  /** The position of the completion (ok, fail or info); {@link #NEVER} if there is none. */
  public int completed(int operation) {
    return builder.completed[operation];
  }

  /** The number of operations with the given outcome. */
  public long count(byte outcome) {
    long count = 0;
    for (int operation = 0; operation < builder.size; operation++) {
      count += builder.outcome[operation] == outcome ? 1 : 0;
    }
    return count;
  }

  /** Returns the operation as it was recorded. */
  public Operation operation(int operation) {
    return new Operation(
        invocation(operation),
        completed(operation) == NEVER ? Optional.empty() : Optional.of(completion(operation)));
  }

  private Op invocation(int operation) {
    return op(operation, invoked(operation), Op.Type.INVOKE, argument(operation));
  }

  private Op completion(int operation) {
    return op(
        operation, completed(operation), completionType(outcome(operation)), result(operation));
  }

  private static Op.Type completionType(byte outcome) {
    return switch (outcome) {
      case OK -> Op.Type.OK;
      case FAIL -> Op.Type.FAIL;
      default -> Op.Type.INFO;
    };
  }

  /** Passes every op, including nemesis ops, to the consumer in history order. */
  public <E extends Exception> void forEachOp(Taker<E> consumer) throws E {
    int nextNemesisOp = 0;
    for (int event = 0; event < events(); event++) {
      for (; nextNemesisOp < builder.nemesisOps.size(); nextNemesisOp++) {
        Op op = builder.nemesisOps.get(nextNemesisOp);
        if (op.index() > builder.index(event)) {
          break;
        }
        consumer.take(op);
      }
      int operation = Events.operationOf(events[event]);
      consumer.take(
          Events.isInvocation(events[event]) ? invocation(operation) : completion(operation));
    }
    for (Op op : builder.nemesisOps.subList(nextNemesisOp, builder.nemesisOps.size())) {
      consumer.take(op);
    }
  }

  /** Receives the ops of a history one after another. */
  public interface Taker<E extends Exception> {
    void take(Op op) throws E;
  }

  /** Converts the columns to ops. */
  public History history() {
    List<Op> ops = new ArrayList<>(events() + builder.nemesisOps.size());
    this.<RuntimeException>forEachOp(ops::add);
    return new History(ops);
  }

  private Op op(int operation, int event, Op.Type type, int value) {
    return new Op(
        builder.index(event),
        builder.times[event],
        process(operation),
        type,
        fAt(f(operation)),
        keyAt(key(operation)),
        builder.values.get(value),
        furtherFields(event));
  }

  /** False if no event of a client has extra fields. */
  public boolean mayHaveFurtherFields() {
    return builder.hasExtras();
  }

  /** The extra fields of an event, as in {@link Op#extra}. */
  public Map<String, Object> furtherFields(int event) {
    return builder.hasExtras() ? builder.fields(builder.extra(event)) : Map.of();
  }

  /** The names of all extra fields, also those of the nemesis. */
  public SortedSet<String> furtherFieldNames() {
    SortedSet<String> names = new TreeSet<>();
    builder.nemesisOps.forEach(op -> names.addAll(op.extra().keySet()));
    for (int event = 0; builder.hasExtras() && event < events(); event++) {
      names.addAll(furtherFields(event).keySet());
    }
    return names;
  }

  /** When an event happened, in nanoseconds since the run began. */
  public long time(int event) {
    return builder.times[event];
  }

  /**
   * A copy in which some operations are invoked earlier. Only {@link #event} and {@link #byKey} use
   * the new order; all other methods return what was recorded.
   *
   * @param moved whether an operation is invoked earlier
   * @param invocationTime the new invocation time; must keep the moved operations in their original
   *     order
   */
  public Columns withBeginsAt(IntPredicate moved, IntToLongFunction invocationTime) {
    boolean[] isMoved = new boolean[events()];
    int[] movedEvents = new int[events()];
    int movedCount = 0;
    for (int event = 0; event < isMoved.length; event++) {
      isMoved[event] =
          Events.isInvocation(events[event]) && moved.test(Events.operationOf(events[event]));
      if (isMoved[event]) {
        movedEvents[movedCount++] = events[event];
      }
    }
    // Merge the moved invocations with the other events, by time.
    int[] order = new int[isMoved.length];
    int nextMoved = 0;
    int orderSize = 0;
    for (int event = 0; event < isMoved.length; event++) {
      while (nextMoved < movedCount
          && invocationTime.applyAsLong(Events.operationOf(movedEvents[nextMoved]))
              <= builder.times[event]) {
        order[orderSize++] = movedEvents[nextMoved++];
      }
      if (!isMoved[event]) {
        order[orderSize++] = events[event];
      }
    }
    while (nextMoved < movedCount) {
      order[orderSize++] = movedEvents[nextMoved++];
    }
    return new Columns(builder, order);
  }

  /** Like {@link #withBeginsAt}, but moves each invocation {@code nanos} earlier. */
  public Columns withEarlierBegins(IntPredicate moved, long nanos) {
    return withBeginsAt(moved, operation -> time(invoked(operation)) - nanos);
  }

  /**
   * The events grouped by object, each group in real-time order.
   *
   * @param starts the index in {@code events} at which each object's group starts, followed by the
   *     total number of events
   */
  @SuppressWarnings("ArrayRecordComponent") // columns, never compared
  public record ByKey(int[] starts, int[] events) {
    public int[] eventsOf(int key) {
      return Arrays.copyOfRange(events, starts[key], starts[key + 1]);
    }

    /** The operations on one object, in order of invocation. */
    public IntStream operationsOf(int key) {
      return Arrays.stream(events, starts[key], starts[key + 1])
          .filter(Events::isInvocation)
          .map(Events::operationOf);
    }
  }

  public ByKey byKey() {
    if (keys() <= 1) {
      return new ByKey(new int[] {0, events()}, events);
    }
    // A counting sort by key.
    int[] starts = new int[keys() + 1];
    for (int operation = 0; operation < builder.size; operation++) {
      int eventCount = builder.completed[operation] == NEVER ? 1 : 2;
      starts[builder.key[operation] + 1] += eventCount;
    }
    for (int key = 0; key < keys(); key++) {
      starts[key + 1] += starts[key];
    }
    int[] nextSlotByKey = starts.clone();
    int[] sorted = new int[events()];
    for (int event = 0; event < sorted.length; event++) {
      int key = builder.key[Events.operationOf(events[event])];
      sorted[nextSlotByKey[key]++] = events[event];
    }
    return new ByKey(starts, sorted);
  }
}
