package minos.run.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import minos.check.Checker;
import minos.cluster.Cluster;
import minos.cluster.SystemCalls;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.Fault;
import minos.fault.FaultExposure;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.run.BallastLimits;
import minos.run.Coverage;
import minos.run.DescribedStore;
import minos.run.RunPlan;
import minos.run.RunnableTest;
import minos.run.SimulatedMapRun;
import minos.run.Workload;
import minos.time.Time;
import minos.untested.NotTested;
import minos.untested.NotTested.Importance;
import minos.untested.Subjects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("What a run of a described store has not tested")
@DisplayNameGeneration(ReplaceUnderscores.class)
class NotTestedFinderTest {
  private final MadeUpRun run = new MadeUpRun();

  /** Its description has a 'read' that the run uses, and a 'scan' that it does not. */
  private record Store(String name, String summary, Set<World> worlds)
      implements SystemUnderTest, DescribedStore {
    @Override
    public Cluster start(SystemUnderTest.Setup setup, Time time) {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<String> usedParts(minos.run.Test test) {
      return List.of("'read'");
    }

    @Override
    public boolean expectsExit(String output) {
      return false;
    }

    @Override
    public boolean configuresFamily(Fault.Family family) {
      return false;
    }

    @Override
    public BallastLimits ballastLimits(minos.run.Test test) {
      return BallastLimits.NOT_REQUESTED;
    }

    @Override
    public List<NotTested> untestedParts(minos.run.Test test) {
      return List.of(
          new NotTested(
              NotTested.Kind.OPERATIONS, Importance.REQUIRED, "'scan'", "unused", "use it"));
    }
  }

  private record Idle(String name, String summary) implements Workload {
    @Override
    public Generator generator(Workload.Options options) {
      return Generators.nothing();
    }

    @Override
    public Generator finalGenerator(Workload.Options options) {
      return Generators.nothing();
    }

    @Override
    public Checker checker(Workload.Options options) {
      throw new UnsupportedOperationException();
    }
  }

  private NotTestedFinder finder() {
    RunPlan any = new SimulatedMapRun().plan();
    return new NotTestedFinder(
        new RunnableTest(run.test(), new Idle("idle", ""), new Store("kv", "", Set.of(World.SIM))),
        run.support(),
        new RunPlan(
            any.operations(),
            any.clients(),
            run.faultPlan(),
            any.loadDuration(),
            any.timeouts(),
            any.background()));
  }

  private Optional<NotTested> gap(String subject) {
    return finder().findAfterRun(run.result()).stream()
        .filter(it -> it.subject().equals(subject))
        .findFirst();
  }

  private void assertGap(String subject, String reasonOrRemedy) {
    NotTested gap = gap(subject).orElseThrow();
    assertTrue((gap.reason() + "; " + gap.remedy()).contains(reasonOrRemedy), gap::toString);
  }

  private boolean isAttempted(String subject) {
    return finder().attemptedSubjects(run.result()).anyMatch(subject::equals);
  }

  private void assertTested(String subject) {
    assertEquals(Optional.empty(), gap(subject));
    assertTrue(isAttempted(subject), subject);
  }

  @Test
  void is_known_before_the_run_for_unused_parts_and_for_partitions_that_Minos_did_not_choose() {
    run.selected = "kill";
    run.isUserSelected = false;

    assertEquals(
        List.of("partitions", "'scan'"),
        finder().requiredButImpossible().stream().map(NotTested::subject).toList());
    assertTested("'read'");
  }

  @Test
  void includes_a_fault_until_one_was_effective_and_observed() {
    assertGap("partitions", "not selected; use --faults available");
    run.unscheduled = "partition";
    assertGap("partitions", "the schedule has no place");
    run.selected = "partition";
    run.inject("kill-one");
    assertGap("partitions", "never scheduled");
    run.inject("partition-one", FaultExposure.ineffective("no link was cut"));
    assertGap("partitions", "no link was cut");
    run.inject("partition-one");
    assertTested("partitions");
    run.faults.replaceAll(it -> it.asUnobserved("no client ran"));
    assertGap("partitions", "no client ran");
    run.faults.replaceAll(it -> it.asDisproven("a packet passed"));
    assertGap("partitions", "a packet passed");
  }

  @Test
  void prevents_a_pass_once_an_operation_has_failed_thirty_times_and_never_succeeded() {
    run.succeed("cas", 0, 29);
    assertFalse(gap("cas").orElseThrow().isRequired());
    run.succeed("cas", 0, 30);
    assertTrue(gap("cas").orElseThrow().isRequired());
    run.succeed("cas", 1, 30);
    assertTested("cas");
  }

  @Test
  void includes_the_refusals_of_cas_until_one_has_read_its_key() {
    run.succeed("cas", 1, 30);
    assertGap(Subjects.refusalOf("cas"), "no effect");
    run.hasMismatch = true;
    assertTested(Subjects.refusalOf("cas"));
  }

  @Test
  void includes_durability_until_all_nodes_have_lost_power_at_once() {
    run.inject("kill-all");
    assertEquals(Optional.empty(), gap(Subjects.DURABILITY));
    run.inject("power-loss-one");
    assertGap(Subjects.DURABILITY, "use --faults power-loss-all");
    assertFalse(isAttempted(Subjects.DURABILITY));
    run.inject("power-loss-all");
    assertTested(Subjects.DURABILITY);
  }

  @Test
  void prevents_a_pass_if_spared_data_may_hide_a_missing_sync() {
    run.inject("power-loss-all", FaultExposure.ineffective("nothing was lost"));
    run.spared.add(SystemCalls.Spared.FOLDER_RENAME);
    assertFalse(gap(Subjects.DURABILITY).orElseThrow().isRequired());
    run.spared.add(SystemCalls.Spared.ASYNCHRONOUS_IO);
    assertTrue(gap(Subjects.DURABILITY).orElseThrow().isRequired());
  }

  @Test
  void includes_failover_if_a_leader_was_hit_and_no_other_took_over() {
    run.leaderChanges = OptionalInt.of(0);
    run.inject("kill-leader");
    run.inject("kill-one", FaultExposure.FULL, MadeUpRun.FAILED_OVER);
    assertEquals(Optional.empty(), gap(Subjects.FAILOVER));
    run.inject("kill-leader", FaultExposure.FULL, MadeUpRun.FAILED_OVER);
    assertGap(Subjects.FAILOVER, "no other node took over");
    run.leaderChanges = OptionalInt.of(1);
    assertTested(Subjects.FAILOVER);
  }

  @Test
  void includes_failover_if_no_write_succeeded_beside_a_fault() {
    run.inject("kill-one", FaultExposure.FULL, MadeUpRun.withMajority(false, 0));

    assertGap(Subjects.FAILOVER, "no write succeeded");
    assertFalse(isAttempted(Subjects.FAILOVER));
  }

  @Test
  void includes_faults_at_the_leader_if_a_cluster_showed_none() {
    assertTested(Subjects.LEADER_FAULTS);
    run.leaderChanges = OptionalInt.empty();
    assertGap(Subjects.LEADER_FAULTS, "describe 'leads'");
    run.nodes = 1;
    assertEquals(Optional.empty(), gap(Subjects.LEADER_FAULTS));
  }

  @Test
  void includes_the_objects_and_nodes_that_were_not_read_in_the_end() {
    assertTested(Subjects.dataAt("n1"));
    run.readBack = new Coverage.ReadBack(5, 3, Map.of("n1", 2L, "n2", 0L));

    assertGap("changed objects", "2 of 5 were not read in the end, since the workload");
    assertGap(Subjects.dataAt("n1"), "not all final reads");
    assertGap(Subjects.dataAt("n2"), "no request ever succeeded");
    run.missingReads.add(new Invocation("read", "x", null));
    assertGap("changed objects", "let a new run end by itself");
  }

  @Test
  void includes_a_larger_cluster_below_five_nodes() {
    assertTested(Subjects.REPLICATION);
    assertGap(Subjects.FIVE_NODES, "3 nodes; use --nodes 5");
    run.nodes = 5;
    assertTested(Subjects.FIVE_NODES);
    run.nodes = 1;
    assertEquals(Importance.HIGH, gap(Subjects.REPLICATION).orElseThrow().importance());
    assertFalse(
        Stream.of(Subjects.REPLICATION, Subjects.LEADER_FAULTS, Subjects.dataAt("n1"), "partitions")
            .anyMatch(this::isAttempted));
  }

  @Test
  void includes_whether_a_growth_ends() {
    run.growth.add("open files grew");

    assertGap("a possible leak", "open files grew");
  }
}
