package minos.check.special.collection;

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
import org.jspecify.annotations.Nullable;

/**
 * The adds and reads of a grow-only set or list. Elements are identified by numbers from 0. A rank
 * is the position of an invocation or return among the object's events.
 *
 * @param elementByCall the element that each call added; {@link #NONE} for a read
 * @param readResults the elements that each completed read returned, in order; empty for other
 *     calls
 * @param reads the completed reads with a result other than nil
 * @param readsWithDuplicate the reads that have an element twice
 * @param addsByElement for each element, the calls that added it, in invocation order
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
record CollectionCalls(
    Calls calls,
    int[] elementByCall,
    int[][] readResults,
    int[] reads,
    BitSet readsWithDuplicate,
    int[][] addsByElement) {
  static final int NONE = -1;
  private static final int[] NO_ELEMENTS = {};

  /** Collects the calls; empty unless each is an add, or a read of a list. */
  static Optional<CollectionCalls> of(Calls calls, String addName) {
    Columns columns = calls.columns();
    DenseNumbering numbers = new DenseNumbering();
    int[] elementByCall = new int[calls.size()];
    int[][] readResults = new int[calls.size()][];
    int[] reads = new int[calls.size()];
    int readCount = 0;
    BitSet readsWithDuplicate = new BitSet();
    for (int call = 0; call < elementByCall.length; call++) {
      int op = calls.op()[call];
      String f = calls.f(call);
      elementByCall[call] = NONE;
      readResults[call] = NO_ELEMENTS;
      if (f.equals(addName) && columns.argument(op) != Values.NIL) {
        elementByCall[call] = numbers.intern(columns.argument(op));
      } else if (!f.equals("read")) {
        return Optional.empty();
      } else if (!calls.isCrashed(call) && columns.result(op) != Values.NIL) {
        if (!(columns.resultValue(op) instanceof List<?> list)) {
          return Optional.empty();
        }
        readsWithDuplicate.set(call, new HashSet<>(list).size() < list.size());
        readResults[call] = toElementNumbers(columns.values(), list, numbers);
        reads[readCount++] = call;
      }
    }
    int[][] addsByElement =
        Indices.grouped(elementByCall.length, numbers.size(), call -> elementByCall[call])
            .toArrays();
    return Optional.of(
        new CollectionCalls(
            calls,
            elementByCall,
            readResults,
            Arrays.copyOf(reads, readCount),
            readsWithDuplicate,
            addsByElement));
  }

  private static int[] toElementNumbers(Values values, List<?> list, DenseNumbering numbers) {
    int[] elementNumbers = new int[list.size()];
    for (int i = 0; i < elementNumbers.length; i++) {
      int value = values.find(list.get(i));
      // A value that is unknown to the columns gets a negative key, so that it matches no add.
      elementNumbers[i] = numbers.intern(value == Values.NONE ? -1L - i : value);
    }
    return elementNumbers;
  }

  /** The reads that returned by {@code lastRank}, the shortest result first. */
  int[] readsBySize(int lastRank) {
    int[] returned =
        IntStream.of(reads).filter(call -> calls.returned()[call] <= lastRank).toArray();
    return Indices.sorted(returned, call -> readResults[call].length);
  }

  /**
   * The index, in a read's result, of the first element whose add had not begun by {@code
   * lastRank}, or {@link #NONE}.
   */
  int indexOfElementNotYetAdded(int call, int lastRank) {
    for (int index = 0; index < readResults[call].length; index++) {
      int[] addCalls = addsByElement[readResults[call][index]];
      if (addCalls.length == 0 || calls.invoked()[addCalls[0]] > lastRank) {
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

  /** The reads that returned by {@code lastRank}, but with nil. */
  int[] readsOfNil(int lastRank) {
    return Indices.where(
        elementByCall.length,
        call ->
            elementByCall[call] == NONE
                && calls.returned()[call] <= lastRank
                && Arrays.binarySearch(reads, call) < 0);
  }

  /**
   * The calls that an online check may forget. Let R be the read with the longest result among
   * those that returned before {@code rank}. Returns the adds of R's elements, and all reads no
   * longer than R. Later reads extend R, and all other elements are added after R, so R's result
   * can serve as the initial state.
   *
   * @param rank all calls that began before this rank have returned or never will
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
    BitSet elementsOfLongest = elements(longest);
    BitSet discarded = new BitSet();
    for (int call = 0; call < elementByCall.length; call++) {
      boolean isAdd = elementByCall[call] != NONE;
      discarded.set(
          call,
          isAdd
              ? elementsOfLongest.get(elementByCall[call])
              : readResults[call].length <= readResults[longest].length);
    }
    return new Discardable(discarded, Optional.ofNullable(resultOf(longest)));
  }

  private @Nullable Object resultOf(int call) {
    Columns columns = calls.columns();
    return columns.resultValue(calls.op()[call]);
  }

  /** The contradiction for a read of an element whose add had not begun. */
  Contradiction readBeforeAddContradiction(int call, int lastRank) {
    int index = indexOfElementNotYetAdded(call, lastRank);
    int[] addCalls = addsByElement[readResults[call][index]];
    int lateAdd = addCalls.length == 0 ? SpecializedAlgorithm.NO_CALL : addCalls[0];

    Object value = resultOf(call) instanceof List<?> readElements ? readElements.get(index) : null;
    return Contradiction.of(
        new Certificate.UnwrittenValue(
            calls.operation(call),
            value,
            lateAdd == SpecializedAlgorithm.NO_CALL
                ? List.of()
                : List.of(calls.operation(lateAdd))),
        call,
        lateAdd);
  }

  /** The contradiction for a read that has an element twice, if all its elements were added. */
  Contradiction duplicateContradiction(int call, int lastRank) {
    BitSet seen = new BitSet();
    BitSet core = new BitSet();
    core.set(call);
    for (int element : readResults[call]) {
      if (seen.get(element)) {
        IntStream.of(addsByElement[element])
            .filter(add -> calls.invoked()[add] <= lastRank)
            .forEach(core::set);
        break;
      }
      seen.set(element);
    }
    return Contradiction.noOrder(calls, core, call);
  }

  /** The contradiction for two reads, neither of which contains the other. */
  Contradiction incompatibleReads(int one, int other) {
    int[] addCalls =
        IntStream.of(missingElement(one, other), missingElement(other, one))
            .filter(id -> id != NONE)
            .map(id -> addsByElement[id][0])
            .toArray();
    List<Operation> added = IntStream.of(addCalls).mapToObj(calls::operation).toList();
    return Contradiction.of(
        new Certificate.IncompatibleReads(calls.operation(one), calls.operation(other), added),
        IntStream.concat(IntStream.of(one, other), IntStream.of(addCalls)).toArray());
  }

  /**
   * The contradiction for two calls whose observed order violates real time.
   *
   * @param provingRead the read that shows the order, if both calls are adds
   */
  Contradiction inversionContradiction(RealTimeOrderCheck.Inversion inversion, int provingRead) {
    // In real time, first precedes second. The reads show them the other way round.
    int secondCall = inversion.callAtEarlierPosition();
    int firstCall = inversion.callAtLaterPosition();
    Operation first = calls.operation(firstCall);
    Operation second = calls.operation(secondCall);
    boolean firstIsRead = elementByCall[firstCall] == NONE;
    boolean secondIsRead = elementByCall[secondCall] == NONE;
    if (secondIsRead) {
      return Contradiction.of(
          firstIsRead ? new Certificate.Shrunk(first, second) : new Certificate.Lost(first, second),
          secondCall,
          firstCall);
    }
    if (firstIsRead) {
      BitSet contradictingCalls = new BitSet();
      contradictingCalls.set(firstCall);
      IntStream.of(addsByElement[elementByCall[secondCall]]).forEach(contradictingCalls::set);
      return new Contradiction(
          contradictingCalls,
          new Certificate.UnwrittenValue(first, second.argument(), List.of(second)));
    }
    return Contradiction.of(
        new Certificate.Misordered(first, second, calls.operation(provingRead)),
        secondCall,
        firstCall,
        provingRead);
  }
}
