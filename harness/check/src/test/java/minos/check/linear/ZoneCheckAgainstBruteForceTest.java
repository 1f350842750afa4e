package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.BitSet;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import minos.RandomHistories;
import minos.check.Budget;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.RegisterCalls;
import minos.check.search.LinearizationSearch;
import minos.check.search.SearchBudget;
import minos.check.search.SearchResult;
import minos.check.special.register.ZoneCheck;
import minos.check.special.register.ZoneRefutation;
import minos.history.Columns;
import minos.history.History;
import minos.history.write.JsonLines;
import minos.model.CasRegister;
import minos.model.Model;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@RandomHistories
@DisplayName("The judgement by zones, beside brute force and the search")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ZoneCheckAgainstBruteForceTest {
  private static final int HISTORIES = RandomHistories.Count.of(20_000);
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);
  private static final Model<?> MODEL = new CasRegister();
  private static final int CORE_COMMON = 4;

  private int valid;
  private int invalid;
  private int compared;
  private int smallCores;

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"read write", "read write cas cas", "read read write cas"})
  void agrees_on_every_history(String operations) {
    for (int seed = 0; seed < HISTORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int calls = 1 + random.nextInt(11);
      compare(RandomHistory.unique(random, calls, operations.split(" ", -1)), "seed " + seed);
    }

    assertTrue(valid > HISTORIES / 4, valid + " valid histories");
    assertTrue(invalid > HISTORIES / 20, invalid + " invalid histories");
    assertTrue(compared > invalid / 10, compared + " invalid ones without crashes");
    assertTrue(smallCores > invalid * 8 / 10, smallCores + " small cores of " + invalid);
  }

  @Test
  void is_left_to_the_search_where_a_value_may_be_there_again() {
    assertFalse(isUnique(MODEL, new HistoryBuilder().write(0, 1L).write(0, 1L).read(0, 1L)));
    assertFalse(isUnique(MODEL, new HistoryBuilder().write(0, 1L).cas(0, 2L, 1L).read(0, 1L)));
    assertTrue(isUnique(MODEL, new HistoryBuilder().write(0, 1L).cas(0, 1L, 2L).read(0, 2L)));
    assertFalse(isUnique(new CasRegister(1L), new HistoryBuilder().write(0, 1L).read(0, 1L)));
  }

  private static boolean isUnique(Model<?> model, HistoryBuilder recorder) {
    return ZoneCheck.of(values(model, recorder.history())).isPresent();
  }

  private static RegisterCalls values(Model<?> model, History history) {
    return new CallsByObject(model, Columns.of(history)).registerCalls(0).orElseThrow();
  }

  private void compare(History history, String which) {
    RegisterCalls values = values(MODEL, history);
    ZoneCheck zones = ZoneCheck.of(values).orElseThrow();
    CallsByObject.SearchInput judged = values.searchInput();
    SearchBudget budget = new SearchBudget(Long.MAX_VALUE, AMPLE, 1L << 30);
    boolean expected = BruteForce.isLinearizable(MODEL, history.operations());

    Optional<BitSet> contradiction = zones.contradiction();

    assertEquals(expected, contradiction.isEmpty(), () -> which + "\n" + text(history));
    SearchResult finding = LinearizationSearch.search(judged.calls(), judged.transitions(), budget);
    assertEquals(expected, finding instanceof SearchResult.Linearizable, which);
    valid += expected ? 1 : 0;
    if (contradiction.isPresent()) {
      invalid++;
      ZoneRefutation.EarliestViolation refuted =
          ZoneRefutation.findEarliest(judged, zones, contradiction.get(), budget);
      confirm(judged.calls(), refuted, which + "\n" + text(history));
      agree(
          judged.calls(),
          refuted,
          assertInstanceOf(SearchResult.NotLinearizable.class, finding),
          which + "\n" + text(history));
    }
  }

  private void confirm(Calls calls, ZoneRefutation.EarliestViolation refuted, String which) {
    BitSet core = refuted.core();
    assertTrue(core.get(refuted.violation().call()), which);
    assertFalse(
        BruteForce.isLinearizable(MODEL, core.stream().mapToObj(calls::operation).toList()), which);
    smallCores += core.cardinality() <= CORE_COMMON ? 1 : 0;
  }

  private void agree(
      Calls calls,
      ZoneRefutation.EarliestViolation refuted,
      SearchResult.NotLinearizable searched,
      String which) {
    assertEquals(searched.call(), refuted.violation().call(), which);
    if (IntStream.range(0, calls.size()).noneMatch(calls::isCrashed)) {
      compared++;
      assertEquals(
          new TreeSet<>(searched.possibleStates()),
          new TreeSet<>(refuted.violation().possibleStates()),
          which);
    }
  }

  private static String text(History history) {
    return String.join("\n", history.ops().stream().map(JsonLines::line).toList());
  }
}
