package minos.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.fault.schedule.FaultTiming;
import minos.generate.Generator;
import minos.history.Op;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.WorkloadSettings;
import minos.run.loop.SimulatedRun;
import minos.systems.RaftKv;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A run with several kinds of objects")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class MixedWorkloadTest {
  private static final Duration LOAD = Duration.ofSeconds(10);

  @Test
  void changes_every_kind_of_object() throws Exception {
    Set<String> operations =
        run(Map.of()).stream()
            .filter(op -> op.type() == Op.Type.OK)
            .map(Op::f)
            .collect(Collectors.toSet());

    assertEquals(Set.of("read", "write", "cas", "append", "enqueue", "dequeue", "add"), operations);
  }

  /** A client that also writes would leave a leader that lost its followers. */
  @Test
  void has_clients_that_only_read() throws Exception {
    Set<String> operations =
        run(Map.of()).stream()
            .filter(op -> op.process() == 0 && op.time() < LOAD.toNanos())
            .map(Op::f)
            .collect(Collectors.toSet());

    assertEquals(Set.of("read"), operations);
  }

  @Test
  void reads_from_the_leader_unless_all_servers_are_asked_for() throws Exception {
    assertEquals(1, answering(Map.of()).size());
    assertEquals(5, answering(Map.of("read-from", "all")).size());
  }

  @Test
  void reads_what_was_just_changed_by_other_clients_if_asked_to() throws Exception {
    long usual = reads(run(Map.of()));
    long more = reads(run(Map.of("reads-after-write", "2")));

    assertTrue(more > usual + usual / 2, usual + " and " + more + " reads");
  }

  @Test
  void uses_one_object_of_each_kind_during_a_surge_and_all_of_them_afterwards() {
    WorkloadSettings settings = new WorkloadSettings(Map.of("reads-after-write", "2"));
    Generator surging =
        MixedWorkload.MIXED
            .generator(new ClientPlan("mixed", 10, 100, 12).with(settings).workloadOptions(1))
            .surge(10);

    assertEquals(Set.of(0L, 1L, 2L, 3L), keys(surging));
    assertEquals(12, keys(surging.surge(1)).size());
  }

  @Test
  void has_more_operations_around_faults_if_asked_to() throws Exception {
    long steady = reads(run(Map.of(), List.of("partition")));
    long surging = reads(run(Map.of("surge", "10"), List.of("partition")));

    assertTrue(surging > steady + 50, steady + " and " + surging + " reads");
  }

  private static Set<Object> keys(Generator generator) {
    return GeneratedOps.first(500, 1, generator).stream()
        .map(Generator.Invocation::key)
        .collect(Collectors.toSet());
  }

  private static long reads(List<Op> history) {
    return history.stream().filter(MixedWorkloadTest::isAnsweredRead).count();
  }

  private static Set<Object> answering(Map<String, String> settings) throws Exception {
    return run(settings).stream()
        .filter(MixedWorkloadTest::isAnsweredRead)
        .map(op -> String.valueOf(op.extra().get("node")))
        .collect(Collectors.toSet());
  }

  private static boolean isAnsweredRead(Op op) {
    return op.type() == Op.Type.OK && op.f().equals("read");
  }

  private static List<Op> run(Map<String, String> settings) throws Exception {
    return run(settings, List.of());
  }

  private static List<Op> run(Map<String, String> settings, List<String> faults) throws Exception {
    return SimulatedRun.execute(
            new minos.run.Test(
                new Deployment("raft-kv", World.SIM, 5, List.of(), ""),
                new ClientPlan("mixed", 10, 100, 4).with(new WorkloadSettings(settings)),
                new FaultSelection(faults, Optional.empty(), FaultTiming.DEFAULT),
                LOAD,
                1),
            MixedWorkload.MIXED,
            new RaftKv())
        .history();
  }
}
