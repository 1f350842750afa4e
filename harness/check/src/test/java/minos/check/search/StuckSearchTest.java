package minos.check.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import minos.RandomHistories;
import minos.check.Budget;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.RegisterTransitions;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.check.search.ChoiceOrder.Style;
import minos.check.search.GoalDirectedSearch.StallLimits;
import minos.history.Columns;
import minos.history.History;
import minos.history.Op;
import minos.model.CasRegister;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

/** Compares with a search over all orders that leaves nothing out. */
@DisplayName("A search on a register that is stuck")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
@RandomHistories
class StuckSearchTest {
  private static final int HISTORIES = RandomHistories.Count.of(3_000);
  private static final int VALUES = 3;
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  @Test
  void continues_elsewhere_and_still_gives_the_right_answer() {
    int explained = 0;
    int refused = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      CallsByObject.SearchInput input = input(seed);
      SearchResult expected = exhaustive(input);
      for (Style style : Style.values()) {
        Optional<SearchResult> found =
            GoalDirectedSearch.search(
                input.calls(),
                (RegisterTransitions) input.transitions(),
                ample(),
                style,
                SearchOptimizations.ALL,
                new StallLimits(seed % 3, 1 + seed % 7));
        if (found.isPresent()) {
          assertEquals(kind(expected), kind(found.get()), "seed " + seed);
          explained += found.get() instanceof SearchResult.Linearizable ? 1 : 0;
        }
        if (found.isPresent()
            && found.get() instanceof SearchResult.NotLinearizable(int call, var states)) {
          refused++;
          assertEquals(((SearchResult.NotLinearizable) expected).call(), call, "seed " + seed);
          assertTrue(
              states.isEmpty() || areAllPossible(states, input.calls(), expected), "seed " + seed);
        }
      }
    }
    assertTrue(explained > HISTORIES / 2, explained + " explained");
    assertTrue(refused > HISTORIES / 50, refused + " refused");
  }

  /** In a long history, what the search left out when it continued elsewhere is often needed. */
  @Test
  void never_refuses_a_long_history_that_is_right() {
    int explained = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      HistoryShape shape =
          HistoryShape.of(HistoryShape.Kind.REGISTER, 200, 12)
              .withDistinctValues(VALUES)
              .withCrashRate(0.01)
              .seed(seed);
      CallsByObject.SearchInput input =
          new CallsByObject(new CasRegister(), HardHistoryGenerator.generate(shape)).searchInput(0);

      Optional<SearchResult> found =
          GoalDirectedSearch.search(
              input.calls(),
              (RegisterTransitions) input.transitions(),
              ample(),
              Style.RETURNING_CALL_FIRST,
              SearchOptimizations.ALL,
              new StallLimits(seed % 8, 2 + seed % 7));

      assertFalse(found.orElse(null) instanceof SearchResult.NotLinearizable, "seed " + seed);
      explained += found.isPresent() ? 1 : 0;
    }
    assertTrue(explained > HISTORIES / 2, explained + " explained");
  }

  @Test
  void refutes_by_single_values_only_what_no_order_explains() {
    int invalid = 0;
    int refuted = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      CallsByObject.SearchInput input = input(seed);
      Calls calls = input.calls();
      RegisterTransitions steps = (RegisterTransitions) input.transitions();
      SearchResult expected = exhaustive(input);
      for (int from = 0; from < calls.events().length; from += 1 + seed % 5) {
        for (int last = from; last < calls.events().length; last += 1 + seed % 3) {
          int call = calls.events()[last] >> 1;
          boolean isRefuted =
              (calls.events()[last] & 1) == 1
                  && SingleValueRefutation.refutes(calls, steps, from, call, ample());
          boolean isRefused =
              expected instanceof SearchResult.NotLinearizable(int first, var states)
                  && calls.returned()[first] <= calls.returned()[call];
          assertTrue(
              isRefused || !isRefuted, "seed %d, events %d to %d".formatted(seed, from, last));
        }
      }
      if (expected instanceof SearchResult.NotLinearizable(int first, var states)) {
        invalid++;
        refuted += SingleValueRefutation.refutes(calls, steps, 0, first, ample()) ? 1 : 0;
      }
    }
    assertTrue(invalid > HISTORIES / 10, invalid + " invalid");
    assertTrue(refuted > invalid / 2, refuted + " of " + invalid + " refuted");
  }

  /** Whether no state is missing, except those that calls of unknown outcome may have left. */
  private static boolean areAllPossible(List<String> states, Calls calls, SearchResult expected) {
    return IntStream.range(0, calls.size()).anyMatch(calls::isCrashed)
        || Set.copyOf(states)
            .equals(Set.copyOf(((SearchResult.NotLinearizable) expected).possibleStates()));
  }

  private static Class<?> kind(SearchResult result) {
    return result.getClass();
  }

  private static SearchBudget ample() {
    return new SearchBudget(Long.MAX_VALUE, AMPLE, Long.MAX_VALUE);
  }

  private static SearchResult exhaustive(CallsByObject.SearchInput input) {
    return LinearizationSearch.search(
        input.calls(), input.transitions(), ample(), SearchOptimizations.NONE);
  }

  /** A short history with few values; in half of them, one read has a random result. */
  private static CallsByObject.SearchInput input(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    HistoryShape shape =
        HistoryShape.of(HistoryShape.Kind.REGISTER, 6 + random.nextInt(14), 2 + random.nextInt(5))
            .withDistinctValues(VALUES)
            .withCrashRate(0.1)
            .seed(seed);
    List<Op> ops = new ArrayList<>();
    HardHistoryGenerator.streamTo(shape, ops::add);
    int at = random.nextInt(ops.size());
    Op op = ops.get(at);
    if (op.type() == Op.Type.OK && op.f().equals("read")) {
      long value = random.nextInt(VALUES);
      ops.set(
          at,
          new Op(
              op.index(), op.time(), op.process(), op.type(), op.f(), op.key(), value, op.extra()));
    }
    return new CallsByObject(new CasRegister(), Columns.of(new History(ops))).searchInput(0);
  }
}
