package minos.check.special.collection;

import org.jspecify.annotations.Nullable;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.SpecializedAlgorithm.Contradiction;
import minos.check.special.SpecializedAlgorithm.Discardable;
import minos.history.Columns;
import minos.history.DenseNumbering;
import minos.history.Indices;
import minos.history.Operation;
import minos.history.Values;

/**
 * The adds and reads of a grow-only set or list. Elements are identified by numbers from 0. A rank is
 * the position of an event.
 *
 * @param element the element that each call added; {@link #NONE} for a read
 * @param readResults the elements that each completed read returned, in order; empty for other
 *     calls
 * @param reads the completed reads
 * @param adders for each element, the calls that added it, in invocation order
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
record CollectionCalls(
    Calls calls, int[] element, int[][] readResults, int[] reads, int[][] adders) {
  static final int NONE = -1;
  private static final int[] NOTHING = {};

  /** Collects the calls; empty unless each is an add, or a read of a list without duplicates. */
  static Optional<CollectionCalls> of(Calls calls, String addName) {
    Columns columns = calls.columns();
    DenseNumbering numbers = new DenseNumbering();
    int[] element = new int[calls.size()];
    int[][] read = new int[calls.size()][];
    int[] reads = new int[calls.size()];
    int count = 0;
    for (int call = 0; call < element.length; call++) {
      int op = calls.op()[call];
      String f = calls.f(call);
      element[call] = NONE;
      read[call] = NOTHING;
      if (f.equals(addName) && columns.argument(op) != Values.NIL) {
        element[call] = numbers.intern(columns.argument(op));
      } else if (!f.equals("read")) {
        return Optional.empty();
      } else if (!calls.isCrashed(call) && columns.result(op) != Values.NIL) {
        if (!(columns.values().get(columns.result(op)) instanceof List<?> list)
            || new HashSet<>(list).size() < list.size()) {
          return Optional.empty();
        }
        read[call] = numbers(columns.values(), list, numbers);
        reads[count++] = call;
      }
    }
    int[][] adders =
        Indices.grouped(element.length, numbers.size(), call -> element[call]).toArrays();
    return Optional.of(
        new CollectionCalls(calls, element, read, Arrays.copyOf(reads, count), adders));
  }

  private static int[] numbers(Values values, List<?> list, DenseNumbering numbers) {
    int[] found = new int[list.size()];
    for (int i = 0; i < found.length; i++) {
      int value = values.find(list.get(i));
      // A value that is unknown to the columns gets a negative key, so that it matches no add.
      found[i] = numbers.intern(value == Values.NONE ? -1L - i : value);
    }
    return found;
  }

  /** The reads that returned before an event, the shortest result first. */
  int[] readsBySize(int lastRank) {
    int[] returned =
        IntStream.of(reads).filter(call -> calls.returned()[call] <= lastRank).toArray();
    return Indices.sorted(returned, call -> readResults[call].length);
  }

  /**
   * The index of the first element read whose add had not begun by {@code lastRank}, or {@link
   * #NONE}.
   */
  int indexOfUnadded(int call, int lastRank) {
    for (int index = 0; index < readResults[call].length; index++) {
      int[] added = adders[readResults[call][index]];
      if (added.length == 0 || calls.invoked()[added[0]] > lastRank) {
        return index;
      }
    }
    return NONE;
  }

  private BitSet elements(int call) {
    BitSet elements = new BitSet();
    for (int id : readResults[call]) {
      elements.set(id);
    }
    return elements;
  }

  /** An element in the first read but not in the second, or {@link #NONE}. */
  int missingElement(int one, int other) {
    BitSet difference = elements(one);
    difference.andNot(elements(other));
    return difference.nextSetBit(0);
  }

  /** The reads that returned before an event, but without a result. */
  int[] readsWithoutResult(int last) {
    return Indices.where(
        element.length,
        call ->
            element[call] == NONE
                && calls.returned()[call] <= last
                && Arrays.binarySearch(reads, call) < 0);
  }

  /**
   * Let R be the longest read before an event. Returns the additions of R's elements, and all reads
   * no longer than R. Later reads extend R, and all other elements are added after R, so R's result
   * can serve as the initial state.
   *
   * @param rank the event's rank; calls that began before it have returned or never will
   */
  Discardable discardable(int rank) {
    int longest = NONE;
    for (int call : reads) {
      boolean hasReturned = calls.returned()[call] < rank;
      if (hasReturned
          && (longest == NONE || readResults[call].length > readResults[longest].length)) {
        longest = call;
      }
    }
    if (longest == NONE) {
      return Discardable.NONE;
    }
    BitSet found = elements(longest);
    BitSet discarded = new BitSet();
    for (int call = 0; call < element.length; call++) {
      boolean isAdd = element[call] != NONE;
      discarded.set(
          call,
          isAdd
              ? found.get(element[call])
              : readResults[call].length <= readResults[longest].length);
    }
    return new Discardable(discarded, Optional.ofNullable(resultOf(longest)));
  }

  private @Nullable Object resultOf(int call) {
    Columns columns = calls.columns();
    return columns.values().get(columns.result(calls.op()[call]));
  }

  /** The contradiction for a read of an element whose add had not begun. */
  Contradiction unaddedContradiction(int call, int lastRank) {
    int index = indexOfUnadded(call, lastRank);
    int[] addCalls = adders[readResults[call][index]];
    int late = addCalls.length == 0 ? SpecializedAlgorithm.NO_CALL : addCalls[0];

    Object value = resultOf(call) instanceof List<?> found ? found.get(index) : null;
    return Contradiction.of(
        new Certificate.Unfounded(
            calls.operation(call),
            value,
            late == SpecializedAlgorithm.NO_CALL ? List.of() : List.of(calls.operation(late))),
        call,
        late);
  }

  /** The contradiction for two reads, neither of which contains the other. */
  Contradiction incompatibleReads(int one, int other) {
    int[] puts =
        IntStream.of(missingElement(one, other), missingElement(other, one))
            .filter(id -> id != NONE)
            .map(id -> adders[id][0])
            .toArray();
    List<Operation> added = IntStream.of(puts).mapToObj(calls::operation).toList();
    return Contradiction.of(
        new Certificate.Apart(calls.operation(one), calls.operation(other), added),
        IntStream.concat(IntStream.of(one, other), IntStream.of(puts)).toArray());
  }

  /**
   * The contradiction for two calls whose observed order violates real time.
   *
   * @param witness the read that shows the order, if both calls are adds
   */
  Contradiction inversionContradiction(RealTimeOrderCheck.Inversion inversion, int witness) {
    // In real time, first precedes second. The reads show them the other way round.
    int early = inversion.earlierCall();
    int late = inversion.laterCall();
    Operation first = calls.operation(late);
    Operation second = calls.operation(early);
    boolean firstIsRead = element[late] == NONE;
    boolean secondIsRead = element[early] == NONE;
    if (secondIsRead) {
      return Contradiction.of(
          firstIsRead
              ? new Certificate.Shrunk(first, second)
              : new Certificate.Lost(first, second),
          early,
          late);
    }
    if (firstIsRead) {
      BitSet core = new BitSet();
      core.set(late);
      IntStream.of(adders[element[early]]).forEach(core::set);
      return new Contradiction(
          core, new Certificate.Unfounded(first, second.invocation().value(), List.of(second)));
    }
    return Contradiction.of(
        new Certificate.Misordered(first, second, calls.operation(witness)), early, late, witness);
  }
}
