package minos.check.special.collection;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.special.CallSorting;
import minos.check.special.SpecializedAlgorithm;
import minos.history.Indices;

/**
 * Checks grow-only sets, whose reads return the whole set. Takes time linear in the size of the
 * reads, plus sorting.
 *
 * <p>The set only grows, so of any two reads the larger one found all that the smaller one did, and
 * came later. With reads sorted by size, the elements that a read found in addition to the previous
 * one were added between the two, and elements that no read found were added after all of them. So
 * the order is known, except among additions between the same two reads and among reads of the same
 * set, which can be in any order. {@link RealTimeOrderCheck} checks it against real time.
 *
 * <p>If an element is added several times, only the addition that began first counts, and the
 * others change nothing; all of them are after the reads that lack the element. An addition of
 * unknown outcome happened if some read found an element that nobody else added; otherwise it can
 * be left out.
 */
public record GrowOnlySetAlgorithm(Calls calls, CollectionCalls readings)
    implements SpecializedAlgorithm {
  /**
   * Creates the algorithm; empty if some call does not belong to such a set, or if the result of a
   * read is no set.
   */
  public static Optional<SpecializedAlgorithm> of(Calls calls) {
    return CollectionCalls.of(calls, "add")
        .map(readings -> new GrowOnlySetAlgorithm(calls, readings));
  }

  @Override
  public boolean observes() {
    return readings.reads().length > 0;
  }

  @Override
  public Optional<Contradiction> contradiction(int last) {
    List<Integer> reads = readings.shortestFirst(last);
    int[] firstFound = new int[readings.adders().length];
    Arrays.fill(firstFound, reads.size());
    int before = 0;
    for (int i = 0; i < reads.size(); i++) {
      int read = reads.get(i);
      if (readings.unfounded(read, last) != CollectionCalls.NONE) {
        return Optional.of(readings.unfoundedClash(read, last));
      }
      int known = 0;
      for (int element : readings.read()[read]) {
        if (firstFound[element] < i) {
          known++;
        } else {
          firstFound[element] = i;
        }
      }
      if (known < before) {
        return Optional.of(readings.apart(reads.get(i - 1), read));
      }
      before = readings.read()[read].length;
    }
    return inOrder(reads, firstFound, last);
  }

  @Override
  public Forgettable forgettable(int rank) {
    return readings.forgettable(rank);
  }

  @Override
  public int[] order(int last) {
    List<Integer> reads = readings.shortestFirst(last);
    int[] rank = ranksBySize(reads);
    int[] place = new int[calls.size()];
    Arrays.fill(place, NO_CALL);
    int[] first = new int[readings.adders().length];
    Arrays.fill(first, NO_CALL);
    for (int i = 0; i < rank.length; i++) {
      place[reads.get(i)] = 2 * rank[i] + 1;
      for (int element : readings.read()[reads.get(i)]) {
        if (first[element] == NO_CALL) {
          first[element] = readings.adders()[element][0];
          place[first[element]] = 2 * rank[i];
        }
      }
    }
    List<Integer> again = new ArrayList<>();
    for (int call = 0; call < place.length; call++) {
      int element = readings.element()[call];
      if (element != CollectionCalls.NONE
          && place[call] == NO_CALL
          && calls.returned()[call] <= last) {
        if (first[element] == NO_CALL) {
          place[call] = 2 * rank.length;
        } else {
          again.add(call);
        }
      }
    }
    int[] placed = IntStream.range(0, place.length).filter(call -> place[call] >= 0).toArray();
    int[] others = again.stream().mapToInt(Integer::intValue).toArray();
    int[] after = IntStream.of(others).map(call -> first[readings.element()[call]]).toArray();
    int[] order =
        CallSorting.insert(calls, Indices.sorted(placed, call -> place[call]), others, after);
    return CallSorting.insert(calls, order, readings.silentReads(last));
  }

  /**
   * Checks the known order against real time; each read has an odd place, and the elements that it
   * was the first to find have the place before it.
   */
  private Optional<Contradiction> inOrder(List<Integer> reads, int[] firstFound, int last) {
    int[] rank = ranksBySize(reads);
    RealTimeOrderCheck sequence = new RealTimeOrderCheck(calls, 2 * reads.size() + 2, last);
    for (int i = 0; i < reads.size(); i++) {
      sequence.before(reads.get(i), 2 * rank[i] + 1);
      sequence.after(reads.get(i), 2 * rank[i] + 1);
    }
    for (int element = 0; element < firstFound.length; element++) {
      int[] adders = readings.adders()[element];
      boolean found = firstFound[element] < reads.size();
      int place = found ? 2 * rank[firstFound[element]] : 2 * reads.size();
      for (int adder : adders) {
        sequence.after(adder, place);
      }
      if (found) {
        sequence.before(adders[0], place);
      }
    }
    return sequence
        .inversion()
        .map(swapped -> {
          boolean adds = readings.element()[swapped.early()] != CollectionCalls.NONE;
          int witness = adds ? firstFound[readings.element()[swapped.early()]] : 0;
          return readings.clash(swapped, reads.get(witness));
        });
  }

  /** The place of each read by size; reads of the same set share one. */
  private int[] ranksBySize(List<Integer> reads) {
    int[] rank = new int[reads.size()];
    for (int i = 1; i < rank.length; i++) {
      int size = readings.read()[reads.get(i)].length;
      rank[i] = size == readings.read()[reads.get(i - 1)].length ? rank[i - 1] : i;
    }
    return rank;
  }
}
