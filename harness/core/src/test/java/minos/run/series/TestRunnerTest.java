package minos.run.series;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The runner")
@DisplayNameGeneration(ReplaceUnderscores.class)
class TestRunnerTest {
  private final List<String> events = new CopyOnWriteArrayList<>();

  /** Runs until it is stopped or cancelled. */
  private final class Endless implements Job<String, Exception> {
    private final CompletableFuture<String> end = new CompletableFuture<>();

    @Override
    public String execute() throws Exception {
      String how = end.get();
      events.add(how);
      return how;
    }

    @Override
    public void stop() {
      end.complete("stopped");
    }

    @Override
    public void cancel() {
      end.complete("cancelled");
    }
  }

  @ParameterizedTest(name = "{0} threads")
  @ValueSource(ints = {2, 8})
  void gives_results_in_order_even_if_the_first_run_ends_last(int threads) throws Exception {
    CountDownLatch others = new CountDownLatch(3);
    Job<String, Exception> first =
        () -> {
          others.await();
          return "first";
        };

    List<String> results =
        run(
            new TestRunner(threads),
            task ->
                task == 0
                    ? first
                    : () -> {
                      others.countDown();
                      return "" + task;
                    },
            result -> true);

    assertEquals(List.of("first", "1", "2", "3"), results);
  }

  @Test
  void starts_no_run_after_a_signal_and_reports_those_that_it_stopped() throws Exception {
    TestRunner runner = new TestRunner(2);
    TestRunner part = runner.within(Duration.ofHours(1));

    List<String> results =
        run(
            part,
            task -> {
              if (task == 1) {
                runner.stop();
              }
              return new Endless();
            },
            result -> true);

    assertEquals(List.of("stopped", "stopped"), results);
    assertTrue(part.isOver());
  }

  @Test
  void cancels_runs_at_the_end_of_a_budget_which_ends_only_that_part() throws Exception {
    TestRunner runner = new TestRunner(2);

    List<String> results =
        run(runner.within(Duration.ofMillis(300)), task -> new Endless(), result -> true);

    assertTrue(
        results.size() <= 2 && results.stream().allMatch("cancelled"::equals), results::toString);
    assertFalse(runner.isOver());
  }

  @Test
  void stops_the_other_runs_when_the_receiver_has_enough() throws Exception {
    List<String> results =
        run(new TestRunner(2), task -> task == 0 ? () -> "enough" : new Endless(), result -> false);

    assertEquals(List.of("enough", "stopped"), results);
  }

  @Test
  void leaves_no_run_behind_when_one_fails_and_throws_that_failure_itself() {
    Job<String, Exception> failing =
        () -> {
          throw new OutOfMemoryError("test");
        };

    assertThrows(
        OutOfMemoryError.class,
        () -> run(new TestRunner(2), task -> task == 1 ? failing : new Endless(), result -> true));
    assertEquals(List.of("cancelled"), events);
  }

  private static List<String> run(
      TestRunner runner, Function<Integer, Job<String, Exception>> jobs, Predicate<String> goesOn)
      throws Exception {
    List<String> results = new ArrayList<>();
    runner.runInOrder(
        List.of(0, 1, 2, 3).iterator(),
        Footprint.SIMULATED,
        jobs,
        (task, result, nanos) -> results.add(result) && goesOn.test(result));
    return results;
  }
}
