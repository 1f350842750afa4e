package minos.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import minos.time.Polling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Runs in parallel")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RunSeriesTest {
  @ParameterizedTest(name = "{0} threads")
  @ValueSource(ints = {2, 8})
  void give_their_results_in_order_even_if_the_first_one_ends_last(int threads) throws Exception {
    List<Integer> known = new ArrayList<>();
    AtomicInteger ended = new AtomicInteger();

    new RunSeries()
        .runAll(
            List.of(0, 1, 2, 3),
            threads,
            run -> {
              assertTrue(run > 0 || Polling.until(Duration.ofSeconds(30), () -> ended.get() == 3));
              ended.incrementAndGet();
              return run * 10;
            },
            known::add);

    assertEquals(List.of(0, 10, 20, 30), known);
  }
}
