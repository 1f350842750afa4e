package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Limits;
import minos.check.Verdict;
import minos.history.Columns;
import minos.history.History;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A timed check")
class TimedCheckTest {
  @Test
  void keeps_its_time_limit_if_it_starts_after_a_cancellation() {
    var check = new TimedCheck(new Limits(Duration.ofMillis(1), Limits.DEFAULT.memoryBytes()));
    check.cancel();

    Verdict verdict = check.check(new History(List.of()), new LongSearch()).verdict();

    assertEquals(List.of("out of time"), verdict.reasons());
  }

  private record LongSearch() implements Checker {
    @Override
    public String name() {
      return "search";
    }

    @Override
    public Verdict check(Columns history, Budget budget) {
      BooleanSupplier isOver = budget.startTimer();
      boolean timedOut = IntStream.range(0, 100_000_000).anyMatch(step -> isOver.getAsBoolean());
      return Verdict.unknown(name(), timedOut ? "out of time" : "no time limit");
    }
  }
}
