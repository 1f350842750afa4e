package minos.run.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import minos.check.Verdict;
import minos.generate.Generators;
import minos.outcome.Outcome;
import minos.run.SimulatedMapRun;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The verdict on a run")
@DisplayNameGeneration(ReplaceUnderscores.class)
class OverloadTest {
  private final SimulatedMapRun runs = new SimulatedMapRun();

  @Test
  void is_valid_on_an_overloaded_machine_if_nothing_went_wrong() {
    runs.system.overload = Optional.of("load 40 on 2 processors");

    assertEquals(List.of(), RunTrustCheck.check(runs.runHeldUp()).runVerdict().reasons());
  }

  @Test
  void names_the_load_only_if_it_held_the_run_up_and_never_beside_a_violation() {
    runs.system.overload = Optional.of("load 40 on 2 processors");
    runs.finalReads = Generators.nothing();
    runs.faults = "partition";
    String unread = "No final read was made after the faults were healed.";

    Outcome heldUp = RunTrustCheck.check(runs.runHeldUp());

    assertEquals(
        List.of(
            unread,
            "The machine was overloaded, which may explain this: load 40 on 2 processors, and Minos"
                + " itself was held up for 0.5 s."),
        heldUp.verdict().reasons());
    assertEquals(
        List.of("Stale.", unread),
        heldUp
            .withHistoryVerdict(Verdict.invalid("linear", "Stale."), List.of())
            .verdict()
            .reasons());
    assertEquals(List.of(unread), RunTrustCheck.check(runs.run()).runVerdict().reasons());
  }
}
