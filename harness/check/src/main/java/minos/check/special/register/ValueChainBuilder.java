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
 * Arranges the values of a register in chains linked by compare-and-set (CAS).
 *
 * <p>A CAS replaces its expected value for good. So values form chains, each starting with a write
 * or the initial value. In a linearization, the calls of a chain are adjacent, since a call of
 * another chain would replace the value. Let {@code t(i)} be the moment at which a chain's value i
 * is written. It follows the invocations of its writer and of all readers of value i - 1, and
 * precedes the returns of its writer and of all readers of value i. If the {@code t(i)} ascend,
 * these are the only constraints within a chain, and one pass checks them.
 */
final class ValueChainBuilder {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  private final ReadsFromRelation readsFrom;
  private final int[] expected;
  private final int[] written;

  /** For each value, the CAS that replaced it. */
  private final int[] casByValue;

  private final List<ValueChain> chains = new ArrayList<>();
  private int chainedCasCount;

  ValueChainBuilder(ReadsFromRelation readsFrom) {
    this.readsFrom = readsFrom;
    expected = readsFrom.expected;
    written = readsFrom.written;
    casByValue = new int[readsFrom.writer.length];
  }

  /** The chains, beginning with the one that contains the initial value. */
  List<ValueChain> all() {
    return chains;
  }

  /** Builds the chains; returns calls of one chain that contradict each other, if there are any. */
  Optional<BitSet> buildAndCheck() {
    chains.clear();
    return linkCasCalls().or(this::buildChains);
  }

  /** The compare-and-set calls of a chain, in order. */
  IntStream casCalls(ValueChain chain) {
    return IntStream.iterate(
            chain.head(), value -> value != chain.tail(), value -> written[casByValue[value]])
        .map(value -> casByValue[value]);
  }

  /**
   * The tails of the chains that can come last in a linearization. A chain can if all other chains
   * can begin before its first return, as if its tail were read after the end. Ignores unneeded
   * calls of unknown outcome.
   */
  BitSet possibleTails() {
    int latest = ValueChain.BEFORE_ALL;
    int secondLatest = ValueChain.BEFORE_ALL;
    for (ValueChain chain : chains) {
      secondLatest = Math.max(secondLatest, Math.min(latest, chain.lastInvocation()));
      latest = Math.max(latest, chain.lastInvocation());
    }
    BitSet tails = new BitSet();
    for (ValueChain chain : chains) {
      int latestOfOthers = chain.lastInvocation() == latest ? secondLatest : latest;
      if (chain.firstReturn() > latestOfOthers || chains.size() == 1) {
        tails.set(chain.tail());
      }
    }
    return tails;
  }

  private Optional<BitSet> linkCasCalls() {
    Arrays.fill(casByValue, NONE);
    int invokedCount = readsFrom.invokedCount();
    for (int call = 0; call < invokedCount; call++) {
      if (written[call] != RegisterTransitions.ANY
          && expected[call] != RegisterTransitions.ANY
          && readsFrom.tookEffect(call)) {
        int other = casByValue[expected[call]];
        if (other != NONE) {
          return Optional.of(readsFrom.withDependencies(other, call));
        }
        casByValue[expected[call]] = call;
      }
    }
    return Optional.empty();
  }

  /** Builds the chains and looks for contradictions within each. */
  private Optional<BitSet> buildChains() {
    int invokedCount = readsFrom.invokedCount();
    chainedCasCount = 0;
    int casCount = 0;
    Optional<BitSet> contradiction = buildChain(readsFrom.initial, NONE);
    for (int call = 0; call < invokedCount && contradiction.isEmpty(); call++) {
      if (written[call] != RegisterTransitions.ANY && readsFrom.tookEffect(call)) {
        if (expected[call] == RegisterTransitions.ANY) {
          contradiction = buildChain(written[call], call);
        } else {
          casCount++;
        }
      }
    }
    return contradiction.isEmpty() && casCount > chainedCasCount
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
      first = writer == NONE ? first : firstReturned(first, writer, headWriter);
      first = reader == NONE ? first : firstReturned(first, reader, headWriter);
      last = lastInvoked(last, readsFrom.lastReader[value]);
      if (casByValue[value] == NONE) {
        break;
      }
      chainedCasCount++;
      writer = casByValue[value];
      last = lastInvoked(last, writer);
      value = written[writer];
    }
    int firstReturn = first == NONE ? ValueChain.BEFORE_ALL : readsFrom.returned(first);
    chains.add(new ValueChain(head, value, first, last, firstReturn, invoked(last)));
    return Optional.empty();
  }

  /** The one of two calls that returned first; none if the chain begins with the initial value. */
  private int firstReturned(int first, int call, int headWriter) {
    return headWriter != NONE && readsFrom.returned(call) < readsFrom.returned(first)
        ? call
        : first;
  }

  private int lastInvoked(int last, int call) {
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
      casCalls(chain).forEach(chained::set);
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
