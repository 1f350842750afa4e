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
 * Arranges a register's unique values in chains linked by compare-and-set (CAS). For example,
 * write(1), cas(1, 2), cas(2, 3) form the chain 1, 2, 3. Each chain starts with a write or the
 * initial value. The calls that write or read its values are adjacent in any linearization, since
 * an overwritten value is never written again.
 *
 * <p>Let {@code t(i)} be the moment when value i is written. It lies within the writer's interval,
 * after all readers of value i - 1 begin, and before any reader of value i returns. The {@code
 * t(i)} must also ascend. A chain has no other constraints, and one pass checks them all.
 */
final class ValueChainBuilder {
  private static final int NO_CALL = SpecializedAlgorithm.NO_CALL;

  private final ReadsFromRelation readsFrom;
  // The values that each call expects and writes; RegisterTransitions.ANY if it has none.
  private final int[] expected;
  private final int[] written;

  /** For each value, the CAS that replaced it. */
  private final int[] casByExpectedValue;

  private final List<ValueChain> chains = new ArrayList<>();
  private int chainedCasCount;

  ValueChainBuilder(ReadsFromRelation readsFrom) {
    this.readsFrom = readsFrom;
    expected = readsFrom.expected;
    written = readsFrom.written;
    casByExpectedValue = new int[readsFrom.writerByValue.length];
  }

  /** The chains, beginning with the one that contains the initial value. */
  List<ValueChain> all() {
    return chains;
  }

  /** Builds the chains; if calls within one chain contradict each other, returns them. */
  Optional<BitSet> buildAndFindContradiction() {
    chains.clear();
    return linkCasCalls().or(this::buildChains);
  }

  /** The compare-and-set calls of a chain, in order. */
  IntStream casCalls(ValueChain chain) {
    return IntStream.iterate(
            chain.firstValue(),
            value -> value != chain.lastValue(),
            value -> written[casByExpectedValue[value]])
        .map(value -> casByExpectedValue[value]);
  }

  /**
   * The register's possible final values. A chain can come last if all calls of other chains began
   * before its first return. Ignores calls of unknown outcome whose value nobody read.
   */
  BitSet possibleFinalValues() {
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
        tails.set(chain.lastValue());
      }
    }
    return tails;
  }

  private boolean isAppliedCas(int call) {
    return written[call] != RegisterTransitions.ANY
        && expected[call] != RegisterTransitions.ANY
        && readsFrom.tookEffect(call);
  }

  /**
   * Fills {@link #casByExpectedValue}; returns a contradiction if two calls replaced the same
   * value.
   */
  private Optional<BitSet> linkCasCalls() {
    Arrays.fill(casByExpectedValue, NO_CALL);
    int invokedCount = readsFrom.invokedCount();
    for (int call = 0; call < invokedCount; call++) {
      if (isAppliedCas(call)) {
        int earlierCas = casByExpectedValue[expected[call]];
        if (earlierCas != NO_CALL) {
          return Optional.of(readsFrom.withDependencies(earlierCas, call));
        }
        casByExpectedValue[expected[call]] = call;
      }
    }
    return Optional.empty();
  }

  /** Builds the chains and looks for contradictions within each. */
  private Optional<BitSet> buildChains() {
    int invokedCount = readsFrom.invokedCount();
    chainedCasCount = 0;
    int casCount = 0;
    Optional<BitSet> contradiction = buildChain(readsFrom.initial, /* headWriter= */ NO_CALL);
    for (int call = 0; call < invokedCount && contradiction.isEmpty(); call++) {
      if (written[call] != RegisterTransitions.ANY && readsFrom.tookEffect(call)) {
        if (expected[call] == RegisterTransitions.ANY) {
          contradiction = buildChain(written[call], call);
        } else {
          casCount++;
        }
      }
    }
    boolean hasUnchainedCas = casCount > chainedCasCount;
    return contradiction.isEmpty() && hasUnchainedCas ? Optional.of(findCycle()) : contradiction;
  }

  /** Adds the chain whose first value is {@code head}, or returns a contradiction within it. */
  private Optional<BitSet> buildChain(int head, int headWriter) {
    int firstToReturn = headWriter;
    int lastToBegin = headWriter;
    int value = head;
    int writer = headWriter;
    while (true) {
      if (writer != NO_CALL && readsFrom.returnedAt(writer) < invokedAt(lastToBegin)) {
        return Optional.of(readsFrom.withDependencies(lastToBegin, writer));
      }
      int reader = readsFrom.firstReturnedReaderByValue[value];
      if (reader != NO_CALL
          && lastToBegin != NO_CALL
          && readsFrom.returnedAt(reader) < invokedAt(lastToBegin)) {
        return Optional.of(readsFrom.withDependencies(lastToBegin, reader));
      }
      if (headWriter != NO_CALL) { // The initial value's chain precedes all returns.
        firstToReturn = firstReturned(firstToReturn, writer);
        firstToReturn = firstReturned(firstToReturn, reader);
      }
      lastToBegin = lastInvoked(lastToBegin, readsFrom.lastInvokedReaderByValue[value]);
      if (casByExpectedValue[value] == NO_CALL) {
        break;
      }
      chainedCasCount++;
      writer = casByExpectedValue[value];
      lastToBegin = lastInvoked(lastToBegin, writer);
      value = written[writer];
    }
    int firstReturn =
        firstToReturn == NO_CALL ? ValueChain.BEFORE_ALL : readsFrom.returnedAt(firstToReturn);
    chains.add(
        new ValueChain(
            head, value, firstToReturn, lastToBegin, firstReturn, invokedAt(lastToBegin)));
    return Optional.empty();
  }

  private int firstReturned(int first, int call) {
    return call != NO_CALL && readsFrom.returnedAt(call) < readsFrom.returnedAt(first)
        ? call
        : first;
  }

  private int lastInvoked(int last, int call) {
    return call != NO_CALL && invokedAt(call) > invokedAt(last) ? call : last;
  }

  private int invokedAt(int call) {
    return call == NO_CALL ? ValueChain.BEFORE_ALL : readsFrom.calls.invoked()[call];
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
    while (!isAppliedCas(call) || chained.get(call)) {
      call++;
    }
    return readsFrom.withDependencies(call);
  }
}
