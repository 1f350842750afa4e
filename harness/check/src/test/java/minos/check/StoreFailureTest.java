package minos.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("A failure of the store in a verdict")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class StoreFailureTest {
  private static final Verdict DEAD =
      StoreFailure.DID_NOT_RECOVER.verdict(Validity.INVALID, "recovery", List.of("No reads."));
  private static final Verdict CRASHED =
      StoreFailure.SERVER_FAILED.verdict(Validity.UNKNOWN, "nodes", List.of("n1 crashed."));

  @Test
  void is_found_in_its_parts_the_most_serious_first() {
    Verdict verdict = Verdict.of("run", List.of(Verdict.valid("linearizable"), CRASHED, DEAD));

    assertEquals(Optional.of(StoreFailure.DID_NOT_RECOVER), StoreFailure.in(verdict));
    assertEquals(Optional.of(StoreFailure.SERVER_FAILED), StoreFailure.in(CRASHED));
    assertEquals(Optional.empty(), StoreFailure.in(Verdict.unknown("recovery", "Stopped.")));
  }

  @Test
  void is_outranked_by_a_violation_of_the_model() {
    Verdict violated = Verdict.invalid("linearizable", "A stale read.");

    assertEquals(Optional.empty(), StoreFailure.in(Verdict.of("run", List.of(DEAD, violated))));
    assertEquals(Optional.empty(), StoreFailure.in(Verdict.of("run", List.of(violated, CRASHED))));
  }
}
