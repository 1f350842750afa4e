package minos.check.special.collection;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.special.CallSorting;
import minos.check.special.SpecializedAlgorithm;
import minos.history.Indices;
import minos.report.picture.Contradiction;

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
 * real time. Methods with a {@code lastRank} consider the history only up to that event.
 */
public record GrowingCollectionAlgorithm(
    Calls calls, CollectionCalls collectionCalls, boolean isList) implements SpecializedAlgorithm {
  private static final int NO_POSITION = -1;

  /** Creates the algorithm; empty if a call is not an add, or a read of all elements. */
  public static Optional<SpecializedAlgorithm> ofSet(Calls calls) {
    return CollectionCalls.of(calls, "add")
        .map(collectionCalls ->
            new GrowingCollectionAlgorithm(calls, collectionCalls, /* isList= */ false));
  }

  /**
   * Creates the algorithm; empty if a value is appended twice, or a call is not an append or read.
   */
  public static Optional<SpecializedAlgorithm> ofList(Calls calls) {
    return CollectionCalls.of(calls, "append")
        .filter(collectionCalls ->
            Arrays.stream(collectionCalls.addsByElement()).allMatch(adders -> adders.length <= 1))
        .map(collectionCalls ->
            new GrowingCollectionAlgorithm(calls, collectionCalls, /* isList= */ true));
  }

  @Override
  public boolean observesState() {
    return collectionCalls.reads().length > 0;
  }

  @Override
  public Discardable discardable(int rank) {
    return collectionCalls.discardable(rank);
  }

  @Override
  public Optional<Contradiction> contradiction(int lastRank) {
    int[] reads = collectionCalls.readsBySize(lastRank);
    for (int i = 0; i < reads.length; i++) {
      if (collectionCalls.indexOfElementNotYetAdded(reads[i], lastRank) != CollectionCalls.NONE) {
        return Optional.of(collectionCalls.readBeforeAddContradiction(reads[i], lastRank));
      }
      if (collectionCalls.readsWithDuplicate().get(reads[i])) {
        return Optional.of(collectionCalls.duplicateContradiction(reads[i], lastRank));
      }
      if (i > 0 && !isContainedIn(reads[i - 1], reads[i])) {
        return Optional.of(collectionCalls.incompatibleReads(reads[i - 1], reads[i]));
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
            collectionCalls.inversionContradiction(
                inversion, provingRead(reads, position, inversion.callAtEarlierPosition())));
  }

  @Override
  public int[] order(int lastRank) {
    int[] reads = collectionCalls.readsBySize(lastRank);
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
    return CallSorting.insertByRealTime(
        calls, withRepeatedAdds, collectionCalls.readsOfNil(lastRank));
  }

  private boolean isContainedIn(int shorter, int longer) {
    int[] shorterResult = collectionCalls.readResults()[shorter];
    return isList
        ? Arrays.equals(
            shorterResult,
            0,
            shorterResult.length,
            collectionCalls.readResults()[longer],
            0,
            shorterResult.length)
        : collectionCalls.missingElement(shorter, longer) == CollectionCalls.NONE;
  }

  /**
   * The position of each call in the known order; {@link #NO_POSITION} for a read that is not among
   * the given reads. A read of n elements has position 2n, and the n-th append to a list 2n - 1. An
   * addition to a set comes right before the first read that found its element.
   */
  private int[] positions(int[] reads) {
    int[] position = new int[calls.size()];
    Arrays.setAll(
        position,
        call ->
            collectionCalls.elementByCall()[call] == CollectionCalls.NONE
                ? NO_POSITION
                : unreadPosition(reads));
    BitSet placedElements = new BitSet();
    for (int read : reads) {
      int[] elements = collectionCalls.readResults()[read];
      position[read] = 2 * elements.length;
      for (int at = 0; at < elements.length; at++) {
        if (!placedElements.get(elements[at])) {
          placedElements.set(elements[at]);
          for (int adder : collectionCalls.addsByElement()[elements[at]]) {
            position[adder] = isList ? 2 * at + 1 : position[read] - 1;
          }
        }
      }
    }
    return position;
  }

  /** The last position, which holds the additions that no read found. */
  private int unreadPosition(int[] reads) {
    int longestReadSize =
        reads.length == 0 ? 0 : collectionCalls.readResults()[reads[reads.length - 1]].length;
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
    return collectionCalls.elementByCall()[call] != CollectionCalls.NONE
        && firstAddOfSameElement(call) != call;
  }

  private int firstAddOfSameElement(int call) {
    return collectionCalls.addsByElement()[collectionCalls.elementByCall()[call]][0];
  }
}
