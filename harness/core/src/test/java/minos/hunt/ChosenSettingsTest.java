package minos.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Map;
import minos.results.SampleRun;
import minos.run.WorkloadSettings;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The settings that the user chose for a hunt")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ChosenSettingsTest {
  private static final WorkloadSettings CHOSEN =
      new WorkloadSettings(Map.of("surge", "10", "read-from", "leader"));

  @Test
  void hold_in_every_test_that_is_drawn() {
    minos.run.Test usual = SampleRun.TEST;
    for (long seed = 0; seed < 50; seed++) {
      minos.run.Test pattern =
          new minos.run.Test(
              usual.deployment(), usual.clients().with(CHOSEN), usual.faults(), usual.time(), seed);

      for (minos.run.Test drawn :
          List.of(
              SwarmTestGenerator.draw(pattern, Map.of()),
              new TargetedTestGenerator(pattern, true, Map.of()).drawStaggeredFaults(),
              new TargetedTestGenerator(pattern, true, Map.of()).drawKnownSequences())) {
        assertEquals(10, drawn.clients().settings().surge(), drawn::toString);
        assertFalse(drawn.clients().settings().readsFromAll(), drawn::toString);
      }
    }
  }
}
