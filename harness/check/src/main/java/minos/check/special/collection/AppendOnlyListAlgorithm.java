package minos.check.special.collection;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.special.CallSorting;
import minos.check.special.SpecializedAlgorithm;
import minos.history.Indices;

/**
 * Checks append-only lists with distinct values, whose reads return the whole list. Takes time
 * linear in the length of the reads, plus sorting. (Elle also takes the order of a list from its
 * longest read: Kingsbury and Alvaro, Elle, 2020.)
 *
 * <p>A list only grows at its end, so each read found a prefix of what any longer read found. The
 * longest read shows the order of its elements' appends; a shorter read came between the append of
 * its last element and the next one; and elements that no read found were appended after all reads.
 * So the order is known, except among reads of the same length and among appends that nobody read.
 * {@link RealTimeOrderCheck} checks it against real time. An append of unknown outcome happened if
 * some read found its value; otherwise it can be left out.
 */
public record AppendOnlyListAlgorithm(Calls calls, CollectionCalls readings)
    implements SpecializedAlgorithm {
  /**
   * Creates the algorithm; empty if some value is appended or read twice, or if some call does not
   * belong to a list.
   */
  public static Optional<SpecializedAlgorithm> of(Calls calls) {
    return CollectionCalls.of(calls, "append")
        .filter(readings -> Arrays.stream(readings.adders()).allMatch(adders -> adders.length <= 1))
        .map(readings -> new AppendOnlyListAlgorithm(calls, readings));
  }

  @Override
  public boolean observes() {
    return readings.reads().length > 0;
  }

  @Override
  public Optional<Contradiction> contradiction(int last) {
    List<Integer> reads = readings.shortestFirst(last);
    for (int i = 0; i < reads.size(); i++) {
      int read = reads.get(i);
      if (readings.unfounded(read, last) != CollectionCalls.NONE) {
        return Optional.of(readings.unfoundedClash(read, last));
      }
      if (i > 0 && !begins(reads.get(i - 1), read)) {
        return Optional.of(readings.apart(reads.get(i - 1), read));
      }
    }
    return inOrder(reads, last);
  }

  private boolean begins(int shorter, int longer) {
    int[] begin = readings.read()[shorter];
    return Arrays.equals(begin, 0, begin.length, readings.read()[longer], 0, begin.length);
  }

  @Override
  public Forgettable forgettable(int rank) {
    return readings.forgettable(rank);
  }

  @Override
  public int[] order(int last) {
    List<Integer> reads = readings.shortestFirst(last);
    int[] longest = reads.isEmpty() ? new int[0] : readings.read()[reads.getLast()];
    int[] place = new int[calls.size()];
    Arrays.fill(place, NO_CALL);
    for (int call = 0; call < place.length; call++) {
      boolean appends = readings.element()[call] != CollectionCalls.NONE;
      place[call] = appends && calls.returned()[call] <= last ? 2 * longest.length + 1 : NO_CALL;
    }
    for (int read : reads) {
      place[read] = 2 * readings.read()[read].length;
    }
    for (int i = 0; i < longest.length; i++) {
      place[readings.adders()[longest[i]][0]] = 2 * i + 1;
    }
    int[] placed = IntStream.range(0, place.length).filter(call -> place[call] >= 0).toArray();
    return CallSorting.insert(
        calls, Indices.sorted(placed, call -> place[call]), readings.silentReads(last));
  }

  /**
   * Checks the known order against real time; a read that found n elements has place 2n, and the
   * append of the next element 2n + 1.
   */
  private Optional<Contradiction> inOrder(List<Integer> reads, int last) {
    int[] longest = reads.isEmpty() ? new int[0] : readings.read()[reads.getLast()];
    RealTimeOrderCheck sequence = new RealTimeOrderCheck(calls, 2 * longest.length + 2, last);
    for (int read : reads) {
      sequence.before(read, 2 * readings.read()[read].length);
      sequence.after(read, 2 * readings.read()[read].length);
    }
    boolean[] found = new boolean[readings.adders().length];
    for (int i = 0; i < longest.length; i++) {
      int adder = readings.adders()[longest[i]][0];
      found[longest[i]] = true;
      sequence.before(adder, 2 * i + 1);
      sequence.after(adder, 2 * i + 1);
    }
    for (int element = 0; element < found.length; element++) {
      if (!found[element] && readings.adders()[element].length > 0) {
        sequence.after(readings.adders()[element][0], 2 * longest.length + 1);
      }
    }
    return sequence.inversion().map(swapped -> readings.clash(swapped, reads.getLast()));
  }
}
