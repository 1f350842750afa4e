package minos.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.cluster.capability.ClientRouting;
import minos.fault.FaultSupport;
import minos.fault.schedule.FaultTiming;
import minos.generate.Generator;
import minos.generate.Generator.Next;
import minos.history.Op;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.OpScript;
import minos.run.RunPlan;
import minos.run.Workload;
import minos.workload.maelstrom.MaelstromWorkloads;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The final reads of a workload whose nodes agree later")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FinalReadsOfEventualWorkloadsTest {
  private static final long SECOND = 1_000_000_000;

  static Stream<Workload> workloads() {
    return Stream.of(
        MaelstromWorkloads.BROADCAST,
        MaelstromWorkloads.G_SET,
        MaelstromWorkloads.G_COUNTER,
        MaelstromWorkloads.PN_COUNTER,
        MaelstromWorkloads.KAFKA);
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void begin_10_s_after_the_load_also_when_a_run_is_replayed(Workload workload) {
    ClientPlan clients = new ClientPlan(workload.name(), 1, 1, 1);
    Op read = new Op(0, 0, 0, Op.Type.INVOKE, "read-all", null, null, Map.of());

    assertEquals(10 * SECOND, begin(workload, clients));
    assertEquals(
        10 * SECOND, begin(workload, clients.withOps(new OpScript(List.of(), List.of(read)))));
  }

  private static long begin(Workload workload, ClientPlan clients) {
    minos.run.Test test =
        new minos.run.Test(
            new Deployment("any", World.PROCESS, 3, List.of(), ""),
            clients,
            new FaultSelection(List.of(), Optional.empty(), FaultTiming.DEFAULT),
            Duration.ofSeconds(1),
            1);
    Generator reads =
        RunPlan.of(test, workload, new FaultSupport(3, Map.of()), new ClientRouting() {})
            .operations()
            .finalReads();
    return assertInstanceOf(Next.Wait.class, reads.next(new Generator.Context(0, 0))).untilNanos();
  }
}
