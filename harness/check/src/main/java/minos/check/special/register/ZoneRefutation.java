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
 * Finds the first event that makes the calls on a register contradictory, for {@link ZoneCheck}. An
 * event after a contradiction has one, too.
 */
public record ZoneRefutation(Calls calls, RegisterTransitions values, ZoneCheck zones) {
  private static final int SHRINK_MAX = 64;
  private static final int POSSIBLE_MAX = 20;

  /**
   * @param core calls that contradict each other, the refused one among them
   */
  public record Refuted(SearchResult.Refused refused, BitSet core) {}

  /**
   * Searches backwards from a known contradiction to the first event that has one.
   *
   * @param judged the calls of the zones, with kinds
   */
  public static Refuted refuted(
      CallsByObject.SearchInput judged, ZoneCheck zones, BitSet found, SearchBudget budget) {
    if (!(judged.steps() instanceof RegisterTransitions values)) {
      throw new IllegalArgumentException("a zone check needs the calls of a register");
    }
    return new ZoneRefutation(judged.calls(), values, zones).refuted(found, budget);
  }

  private Refuted refuted(BitSet found, SearchBudget budget) {
    int event =
        FirstContradictionFinder.of(
            proven(found, calls.events().length - 1).getAsInt(),
            probe ->
                zones
                    .contradiction(probe)
                    .map(core -> proven(core, probe))
                    .orElse(OptionalInt.empty()));
    BitSet core = zones.contradiction(event).orElseThrow();
    int call = calls.events()[event] >> 1;
    List<String> possible =
        zones.possible(call).stream().limit(POSSIBLE_MAX).mapToObj(values::describe).toList();
    return new Refuted(new SearchResult.Refused(call, possible), shrunk(core, call, budget));
  }

  /** The event by which all calls of a contradiction have returned. */
  private OptionalInt proven(BitSet core, int event) {
    return OptionalInt.of(FirstContradictionFinder.lastReturn(calls, core, event));
  }

  private BitSet shrunk(BitSet core, int refused, SearchBudget budget) {
    if (core.cardinality() > SHRINK_MAX) {
      return core;
    }
    int[] members = core.stream().toArray();
    BitSet kept =
        ContradictionShrinker.core(
            calls.only(core).packed(), values, core.get(0, refused).cardinality(), budget);
    BitSet smaller = new BitSet();
    kept.stream().forEach(member -> smaller.set(members[member]));
    return smaller;
  }
}
