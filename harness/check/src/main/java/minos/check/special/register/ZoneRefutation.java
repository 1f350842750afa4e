package minos.check.special.register;

import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.RegisterTransitions;
import minos.check.refute.ContradictionShrinker;
import minos.check.search.SearchBudget;
import minos.check.search.SearchResult;
import minos.check.special.FirstContradictionFinder;

/**
 * Finds the shortest prefix of a register's history that {@link ZoneCheck} rejects as not
 * linearizable. That check rejects all longer prefixes, too, so bisection works. A call is an
 * operation on the register; an event is an invocation or a return, numbered in time order.
 */
public record ZoneRefutation(Calls calls, RegisterTransitions register, ZoneCheck zones) {
  private static final int SHRINKABLE_CALLS_MAX = 64;
  private static final int REPORTED_STATES_MAX = 20;

  /**
   * The earliest contradiction.
   *
   * @param core calls that contradict each other, including the first non-linearizable call
   */
  public record EarliestViolation(SearchResult.NotLinearizable violation, BitSet core) {}

  /**
   * Searches backward from a known contradiction to the earliest failing event.
   *
   * @param input the calls that {@code zones} has checked, and the register's transitions
   */
  public static EarliestViolation findEarliest(
      CallsByObject.SearchInput input, ZoneCheck zones, BitSet contradiction, SearchBudget budget) {
    if (!(input.transitions() instanceof RegisterTransitions register)) {
      throw new IllegalArgumentException("a zone check needs the calls of a register");
    }
    return new ZoneRefutation(input.calls(), register, zones).findEarliest(contradiction, budget);
  }

  private EarliestViolation findEarliest(BitSet contradiction, SearchBudget budget) {
    int knownFailingEvent = lastReturn(contradiction, calls.lastRank()).getAsInt();
    int firstFailingEvent =
        FirstContradictionFinder.find(
            knownFailingEvent,
            lastEvent ->
                zones
                    .contradiction(lastEvent)
                    .map(core -> lastReturn(core, lastEvent))
                    .orElse(OptionalInt.empty()));
    BitSet core = zones.contradiction(firstFailingEvent).orElseThrow();
    int violatingCall = calls.callAt(firstFailingEvent);
    List<String> possibleValues =
        zones.possibleValuesAt(violatingCall).stream()
            .limit(REPORTED_STATES_MAX)
            .mapToObj(register::describe)
            .toList();
    return new EarliestViolation(
        new SearchResult.NotLinearizable(violatingCall, possibleValues),
        shrinkCore(core, violatingCall, budget));
  }

  /** The event by which all calls of a contradiction have returned, but no later than the limit. */
  private OptionalInt lastReturn(BitSet core, int limit) {
    return OptionalInt.of(FirstContradictionFinder.lastReturnRank(calls, core, limit));
  }

  private BitSet shrinkCore(BitSet core, int violatingCall, SearchBudget budget) {
    if (core.cardinality() > SHRINKABLE_CALLS_MAX) {
      return core;
    }
    int[] callBySubsetIndex = core.stream().toArray();
    int violatingCallInSubset = core.get(0, violatingCall).cardinality();
    BitSet kept =
        ContradictionShrinker.findCore(
            calls.subset(core).withEventsRenumbered(), register, violatingCallInSubset, budget);
    BitSet smaller = new BitSet();
    kept.stream().forEach(subsetIndex -> smaller.set(callBySubsetIndex[subsetIndex]));
    return smaller;
  }
}
