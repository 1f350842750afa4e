package minos.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import minos.history.Columns;
import minos.history.History;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Several checkers of one question")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FallbackCheckerTest {
  @ParameterizedTest(name = "{0}, then {1}: {2} says {3}")
  @CsvSource({
    "VALID, INVALID, first, VALID",
    "INVALID, VALID, first, INVALID",
    "UNKNOWN, VALID, second, VALID",
    "UNKNOWN, INVALID, second, INVALID",
    "UNKNOWN, UNKNOWN, first, UNKNOWN",
  })
  void answer_as_the_first_that_knows(
      Validity first, Validity second, String who, Validity expected) {
    Checker either =
        new FallbackChecker("either", List.of(saying("first", first), saying("second", second)));

    Verdict verdict =
        either.check(Columns.of(new History(List.of())), new Budget(Limits.DEFAULT, () -> 0L));

    assertEquals(
        Arrays.asList(who, expected), Arrays.asList(verdict.checker(), verdict.validity()));
  }

  private static Checker saying(String name, Validity validity) {
    return new Checker() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public Verdict check(Columns history, Budget budget) {
        return new Verdict(validity, name, List.of(), List.of());
      }
    };
  }
}
