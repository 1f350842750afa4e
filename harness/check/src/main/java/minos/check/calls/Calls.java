package minos.check.calls;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import minos.history.Columns;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The <em>calls</em> (operations) on one object, numbered in invocation order. An event's
 * <em>rank</em> is its position among the object's events. Calls that the model cannot tell apart
 * have the same <em>kind</em>. Reads of unknown outcome are omitted, since they constrain nothing;
 * so are failed operations, except for {@link CountedMismatches}.
 *
 * @param op each call's operation number in the columns
 * @param kind each call's kind, from 0; empty if not assigned
 * @param kindCount the number of kinds
 * @param invoked the rank of each call's invocation
 * @param returned the rank of each call's return; {@link #NEVER} if the outcome is unknown
 * @param events in rank order: {@code 2 * call} for an invocation, {@code 2 * call + 1} for a
 *     return
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record Calls(
    Columns columns,
    int[] op,
    int[] kind,
    int kindCount,
    int[] invoked,
    int[] returned,
    int[] events) {

  public static final int NEVER = Integer.MAX_VALUE;

  /** Creates calls, ranking each event by its index in {@code events}. */
  public static Calls fromEvents(
      Columns columns, int[] op, int[] kind, int kindCount, int[] events) {
    int[] invoked = new int[op.length];
    int[] returned = new int[op.length];
    Arrays.fill(returned, NEVER);
    for (int rank = 0; rank < events.length; rank++) {
      int[] ranks = isReturn(events[rank]) ? returned : invoked;
      ranks[callOf(events[rank])] = rank;
    }
    return new Calls(columns, op, kind, kindCount, invoked, returned, events);
  }

  public int size() {
    return op.length;
  }

  public int lastRank() {
    return events.length - 1;
  }

  /** The calls that pass a test, in order of invocation. */
  public IntStream where(IntPredicate test) {
    return IntStream.range(0, size()).filter(test);
  }

  /** Whether the call's outcome is unknown. */
  public boolean isCrashed(int call) {
    return returned[call] == NEVER;
  }

  public Operation operation(int call) {
    return columns.operation(op[call]);
  }

  /** The name of the call's operation. */
  public String f(int call) {
    return columns.nameOf(op[call]);
  }

  public @Nullable Object argumentValue(int call) {
    return columns.argumentValue(op[call]);
  }

  public List<Operation> operations(BitSet selected) {
    return selected.stream().mapToObj(this::operation).toList();
  }

  public int[] operationNumbers(int[] calls) {
    return pick(op, calls);
  }

  /** Whether the first call returned before the second was invoked. */
  public boolean precedes(int first, int second) {
    return returned[first] < invoked[second];
  }

  /** Whether the first call was invoked before the second returned. */
  public boolean mayPrecede(int first, int second) {
    return invoked[first] < returned[second];
  }

  public boolean returnsBefore(int first, int second) {
    return returned[first] < returned[second];
  }

  public Calls withKinds(int[] kindOfEach, int count) {
    return new Calls(columns, op, kindOfEach, count, invoked, returned, events);
  }

  /** Keeps only some of the calls, with their ranks and kinds. */
  public Calls subset(BitSet kept) {
    int[] keptCalls = kept.stream().toArray();
    int[] newNumbers = new int[size()];
    for (int i = 0; i < keptCalls.length; i++) {
      newNumbers[keptCalls[i]] = i;
    }
    int[] keptEvents =
        Arrays.stream(events)
            .filter(event -> kept.get(callOf(event)))
            .map(event -> eventOf(newNumbers[callOf(event)], isReturn(event)))
            .toArray();
    return new Calls(
        columns,
        pick(op, keptCalls),
        pick(kind, keptCalls),
        kindCount,
        pick(invoked, keptCalls),
        pick(returned, keptCalls),
        keptEvents);
  }

  /** A copy whose ranks begin at 0 and have no gaps. */
  public Calls withEventsRenumbered() {
    return fromEvents(columns, op, kind, kindCount, events);
  }

  /** A copy truncated after the given call's return. */
  public Calls upToReturnOf(int call) {
    return withEvents(event -> rank(event) <= returned[call]);
  }

  /** A copy with only the events before the given position in the whole history. */
  public Calls beforeHistoryPosition(int end) {
    return withEvents(event -> positionInColumns(event) < end);
  }

  /** The position of one of the {@link #events} among all events of the columns. */
  public int positionInColumns(int event) {
    return isReturn(event)
        ? columns.completed(op[callOf(event)])
        : columns.invoked(op[callOf(event)]);
  }

  private Calls withEvents(IntPredicate kept) {
    int[] keptEvents = Arrays.stream(events).filter(kept).toArray();
    return new Calls(columns, op, kind, kindCount, invoked, returned, keptEvents);
  }

  private int rank(int event) {
    return isReturn(event) ? returned[callOf(event)] : invoked[callOf(event)];
  }

  /** The call of the event with this rank. */
  public int callAt(int rank) {
    return callOf(events[rank]);
  }

  public boolean isInvocationAt(int rank) {
    return !isReturnAt(rank);
  }

  public boolean isReturnAt(int rank) {
    return isReturn(events[rank]);
  }

  static int eventOf(int call, boolean isReturn) {
    return 2 * call + (isReturn ? 1 : 0);
  }

  public static int callOf(int event) {
    return event >> 1;
  }

  public static boolean isReturn(int event) {
    return (event & 1) == 1;
  }

  private static int[] pick(int[] from, int[] indices) {
    return Arrays.stream(indices).map(i -> from[i]).toArray();
  }
}
