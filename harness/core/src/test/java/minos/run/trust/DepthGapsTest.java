package minos.run.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import minos.cluster.StateRequest;
import minos.cluster.StoreEvent;
import minos.cluster.SystemCalls;
import minos.fault.Situation;
import minos.generate.Seed;
import minos.run.BackgroundResults;
import minos.run.BallastLimits;
import minos.run.RunPlan;
import minos.untested.NotTested;
import minos.untested.NotTested.Importance;
import minos.untested.Subjects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The gaps in the depth of a run")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DepthGapsTest {
  private static final int LARGE = (int) BallastLimits.DEFAULT_VALUE_SIZE.bytes();

  private final MadeUpRun run = new MadeUpRun();
  private BallastLimits limits =
      new BallastLimits(OptionalInt.of(LARGE), /* supportsDeletes= */ true, Optional.empty());
  private StateRequest state = StateRequest.WHOLE;
  private boolean isUserWorkload;

  @BeforeEach
  void leaveNoGap() {
    run.isDense = true;
    writeBallast(LARGE / 2, 10);
    run.maintenance.put(StoreEvent.Kind.SNAPSHOT_INSTALL, 1L);
    run.maintenance.put(StoreEvent.Kind.COMPACTION, 1L);
    Stream.of(Situation.values()).forEach(it -> run.situations.put(it, 1));
  }

  private void writeBallast(int largestBytes, int readOfTen, String... cutShortAt) {
    run.ballast =
        new BackgroundResults.Ballast(
            20, 1, largestBytes, 10, readOfTen, List.of(), List.of(cutShortAt), List.of());
  }

  private CoverageGaps gaps() {
    var plan = new RunPlan.BackgroundPlan(limits, 1, true, false, state, new Seed(1));
    return new CoverageGaps(plan, run.result(), run.nodes, isUserWorkload);
  }

  private void assertGaps(String... subjects) {
    assertEquals(List.of(subjects), gaps().entries().map(NotTested::subject).toList());
  }

  private NotTested first() {
    return gaps().entries().findFirst().orElseThrow();
  }

  @Test
  void include_fewer_than_a_hundred_changes_under_dense_faults() {
    assertGaps();
    run.changes = 99;
    assertGaps(Subjects.MANY_CHANGES);
    run.isDense = false;
    assertGaps();
  }

  @Test
  void include_data_that_a_power_loss_has_spared() {
    run.spared.add(SystemCalls.Spared.FOLDER_RENAME);

    assertGaps("the loss of some renames of folders, or between folders");
  }

  @Test
  void include_only_the_situations_that_the_run_could_have_reached() {
    run.situations.remove(Situation.STRUCK_IN_ELECTION);
    run.situations.remove(Situation.LED_AFTER_SNAPSHOT);
    run.selected = "kill";
    assertGaps(Situation.LED_AFTER_SNAPSHOT.description());

    run.selected = "crash-at-call";
    run.maintenance.remove(StoreEvent.Kind.SNAPSHOT_INSTALL);
    run.maintenance.put(StoreEvent.Kind.SNAPSHOT, 1L);
    assertGaps(Situation.STRUCK_IN_ELECTION.description(), Subjects.SNAPSHOT_CATCH_UP);

    run.reportsLeader = false;
    assertGaps(Subjects.SNAPSHOT_CATCH_UP);
    assertEquals(Importance.HIGH, first().importance());
  }

  @Test
  void prevent_a_pass_if_ballast_was_not_read_back() {
    writeBallast(LARGE, 7);

    assertTrue(first().isRequired());
    assertEquals("3 of 10 were not read in the end", first().reason());
  }

  @Test
  void name_the_nodes_that_were_too_slow_to_return_all_ballast() {
    writeBallast(LARGE, 10, "n1", "n3");

    assertGaps("all ballast at each node");
    assertEquals("reading it back took too long at n1, n3", first().reason());
  }

  @Test
  void include_large_values_and_deletes_if_the_ballast_had_none() {
    writeBallast(LARGE / 2 - 1, 10);
    limits =
        new BallastLimits(OptionalInt.of(LARGE), /* supportsDeletes= */ false, Optional.empty());

    assertGaps(Subjects.LARGE_VALUES, Subjects.DELETED_KEYS);
    assertTrue(first().remedy().startsWith("raise --time"));
  }

  @Test
  void include_maintenance_that_was_not_seen_or_not_looked_for() {
    run.nodes = 1;
    run.maintenance.clear();
    assertGaps(Subjects.SNAPSHOTS, "compactions and new log files");
    assertEquals("none was seen in 120 changes", first().reason());

    run.isDense = false;
    limits = BallastLimits.NOT_REQUESTED;
    assertEquals("use --fault-schedule dense", first().remedy());
  }

  @Test
  void include_lagging_replicas_unless_each_showed_its_state() {
    state = StateRequest.NONE;
    assertGaps(Subjects.REPLICA_CATCH_UP);
    run.replicas = new BackgroundResults.Replicas(List.of("n1", "n2", "n3"), List.of());
    assertGaps();
  }

  @Test
  void include_outages_beyond_the_longest_one() {
    run.inject("disk-flip-log-one");
    assertGaps();
    run.inject("pause-one");
    assertEquals("in one run, the longest lasted 3.0 s", first().reason());
  }

  @Test
  void include_what_the_built_in_workloads_do_not_check() {
    List.of("enqueue", "release", "cas").forEach(f -> run.succeed(f, 1, 1));
    assertGaps(Subjects.LONG_COLLECTIONS, Subjects.LOCK_OWNER, Subjects.refusalOf("cas"));
    isUserWorkload = true;
    assertGaps(Subjects.LONG_COLLECTIONS);
  }

  @Test
  void are_closed_for_other_runs_only_by_what_this_one_has_attempted() {
    List<String> subjects =
        List.of(
            Subjects.MANY_CHANGES,
            Subjects.BALLAST,
            Subjects.SNAPSHOT_CATCH_UP,
            Subjects.REPLICA_CATCH_UP,
            Situation.LED_AFTER_DIFF.description());
    assertTrue(gaps().attemptedSubjects().toList().containsAll(subjects));

    run.changes = 99;
    run.ballast = BackgroundResults.Ballast.NONE;
    run.nodes = 1;
    run.maintenance.clear();
    run.situations.clear();
    assertEquals(List.of(), gaps().attemptedSubjects().filter(subjects::contains).toList());
  }
}
