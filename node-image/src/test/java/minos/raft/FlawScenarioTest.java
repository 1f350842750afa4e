package minos.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import minos.invariant.DeviationCounter;
import minos.raft.flaw.Flaws;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A flawed server, on the same events as a correct one,")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class FlawScenarioTest {
  static Stream<FlawScenario> scenes() {
    return Stream.of(
            VotingFlawScenarios.all(),
            ReplicationFlawScenarios.all(),
            SnapshotFlawScenarios.all(),
            MembershipFlawScenarios.all(),
            ClientFlawScenarios.all(),
            ServiceFlawScenarios.all(),
            StorageFlawScenarios.all())
        .flatMap(scenes -> scenes);
  }

  @ParameterizedTest
  @MethodSource("scenes")
  void breaks_its_rule(FlawScenario scene) {
    RaftRules flaw = Flaws.byId(scene.flaw()).orElseThrow();

    assertNotEquals(scene.correct(), scene.flawed());
    assertEquals(scene.correct(), scene.observed().apply(RaftRules.OF_THE_PAPER), "of the paper");
    assertEquals(scene.flawed(), scene.observed().apply(flaw), flaw::toString);
  }

  @ParameterizedTest
  @MethodSource("scenes")
  void is_counted_without_a_change_of_its_behaviour(FlawScenario scene) {
    DeviationCounter counter = new DeviationCounter(Flaws.byId(scene.flaw()).orElseThrow());

    assertEquals(scene.flawed(), scene.observed().apply(counter.rules()));
    assertTrue(counter.deviations() > 0, "reached");
  }

  @Test
  void has_one_scenario_for_every_flaw() {
    List<String> without = new ArrayList<>(Flaws.all().stream().map(f -> f.card().id()).toList());
    List<String> tooMany =
        scenes().map(FlawScenario::flaw).filter(id -> !without.remove(id)).toList();

    assertEquals(List.of(), without, "flaws without a scenario; add one to a class *FlawScenarios");
    assertEquals(List.of(), tooMany, "flaws with a second scenario, or unknown");
  }
}
