package minos.check.anomaly.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.anomaly.Isolation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Thousands of transactions on replicas that lag behind")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class StaleReadsTest {
  private static final int TRANSACTIONS = 20_000;
  private static final int LAG = 5;
  private static final int KEYS = 10;

  /**
   * Real time would determine the order of most writes, but such stores do not keep it for reads.
   */
  @ParameterizedTest
  @CsvSource({
    "serializable, VALID",
    "snapshot-isolation, VALID",
    "read-committed, VALID",
    "strict-serializable, INVALID"
  })
  void are_decided_without_a_long_search(String isolation, Validity expected) {
    long[] looks = {0};
    Budget budget = new Budget(Duration.ofNanos(60_000), () -> looks[0]++);

    Verdict verdict =
        new IsolationChecker(Isolation.named(isolation).orElseThrow())
            .check(play(/* values= */ Long.MAX_VALUE).history(), budget);

    assertEquals(expected, verdict.validity(), verdict.reasons()::toString);
  }

  @ParameterizedTest
  @CsvSource({"read-uncommitted", "read-committed", "strong-read-committed"})
  void are_decided_although_values_repeat_if_a_read_may_see_any_version(String isolation) {
    Verdict verdict =
        new IsolationChecker(Isolation.named(isolation).orElseThrow())
            .check(play(/* values= */ 5).history(), new Budget(Duration.ofHours(1), () -> 0L));

    assertEquals(Validity.VALID, verdict.validity(), verdict.reasons()::toString);
  }

  /** Every second transaction only reads, with values from a few commits ago. */
  private static TransactionScript play(long values) {
    SplittableRandom random = new SplittableRandom(1);
    Map<String, Object> store = new HashMap<>();
    Deque<Map<String, Object>> states = new ArrayDeque<>(List.of(Map.of()));
    TransactionScript play = new TransactionScript();
    for (int number = 0; number < TRANSACTIONS; number++) {
      boolean isOld = random.nextBoolean();
      Map<String, Object> seen = isOld ? states.getFirst() : store;
      List<List<?>> steps = new ArrayList<>();
      for (int step = random.nextInt(3); step >= 0; step--) {
        String key = "k" + random.nextInt(KEYS);
        if (isOld || random.nextBoolean()) {
          steps.add(TransactionScript.read(key, seen.get(key)));
        } else {
          Long value = (number * 3L + step) % values;
          store.put(key, value);
          steps.add(TransactionScript.write(key, value));
        }
      }
      if (!isOld) {
        states.add(Map.copyOf(store));
      }
      if (states.size() > LAG) {
        states.removeFirst();
      }
      int moment = 100 * number + 500;
      play.ok(
          moment - random.nextInt(500),
          moment + 1 + random.nextInt(500),
          steps.toArray(List<?>[]::new));
    }
    return play;
  }
}
