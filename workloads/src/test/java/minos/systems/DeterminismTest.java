package minos.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.fault.schedule.FaultTiming;
import minos.history.write.JsonLines;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.loop.SimulatedRun;
import minos.workload.ObjectWorkloads;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The simulation of the reference")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DeterminismTest {

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
  @Tag("computing")
  void writes_the_same_history_for_the_same_seed(long seed) throws ClusterFailed {
    assertEquals(history(seed), history(seed));
  }

  private static String history(long seed) throws ClusterFailed {
    minos.run.Test test =
        new minos.run.Test(
            new Deployment("raft-kv", World.SIM, 5, List.of(), ""),
            new ClientPlan("register", 10, 100, 5),
            new FaultSelection(
                List.of("partition", "kill", "pause", "packets", "clock", "disk"),
                Optional.empty(),
                FaultTiming.DEFAULT),
            Duration.ofSeconds(20),
            seed);
    StringBuilder lines = new StringBuilder();
    SimulatedRun.execute(test, ObjectWorkloads.REGISTER, new RaftKv())
        .history()
        .forEach(op -> lines.append(JsonLines.line(op)).append('\n'));
    return lines.toString();
  }
}
