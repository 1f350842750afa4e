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
 * <p>The collection only grows, so of any two reads the larger one found all that the smaller one
 * did, and came later. With reads sorted by size, the elements that a read found in addition to the
 * previous one were added between the two, and elements that no read found were added after all of
 * them. A list grows only at its end, so its longest read also shows the order of the appends.
 * (Elle takes the order of a list from there, too: Kingsbury and Alvaro, Elle, 2020.) So the order
 * is known, except among calls that can be in any order. {@link RealTimeOrderCheck} checks it
 * against real time.
 *
 * <p>If an element is added to a set several times, only the addition that began first counts, and
 * the others change nothing; all of them are after the reads that lack the element. An addition of
 * unknown outcome happened if some read found an element that nobody else added; otherwise it can
 * be left out.
 */
public record GrowingCollectionAlgorithm(
    Calls calls, CollectionCalls collectionCalls, boolean isList) implements SpecializedAlgorithm {

  /**
   * Creates the algorithm; empty if some call does not belong to such a set, or if the result of a
   * read is no set.
   */
  public static Optional<SpecializedAlgorithm> ofSet(Calls calls) {
    return CollectionCalls.of(calls, "add")
        .map(collectionCalls -> new GrowingCollectionAlgorithm(calls, collectionCalls, false));
  }

  /**
   * Creates the algorithm; empty if some value is appended or read twice, or if some call does not
   * belong to a list.
   */
  public static Optional<SpecializedAlgorithm> ofList(Calls calls) {
    return CollectionCalls.of(calls, "append")
        .filter(collectionCalls ->
            Arrays.stream(collectionCalls.adders()).allMatch(adders -> adders.length <= 1))
        .map(collectionCalls -> new GrowingCollectionAlgorithm(calls, collectionCalls, true));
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
      if (collectionCalls.indexOfUnadded(reads[i], lastRank) != CollectionCalls.NONE) {
        return Optional.of(collectionCalls.unaddedContradiction(reads[i], lastRank));
      }
      if (i > 0 && !isContainedIn(reads[i - 1], reads[i])) {
        return Optional.of(collectionCalls.incompatibleReads(reads[i - 1], reads[i]));
      }
    }
    int[] position = positions(reads);
    RealTimeOrderCheck realTimeCheck =
        new RealTimeOrderCheck(calls, unreadPosition(reads) + 1, lastRank);
    for (int call = 0; call < position.length; call++) {
      if (position[call] != NO_CALL) {
        realTimeCheck.recordReturn(call, position[call]);
        if (!isRepeatedAdd(call)) {
          realTimeCheck.recordInvocation(call, position[call]);
        }
      }
    }
    return realTimeCheck
        .inversion()
        .map(inversion ->
            collectionCalls.inversionContradiction(
                inversion, witness(reads, position, inversion.early())));
  }

  @Override
  public int[] order(int lastRank) {
    int[] reads = collectionCalls.readsBySize(lastRank);
    int[] position = positions(reads);
    IntStream.Builder placed = IntStream.builder();
    IntStream.Builder repeatedAdds = IntStream.builder();
    for (int call = 0; call < position.length; call++) {
      boolean hasReturned = calls.returned()[call] <= lastRank;
      if (position[call] == unreadPosition(reads)
          ? hasReturned
          : position[call] != NO_CALL && !isRepeatedAdd(call)) {
        placed.add(call);
      } else if (hasReturned && isRepeatedAdd(call)) {
        repeatedAdds.add(call);
      }
    }
    int[] others = repeatedAdds.build().toArray();
    int[] after = IntStream.of(others).map(this::firstAdder).toArray();
    int[] order = Indices.sorted(placed.build().toArray(), call -> position[call]);
    return CallSorting.insert(
        calls,
        CallSorting.insert(calls, order, others, after),
        collectionCalls.readsWithoutResult(lastRank));
  }

  private boolean isContainedIn(int shorter, int longer) {
    int[] part = collectionCalls.readResults()[shorter];
    return isList
        ? Arrays.equals(part, 0, part.length, collectionCalls.readResults()[longer], 0, part.length)
        : collectionCalls.missingElement(shorter, longer) == CollectionCalls.NONE;
  }

  /**
   * The position of each call in the known order; {@link #NO_CALL} for a read that is not among the
   * given reads. A read of n elements has position 2n, and the n-th append to a list 2n - 1. An
   * addition to a set comes right before the first read that found its element.
   */
  private int[] positions(int[] reads) {
    int[] position = new int[calls.size()];
    Arrays.setAll(
        position,
        call ->
            collectionCalls.element()[call] == CollectionCalls.NONE
                ? NO_CALL
                : unreadPosition(reads));
    BitSet placed = new BitSet();
    for (int read : reads) {
      int[] elements = collectionCalls.readResults()[read];
      position[read] = 2 * elements.length;
      for (int at = 0; at < elements.length; at++) {
        if (!placed.get(elements[at])) {
          placed.set(elements[at]);
          for (int adder : collectionCalls.adders()[elements[at]]) {
            position[adder] = isList ? 2 * at + 1 : position[read] - 1;
          }
        }
      }
    }
    return position;
  }

  /** The last position, which holds the additions that no read found. */
  private int unreadPosition(int[] reads) {
    return reads.length == 0
        ? 1
        : 2 * collectionCalls.readResults()[reads[reads.length - 1]].length + 1;
  }

  /**
   * A read that proves a call's position: for a list the longest read, for a set the first that
   * suffices.
   */
  private int witness(int[] reads, int[] position, int call) {
    return isList
        ? reads[reads.length - 1]
        : IntStream.of(reads)
            .filter(read -> position[read] >= position[call])
            .findFirst()
            .orElseThrow();
  }

  private boolean isRepeatedAdd(int call) {
    return collectionCalls.element()[call] != CollectionCalls.NONE && firstAdder(call) != call;
  }

  private int firstAdder(int call) {
    return collectionCalls.adders()[collectionCalls.element()[call]][0];
  }
}
