package minos.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A verdict of several parts")
@DisplayNameGeneration(ReplaceUnderscores.class)
class VerdictTest {
  @Test
  void begins_with_the_reason_of_a_violation_since_CI_shows_only_one() {
    List<Verdict> parts =
        List.of(Verdict.unknown("a", "Not checked."), Verdict.invalid("b", "No order."));

    Verdict verdict = Verdict.of("all", parts);

    assertEquals(List.of("b: No order.", "a: Not checked."), verdict.reasons());
    assertEquals(parts, verdict.parts());
  }
}
