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

  private final ReadsFromRelation readsFrom;
  private final int[] expected;
  private final int[] written;

  /** For each value, the call that swapped it for the next value of its chain. */
  private final int[] swap;

  private final List<ValueChain> chains = new ArrayList<>();
  private int chainedSwaps;

  ValueChainBuilder(ReadsFromRelation readsFrom) {
    this.readsFrom = readsFrom;
    expected = readsFrom.expected;
    written = readsFrom.written;
    swap = new int[readsFrom.writer.length];
  }

  /** The chains, beginning with the one that contains the initial value. */
  List<ValueChain> all() {
    return chains;
  }

  /** Builds the chains; returns calls of one chain that contradict each other, if there are any. */
  Optional<BitSet> buildAndCheck() {
    chains.clear();
    return linkSwaps().or(this::buildChains);
  }

  /** The compare-and-set calls of a chain, in order. */
  IntStream swaps(ValueChain chain) {
    return IntStream.iterate(
            chain.head(), value -> value != chain.tail(), value -> written[swap[value]])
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
      second = Math.max(second, Math.min(latest, chain.lastInvocation()));
      latest = Math.max(latest, chain.lastInvocation());
    }
    BitSet tails = new BitSet();
    for (ValueChain chain : chains) {
      int others = chain.lastInvocation() == latest ? second : latest;
      if (chain.firstReturn() > others || chains.size() == 1) {
        tails.set(chain.tail());
      }
    }
    return tails;
  }

  private Optional<BitSet> linkSwaps() {
    Arrays.fill(swap, NONE);
    int invokedCount = readsFrom.invokedCount();
    for (int call = 0; call < invokedCount; call++) {
      if (written[call] != RegisterTransitions.ANY
          && expected[call] != RegisterTransitions.ANY
          && readsFrom.tookEffect(call)) {
        int other = swap[expected[call]];
        if (other != NONE) {
          return Optional.of(readsFrom.withDependencies(other, call));
        }
        swap[expected[call]] = call;
      }
    }
    return Optional.empty();
  }

  /** Builds the chains and looks for contradictions within each. */
  private Optional<BitSet> buildChains() {
    int invokedCount = readsFrom.invokedCount();
    chainedSwaps = 0;
    int swaps = 0;
    Optional<BitSet> contradiction = buildChain(readsFrom.initial, NONE);
    for (int call = 0; call < invokedCount && contradiction.isEmpty(); call++) {
      if (written[call] != RegisterTransitions.ANY && readsFrom.tookEffect(call)) {
        if (expected[call] == RegisterTransitions.ANY) {
          contradiction = buildChain(written[call], call);
        } else {
          swaps++;
        }
      }
    }
    return contradiction.isEmpty() && swaps > chainedSwaps
        ? Optional.of(findCycle())
        : contradiction;
  }

  private Optional<BitSet> buildChain(int head, int headWriter) {
    int first = headWriter;
    int last = headWriter;
    int value = head;
    int writer = headWriter;
    while (true) {
      if (writer != NONE && readsFrom.returned(writer) < invoked(last)) {
        return Optional.of(readsFrom.withDependencies(last, writer));
      }
      int reader = readsFrom.firstReader[value];
      if (reader != NONE && last != NONE && readsFrom.returned(reader) < invoked(last)) {
        return Optional.of(readsFrom.withDependencies(last, reader));
      }
      first = writer == NONE ? first : earlier(first, writer, headWriter);
      first = reader == NONE ? first : earlier(first, reader, headWriter);
      last = later(last, readsFrom.lastReader[value]);
      if (swap[value] == NONE) {
        break;
      }
      chainedSwaps++;
      writer = swap[value];
      last = later(last, writer);
      value = written[writer];
    }
    int firstReturn = first == NONE ? ValueChain.BEFORE_ALL : readsFrom.returned(first);
    chains.add(new ValueChain(head, value, first, last, firstReturn, invoked(last)));
    return Optional.empty();
  }

  /** The one of two calls that returned first; none if the chain begins with the initial value. */
  private int earlier(int first, int call, int headWriter) {
    return headWriter != NONE && readsFrom.returned(call) < readsFrom.returned(first)
        ? call
        : first;
  }

  private int later(int last, int call) {
    return call != NONE && invoked(call) > invoked(last) ? call : last;
  }

  private int invoked(int call) {
    return call == NONE ? ValueChain.BEFORE_ALL : readsFrom.calls.invoked()[call];
  }

  /**
   * Finds compare-and-set calls that form a cycle: each found the value that the previous one
   * wrote.
   */
  private BitSet findCycle() {
    BitSet chained = new BitSet();
    for (ValueChain chain : chains) {
      swaps(chain).forEach(chained::set);
    }
    int call = 0;
    while (expected[call] == RegisterTransitions.ANY
        || written[call] == RegisterTransitions.ANY
        || !readsFrom.tookEffect(call)
        || chained.get(call)) {
      call++;
    }
    return readsFrom.withDependencies(call);
  }
}
