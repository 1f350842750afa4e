package minos.run.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import minos.cluster.StateRequest;
import minos.generate.Seed;
import minos.run.BallastLimits;
import minos.run.RunPlan;
import minos.run.SimulatedMapRun;
import minos.untested.NotTested;
import minos.untested.Subjects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A run that wrote no ballast")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CoverageGapsTest {
  @Test
  void suggests_the_setting_if_ballast_was_off() {
    assertEquals(List.of("use --set ballast=1m"), remedies(BallastLimits.NOT_REQUESTED));
  }

  @Test
  void names_the_operations_if_the_store_lacks_them() {
    assertEquals(
        List.of("ballast needs 'read' and 'write' of any key"),
        remedies(BallastLimits.unsupported("there is no 'write'")));
  }

  @Test
  void suggests_more_time_if_the_store_accepted_the_probe() {
    var limits =
        new BallastLimits(
            OptionalInt.of(16), /* supportsDeletes= */ true, Optional.of("larger values failed"));

    assertEquals(List.of("raise --time"), remedies(limits));
  }

  private static List<String> remedies(BallastLimits limits) {
    SimulatedMapRun run = new SimulatedMapRun();
    run.length = Duration.ofSeconds(1);
    var plan =
        new RunPlan.BackgroundPlan(
            limits,
            /* clients= */ 1,
            /* forbidsStaleReads= */ true,
            /* awaitsConvergence= */ false,
            StateRequest.NONE,
            new Seed(1));
    return new CoverageGaps(plan, run.run(), /* nodeCount= */ 5, /* isUserWorkload= */ false)
        .entries()
        .filter(gap -> gap.subject().equals(Subjects.BALLAST))
        .map(NotTested::remedy)
        .toList();
  }
}
