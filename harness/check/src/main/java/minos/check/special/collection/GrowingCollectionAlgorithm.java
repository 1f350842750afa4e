package minos.check.special.collection;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;
import minos.check.special.CallSorting;
import minos.check.special.SpecializedAlgorithm;
import minos.history.Columns;
import minos.history.DenseNumbering;
import minos.history.Indices;
import minos.history.Operation;
import minos.history.Values;
import minos.report.picture.Contradiction;
import org.jspecify.annotations.Nullable;

/**
 * Checks grow-only sets, and append-only lists with distinct values, whose reads return all
 * elements. Takes time linear in the size of the reads, plus sorting.
 *
 * <p>The collection only grows, so sorting the reads by size gives their order. Each add lies just
 * before the first read that contains its element. Unread adds come last. For a list, the longest
 * read also orders the appends (as in Kingsbury and Alvaro, Elle, 2020). The order of the remaining
 * ties does not matter. {@link RealTimeOrderCheck} compares the result with real time.
 *
 * <p>If a set element is added repeatedly, only the first-invoked add has an effect. All its adds
 * must follow the reads that lack it. An add of unknown outcome is ignored unless a read needs it.
 *
 * <p>A <em>position</em> is a call's place in that order; a <em>rank</em> is an event's place in
 * real time. Methods with a {@code lastRank} consider the history only up to that event. Elements
 * are identified by numbers from 0.
 *
 * @param elementByCall the element that each call added; {@link #NONE} for a read
 * @param readResults the elements that each completed read returned, in order; empty for other
 *     calls
 * @param completedReads the completed reads with a result other than nil
 * @param readsWithDuplicate the reads that have an element twice
 * @param addsByElement for each element, the calls that added it, in invocation order
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record GrowingCollectionAlgorithm(
    Calls calls,
    boolean isList,
    int[] elementByCall,
    int[][] readResults,
    int[] completedReads,
    BitSet readsWithDuplicate,
    int[][] addsByElement)
    implements SpecializedAlgorithm {
  private static final int NO_POSITION = -1;

  private static final int NONE = -1;
  private static final int[] NO_ELEMENTS = {};

  /** Creates the algorithm; empty if a call is not an add, or a read of all elements. */
  public static Optional<SpecializedAlgorithm> ofSet(Calls calls) {
    return of(calls, "add", /* isList= */ false);
  }

  /**
   * Creates the algorithm; empty if a value is appended twice, or a call is not an append or read.
   */
  public static Optional<SpecializedAlgorithm> ofList(Calls calls) {
    return of(calls, "append", /* isList= */ true);
  }

  /** Collects the calls; empty unless each is an add, or a read of a list. */
  private static Optional<SpecializedAlgorithm> of(Calls calls, String addName, boolean isList) {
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
    if (isList && Arrays.stream(addsByElement).anyMatch(adders -> adders.length > 1)) {
      return Optional.empty();
    }
    return Optional.of(
        new GrowingCollectionAlgorithm(
            calls,
            isList,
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

  @Override
  public boolean observesState() {
    return completedReads.length > 0;
  }

  @Override
  public Optional<Contradiction> contradiction(int lastRank) {
    int[] reads = readsBySize(lastRank);
    for (int i = 0; i < reads.length; i++) {
      if (indexOfElementNotYetAdded(reads[i], lastRank) != NONE) {
        return Optional.of(readBeforeAddContradiction(reads[i], lastRank));
      }
      if (readsWithDuplicate.get(reads[i])) {
        return Optional.of(duplicateContradiction(reads[i], lastRank));
      }
      if (i > 0 && !isContainedIn(reads[i - 1], reads[i])) {
        return Optional.of(incompatibleReads(reads[i - 1], reads[i]));
      }
    }
    int[] position = positions(reads);
    int positionCount = unreadPosition(reads) + 1;
    RealTimeOrderCheck realTimeCheck = new RealTimeOrderCheck(calls, positionCount, lastRank);
    for (int call = 0; call < position.length; call++) {
      if (position[call] != NO_POSITION) {
        realTimeCheck.recordReturn(call, position[call]);
        // A repeated add changes nothing, so it may begin after later reads.
        if (!isRepeatedAdd(call)) {
          realTimeCheck.recordInvocation(call, position[call]);
        }
      }
    }
    return realTimeCheck
        .findInversion()
        .map(inversion ->
            inversionContradiction(
                inversion, provingRead(reads, position, inversion.callAtEarlierPosition())));
  }

  @Override
  public int[] order(int lastRank) {
    int[] reads = readsBySize(lastRank);
    int[] position = positions(reads);
    IntStream.Builder placed = IntStream.builder();
    IntStream.Builder repeatedAdds = IntStream.builder();
    for (int call = 0; call < position.length; call++) {
      boolean hasReturned = calls.returned()[call] <= lastRank;
      boolean isUnread = position[call] == unreadPosition(reads);
      // An add that no read found belongs in the order only if it has returned.
      boolean isPlaced =
          isUnread ? hasReturned : (position[call] != NO_POSITION && !isRepeatedAdd(call));
      if (isPlaced) {
        placed.add(call);
      } else if (hasReturned && isRepeatedAdd(call)) {
        repeatedAdds.add(call);
      }
    }
    int[] repeats = repeatedAdds.build().toArray();
    int[] firstAdds = IntStream.of(repeats).map(this::firstAddOfSameElement).toArray();
    int[] order = Indices.sorted(placed.build().toArray(), call -> position[call]);
    int[] withRepeatedAdds = CallSorting.insertByRealTime(calls, order, repeats, firstAdds);
    return CallSorting.insertByRealTime(calls, withRepeatedAdds, readsOfNil(lastRank));
  }

  private boolean isContainedIn(int shorter, int longer) {
    int[] shorterResult = readResults[shorter];
    return isList
        ? Arrays.equals(
            shorterResult, 0, shorterResult.length, readResults[longer], 0, shorterResult.length)
        : missingElement(shorter, longer) == NONE;
  }

  /**
   * The position of each call in the known order; {@link #NO_POSITION} for a read that is not among
   * the given reads. A read of n elements has position 2n, and the n-th append to a list 2n - 1. An
   * addition to a set comes right before the first read that found its element.
   */
  private int[] positions(int[] reads) {
    int[] position = new int[calls.size()];
    Arrays.setAll(
        position, call -> elementByCall[call] == NONE ? NO_POSITION : unreadPosition(reads));
    BitSet placedElements = new BitSet();
    for (int read : reads) {
      int[] elements = readResults[read];
      position[read] = 2 * elements.length;
      for (int at = 0; at < elements.length; at++) {
        if (!placedElements.get(elements[at])) {
          placedElements.set(elements[at]);
          for (int adder : addsByElement[elements[at]]) {
            position[adder] = isList ? 2 * at + 1 : position[read] - 1;
          }
        }
      }
    }
    return position;
  }

  /** The last position, which holds the additions that no read found. */
  private int unreadPosition(int[] reads) {
    int longestReadSize = reads.length == 0 ? 0 : readResults[reads[reads.length - 1]].length;
    return 2 * longestReadSize + 1;
  }

  /**
   * A read that proves a call's position: the longest read of a list, or the first read of a set
   * from that position on.
   */
  private int provingRead(int[] reads, int[] position, int call) {
    return isList
        ? reads[reads.length - 1]
        : IntStream.of(reads)
            .filter(read -> position[read] >= position[call])
            .findFirst()
            .orElseThrow();
  }

  private boolean isRepeatedAdd(int call) {
    return elementByCall[call] != NONE && firstAddOfSameElement(call) != call;
  }

  private int firstAddOfSameElement(int call) {
    return addsByElement[elementByCall[call]][0];
  }

  /** The reads that returned by {@code lastRank}, the shortest result first. */
  private int[] readsBySize(int lastRank) {
    int[] returned =
        IntStream.of(completedReads).filter(call -> calls.returned()[call] <= lastRank).toArray();
    return Indices.sorted(returned, call -> readResults[call].length);
  }

  /**
   * The index, in a read's result, of the first element whose add had not begun by {@code
   * lastRank}, or {@link #NONE}.
   */
  private int indexOfElementNotYetAdded(int call, int lastRank) {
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
  private int missingElement(int one, int other) {
    BitSet difference = elements(one);
    difference.andNot(elements(other));
    return difference.nextSetBit(0);
  }

  /** The reads that returned by {@code lastRank}, but with nil. */
  private int[] readsOfNil(int lastRank) {
    return Indices.where(
        elementByCall.length,
        call ->
            elementByCall[call] == NONE
                && calls.returned()[call] <= lastRank
                && Arrays.binarySearch(completedReads, call) < 0);
  }

  /**
   * The calls that an online check may forget. Let R be the read with the longest result among
   * those that returned before {@code rank}. Returns the adds of R's elements, and all reads no
   * longer than R. Later reads extend R, and all other elements are added after R, so R's result
   * can serve as the initial state.
   *
   * @param rank all calls that began before this rank have returned or never will
   */
  @Override
  public Discardable discardable(int rank) {
    int longest = NONE;
    for (int call : completedReads) {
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
    return calls.columns().resultValue(calls.op()[call]);
  }

  /** The contradiction for a read of an element whose add had not begun. */
  private Contradiction readBeforeAddContradiction(int call, int lastRank) {
    int index = indexOfElementNotYetAdded(call, lastRank);
    int[] addCalls = addsByElement[readResults[call][index]];
    int lateAdd = addCalls.length == 0 ? NO_CALL : addCalls[0];

    Object value = resultOf(call) instanceof List<?> readElements ? readElements.get(index) : null;
    return Contradiction.of(
        new Certificate.UnwrittenValue(
            calls.operation(call),
            value,
            lateAdd == NO_CALL ? List.of() : List.of(calls.operation(lateAdd))),
        call,
        lateAdd);
  }

  /** The contradiction for a read that has an element twice, if all its elements were added. */
  private Contradiction duplicateContradiction(int call, int lastRank) {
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
  private Contradiction incompatibleReads(int one, int other) {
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
  private Contradiction inversionContradiction(
      RealTimeOrderCheck.Inversion inversion, int provingRead) {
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
