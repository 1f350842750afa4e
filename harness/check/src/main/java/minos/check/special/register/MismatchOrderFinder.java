package minos.check.special.register;

import static minos.check.calls.RegisterTransitions.ANY;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject.SearchInput;
import minos.check.calls.RegisterCalls;
import minos.check.calls.RegisterTransitions;
import minos.check.calls.StateTransitions;

/**
 * Looks for a linearization of a register with refused compare-and-sets, in near-linear time at any
 * concurrency. At most one value may repeat. If it finds none, only a search can tell whether there
 * is one.
 */
public final class MismatchOrderFinder {
  private MismatchOrderFinder() {}

  /** Returns a verified linearization, or empty. */
  public static Optional<int[]> find(SearchInput input) {
    if (!(input.transitions() instanceof RegisterTransitions register)) {
      return Optional.empty();
    }
    Calls calls = input.calls();
    RegisterCalls withoutMismatches =
        new RegisterCalls(
            calls,
            byCall(calls, register::expected),
            byCall(calls, register::writtenValue),
            new int[register.valueCount()],
            register.initial(),
            /* initialValueText= */ "");
    return ReadsFromRelation.of(withoutMismatches)
        .or(() -> withUniqueValues(withoutMismatches).flatMap(ReadsFromRelation::of))
        .flatMap(readsFrom -> schedule(readsFrom, byCall(calls, register::excluded)))
        .filter(order -> isLinearization(order, calls, register));
  }

  private static int[] byCall(Calls calls, IntUnaryOperator ofKind) {
    return IntStream.of(calls.kind()).map(ofKind).toArray();
  }

  private static Optional<int[]> schedule(ReadsFromRelation readsFrom, int[] excluded) {
    ValueChainBuilder chains = new ValueChainBuilder(readsFrom);
    Optional<BitSet> contradiction =
        readsFrom.indexReadsAndFindInvalid(Calls.NEVER - 1).or(chains::buildAndFindContradiction);
    return contradiction.isPresent()
        ? Optional.empty()
        : new MismatchSchedule(readsFrom, chains, excluded).order();
  }

  /** Renames each further write of a value, and the reads that follow it in some linearization. */
  private static Optional<RegisterCalls> withUniqueValues(RegisterCalls original) {
    Calls calls = original.calls();
    return RepeatedValueAlgorithm.of(original)
        .flatMap(finder -> finder.order(calls.lastRank()))
        .map(order -> {
          int[] written = original.written().clone();
          int valueCount = original.valueCount();
          BitSet taken = new BitSet();
          taken.set(original.initial());
          for (int call = 0; call < written.length; call++) {
            if (written[call] != ANY) {
              written[call] = taken.get(written[call]) ? valueCount++ : written[call];
              taken.set(written[call]);
            }
          }
          int[] expected = original.expected().clone();
          int value = original.initial();
          for (int call : order) {
            expected[call] = expected[call] == ANY ? ANY : value;
            value = written[call] == ANY ? value : written[call];
          }
          return new RegisterCalls(
              calls,
              expected,
              written,
              Arrays.copyOf(original.columnValueIds(), valueCount),
              original.initial(),
              original.initialValueText());
        });
  }

  private static boolean isLinearization(int[] order, Calls calls, RegisterTransitions register) {
    BitSet placed = new BitSet();
    int state = register.initial();
    int latestInvocation = -1;
    for (int call : order) {
      latestInvocation = Math.max(latestInvocation, calls.invoked()[call]);
      state = register.step(state, calls.kind()[call]);
      if (placed.get(call)
          || state == StateTransitions.ILLEGAL
          || calls.returned()[call] < latestInvocation) {
        return false;
      }
      placed.set(call);
    }
    return IntStream.range(0, calls.size())
        .allMatch(call -> placed.get(call) || calls.isCrashed(call));
  }
}
