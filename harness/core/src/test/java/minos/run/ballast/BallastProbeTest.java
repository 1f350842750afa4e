package minos.run.ballast;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import minos.cluster.Client.Completion;
import minos.history.Op;
import minos.results.SampleRun;
import minos.run.BallastLimits;
import minos.run.RunPlan;
import minos.run.SimulatedMapRun;
import minos.run.StoreMemory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The probe for ballast")
@DisplayNameGeneration(ReplaceUnderscores.class)
class BallastProbeTest {
  @ParameterizedTest
  @CsvSource({"10, INFO, 0, true", "5000, FAIL, 1024, false", "2000000, FAIL, 1048576, false"})
  void finds_out_how_large_values_may_be(
      int lengthMax, Op.Type refusal, int taken, boolean mayHaveHarmed) {
    SimulatedMapRun run = new SimulatedMapRun();
    var requested =
        new BallastLimits(OptionalInt.of(1 << 20), /* supportsDeletes= */ true, Optional.empty());
    RunPlan plan = run.plan().withStoreState(requested, new StoreMemory(), SampleRun.TEST);
    run.system.distortion =
        (op, done) ->
            op.value() instanceof String text && text.length() > lengthMax
                ? new Completion(refusal, null, Map.of("error", "too large"))
                : done;
    BallastProbe.Result found = BallastProbe.run(run.system, run.time, plan, () -> false);

    assertEquals(OptionalInt.of(taken), found.limits().valueBytes());
    assertEquals(mayHaveHarmed, found.mayHaveBrokenStore());
    assertEquals(
        taken < 1 << 20, found.limits().reductionReason().orElse("").endsWith("(too large)"));
  }
}
