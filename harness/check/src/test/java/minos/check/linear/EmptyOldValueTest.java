package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import minos.check.Budget;
import minos.check.Validity;
import minos.model.OldValueStore;
import minos.model.OneValue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A put of the empty string, where puts return the old value")
class EmptyOldValueTest {
  @ParameterizedTest
  @CsvSource({
    ",, '', VALID",
    ", '', '', VALID",
    ",,, INVALID",
    "x, x,, INVALID",
    "x, x, '', VALID"
  })
  void is_lost_if_the_next_put_returns_nil(
      @Nullable String initial,
      @Nullable String first,
      @Nullable String second,
      Validity expected) {
    HistoryBuilder history = new HistoryBuilder();
    history.invoke(0, "put", "").ok(0, first).invoke(0, "put", "a").ok(0, second);
    Linearizability checker = new Linearizability(new OldValueStore(OneValue.Deed.WRITE, initial));

    assertEquals(
        expected,
        checker.check(history.history(), new Budget(Duration.ofHours(1), () -> 0L)).validity());
  }
}
