package minos.check.anomaly.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.dependency.DependencyFinder;
import minos.check.anomaly.graph.FilteredDependencyGraph;
import minos.check.anomaly.order.CommitOrder;
import minos.check.anomaly.order.CommitOrderCheck;
import minos.check.anomaly.order.CommitOrderShortcuts;
import minos.check.anomaly.transaction.InitialValues;
import minos.check.anomaly.transaction.TransactionParser;
import minos.check.anomaly.transaction.Transactions;
import minos.history.Columns;
import minos.model.NilReads;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Serial transactions on registers, with one stale read")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class OneStaleReadTest {
  private static final int KEYS = 20;
  private static final int LAG = 40;

  @ParameterizedTest
  @ValueSource(strings = {"serializable", "snapshot-isolation", "prefix"})
  void get_the_answer_of_the_full_search_from_its_shortcuts(String level) {
    Isolation isolation = Isolation.named(level).orElseThrow();
    int orders = 0;
    int contradictions = 0;

    for (int seed = 0; seed < 30; seed++) {
      Transactions transactions =
          TransactionParser.parse(
              play(/* size= */ 700, seed),
              IntStream.range(0, 700),
              new InitialValues(/* initial= */ null, NilReads.ABSENT),
              /* noun= */ "txn");
      DependencyFinder.Result dependencies = DependencyFinder.find(transactions, isolation);
      if (FilteredDependencyGraph.of(dependencies.graph(), isolation).hasCycle()) {
        continue;
      }
      CommitOrder quick =
          new CommitOrderShortcuts(transactions, isolation, dependencies, () -> false).search();
      if (quick.events() != null) {
        orders++;
        assertTrue(
            new CommitOrderCheck(transactions, isolation, any -> false).accepts(quick.events()));
      } else if (quick.contradiction() != null) {
        contradictions++;
        assertNotNull(
            CommitOrder.search(
                    transactions, isolation, dependencies, Integer.MAX_VALUE, () -> false)
                .contradiction());
      }
    }

    assertTrue(orders > 0 && contradictions > 0, orders + " and " + contradictions);
  }

  /** The full search looks at the clock 20,000 times for this history. */
  @Test
  void are_found_valid_without_a_long_search_if_the_level_allows_that_read() {
    long[] looks = {0};
    Budget budget = new Budget(Duration.ofNanos(8_000), () -> looks[0]++);
    Isolation isolation = Isolation.named("serializable").orElseThrow();

    Validity validity =
        new IsolationChecker(isolation).check(play(10_000, /* seed= */ 4), budget).validity();

    assertEquals(Validity.VALID, validity);
  }

  /** The reader also sees a recent value, so it cannot simply be moved to an earlier place. */
  private static Columns play(int size, int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Map<String, Object> store = new HashMap<>();
    Map<String, Object> older = Map.of();
    TransactionScript play = new TransactionScript();
    for (int number = 0; number < size; number++) {
      List<List<?>> steps = new ArrayList<>();
      if (number == size / 2 - LAG) {
        older = Map.copyOf(store);
      } else if (number == size / 2) {
        steps.add(TransactionScript.read("k0", older.get("k0")));
        steps.add(TransactionScript.read("k1", store.get("k1")));
      }
      for (int step = random.nextInt(4); step >= 0; step--) {
        String key = "k" + random.nextInt(number == size / 2 ? 1 : 0, KEYS);
        if (random.nextBoolean()) {
          steps.add(TransactionScript.read(key, store.get(key)));
        } else {
          store.put(key, number * 4L + step);
          steps.add(TransactionScript.write(key, number * 4L + step));
        }
      }
      int moment = 100 * number + 500;
      play.ok(
          moment - random.nextInt(500),
          moment + 1 + random.nextInt(500),
          steps.toArray(List<?>[]::new));
    }
    return Columns.of(play.history());
  }
}
