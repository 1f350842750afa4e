package minos.check.special.register;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.RegisterTransitions;
import minos.check.special.SpecializedAlgorithm;

/**
 * Arranges the values of a register in chains linked by compare-and-set.
 *
 * <p>A value that a swap found is replaced by the one that the swap left, and never returns. So
 * values form chains, each of which begins with a write or with the initial value. In an order that
 * explains all calls, the calls of a chain are adjacent, since a call of another chain would
 * replace the value. Let {@code t(i)} be the moment at which the i-th value of a chain is written.
 * It is after the invocations of the call that writes it and of all that find the previous value,
 * and before the returns of that call and of all that find the value itself. These are all
 * conditions within a chain if the {@code t(i)} ascend, and one pass from first to last shows
 * whether they can be met.
 */
final class ValueChainBuilder {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  private final ReadsFromRelation values;
  private final int[] found;
  private final int[] left;

  /** For each value, the call that swapped it for the next value of its chain. */
  private final int[] swap;

  private final List<ValueChain> chains = new ArrayList<>();
  private int chainedSwaps;

  ValueChainBuilder(ReadsFromRelation values) {
    this.values = values;
    found = values.found;
    left = values.left;
    swap = new int[values.writer.length];
  }

  /** The chains, beginning with the one that contains the initial value. */
  List<ValueChain> all() {
    return chains;
  }

  /** Builds the chains; returns calls of one chain that contradict each other, if there are any. */
  Optional<BitSet> contradiction() {
    chains.clear();
    return swappedTwice().or(this::misplaced);
  }

  /** The compare-and-set calls of a chain, in order. */
  IntStream swaps(ValueChain chain) {
    return IntStream.iterate(
            chain.head(), value -> value != chain.tail(), value -> left[swap[value]])
        .map(value -> swap[value]);
  }

  /**
   * The last value of each chain that may come last in an order of all calls. A chain can be the
   * last if all others can begin before its first return, as if somebody read its last value after
   * the end. Calls of unknown outcome that no call needs are not considered.
   */
  BitSet possibleTails() {
    int latest = ValueChain.BEFORE_ALL;
    int second = ValueChain.BEFORE_ALL;
    for (ValueChain chain : chains) {
      second = Math.max(second, Math.min(latest, chain.lastBegin()));
      latest = Math.max(latest, chain.lastBegin());
    }
    BitSet tails = new BitSet();
    for (ValueChain chain : chains) {
      int others = chain.lastBegin() == latest ? second : latest;
      if (chain.firstReturn() > others || chains.size() == 1) {
        tails.set(chain.tail());
      }
    }
    return tails;
  }

  private Optional<BitSet> swappedTwice() {
    Arrays.fill(swap, NONE);
    int seen = values.seen();
    for (int call = 0; call < seen; call++) {
      if (left[call] != RegisterTransitions.ANY
          && found[call] != RegisterTransitions.ANY
          && values.happened(call)) {
        int other = swap[found[call]];
        if (other != NONE) {
          return Optional.of(values.core(other, call));
        }
        swap[found[call]] = call;
      }
    }
    return Optional.empty();
  }

  /** Builds the chains and looks for contradictions within each. */
  private Optional<BitSet> misplaced() {
    int seen = values.seen();
    chainedSwaps = 0;
    int swaps = 0;
    Optional<BitSet> misplaced = chain(values.initial, NONE);
    for (int call = 0; call < seen && misplaced.isEmpty(); call++) {
      if (left[call] != RegisterTransitions.ANY && values.happened(call)) {
        if (found[call] == RegisterTransitions.ANY) {
          misplaced = chain(left[call], call);
        } else {
          swaps++;
        }
      }
    }
    return misplaced.isEmpty() && swaps > chainedSwaps ? Optional.of(circle()) : misplaced;
  }

  private Optional<BitSet> chain(int head, int begin) {
    int first = begin;
    int last = begin;
    int value = head;
    int leaver = begin;
    while (true) {
      if (leaver != NONE && values.returned(leaver) < invoked(last)) {
        return Optional.of(values.core(last, leaver));
      }
      int finder = values.firstFinder[value];
      if (finder != NONE && last != NONE && values.returned(finder) < invoked(last)) {
        return Optional.of(values.core(last, finder));
      }
      first = leaver == NONE ? first : earlier(first, leaver, begin);
      first = finder == NONE ? first : earlier(first, finder, begin);
      last = later(last, values.lastFinder[value]);
      if (swap[value] == NONE) {
        break;
      }
      chainedSwaps++;
      leaver = swap[value];
      last = later(last, leaver);
      value = left[leaver];
    }
    int firstReturn = first == NONE ? ValueChain.BEFORE_ALL : values.returned(first);
    chains.add(new ValueChain(head, value, first, last, firstReturn, invoked(last)));
    return Optional.empty();
  }

  /** The one of two calls that returned first; none if the chain begins with the initial value. */
  private int earlier(int first, int call, int begin) {
    return begin != NONE && values.returned(call) < values.returned(first) ? call : first;
  }

  private int later(int last, int call) {
    return call != NONE && invoked(call) > invoked(last) ? call : last;
  }

  private int invoked(int call) {
    return call == NONE ? ValueChain.BEFORE_ALL : values.calls.invoked()[call];
  }

  /**
   * Finds compare-and-set calls that form a cycle: each found the value that the previous one
   * wrote.
   */
  private BitSet circle() {
    BitSet chained = new BitSet();
    for (ValueChain chain : chains) {
      swaps(chain).forEach(chained::set);
    }
    int call = 0;
    while (found[call] == RegisterTransitions.ANY
        || left[call] == RegisterTransitions.ANY
        || !values.happened(call)
        || chained.get(call)) {
      call++;
    }
    return values.core(call);
  }
}
