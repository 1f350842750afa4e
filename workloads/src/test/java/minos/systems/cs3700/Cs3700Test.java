package minos.systems.cs3700;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.fault.FaultSupport;
import minos.fault.schedule.FaultTiming;
import minos.history.History;
import minos.history.Op;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.RunPlan;
import minos.run.RunResult;
import minos.run.Workload;
import minos.run.loop.Runner;
import minos.run.trust.RunTrustCheck;
import minos.systems.Cs3700Programs;
import minos.time.RealTime;
import minos.time.Time;
import minos.workload.ObjectWorkloads;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A program of the course CS3700")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Execution(ExecutionMode.CONCURRENT) // mostly waits
@Tag("long")
class Cs3700Test {
  private static final Cs3700 SYSTEM = new Cs3700();

  /** What a run was. */
  private record Seen(Verdict history, RunResult result, List<String> remarks) {}

  @Test
  void that_is_right_is_found_linearizable_under_faults_that_it_bears() throws Exception {
    Seen seen = run("first", "packets-loss-all,pause-one");

    assertEquals(Validity.VALID, seen.history().validity(), seen.history()::toString);
    assertEquals(List.of(), seen.result().servers().exitMessages());
    assertTrue(seen.result().faults().stream().allMatch(fault -> fault.proven()));
  }

  @Test
  void whose_replicas_tell_nobody_is_found_wrong() throws Exception {
    Seen seen = run("each", "none");

    assertEquals(Validity.INVALID, seen.history().validity(), seen.history()::toString);
  }

  @Test
  void that_forgets_when_it_is_killed_is_found_wrong() throws Exception {
    Seen seen = run("first", "kill-leader");

    assertEquals(Validity.INVALID, seen.history().validity(), seen.history()::toString);
  }

  @Test
  void that_answers_twice_is_not_blamed_for_it() throws Exception {
    assertEquals(Validity.VALID, run("twice", "none").history().validity());
  }

  @Test
  void that_signs_its_messages_wrongly_runs_as_in_the_course_and_is_told_so() throws Exception {
    Seen seen = run("nameless", "none");

    assertEquals(Validity.VALID, seen.history().validity(), seen.history()::toString);
    assertEquals(Validity.VALID, RunTrustCheck.check(seen.result()).validity(), seen::toString);
    assertTrue(seen.remarks().getFirst().contains("'src' is not the id"), seen::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "garbage, n1 sent something that is not a JSON object: Segmentation fault",
    "stranger, 'n1 sent a message to unknown node ABCD: {'",
  })
  @Tag("nightly")
  void that_talks_nonsense_is_no_pass_and_is_told_so(String behaviour, String says)
      throws Exception {
    RunResult result = run(behaviour, "none").result();

    assertTrue(
        result.servers().exitMessages().stream().anyMatch(it -> it.startsWith(says)),
        result::toString);
    assertEquals(Validity.UNKNOWN, RunTrustCheck.check(result).validity());
  }

  @Test
  void that_ends_while_it_starts_says_why() {
    assertFails(
        "dying", "n1 was not ready before it exited with code 7; last output: I never wanted");
  }

  /** Waits for the whole limit, which is longer on an overloaded machine. */
  @Test
  void that_never_says_hello_is_given_up() {
    ClusterFailed failed =
        assertThrows(
            ClusterFailed.class, () -> run("silent", "none", new HurriedTime(new RealTime())));

    String late =
        "(?s).*\\d+ s after the start( \\(.*\\))?: it sent no hello; it is still running.*";
    assertTrue(String.valueOf(failed.getMessage()).matches(late), failed::toString);
  }

  private static void assertFails(String behaviour, String says) {
    ClusterFailed failed =
        assertThrows(ClusterFailed.class, () -> run(behaviour, "none"), "it started");

    assertTrue(String.valueOf(failed.getMessage()).contains(says), failed::toString);
  }

  private static Seen run(String behaviour, String faults) throws Exception {
    return run(behaviour, faults, new RealTime());
  }

  private static Seen run(String behaviour, String faults, Time time) throws Exception {
    minos.run.Test test =
        new minos.run.Test(
            new Deployment(SYSTEM.name(), World.PROCESS, 3, List.of(), "")
                .running(Cs3700Programs.toy(behaviour)),
            new ClientPlan("read-write", 5, 200, 2),
            new FaultSelection(
                faults.equals("none") ? List.of() : List.of(faults.split(",")),
                Optional.empty(),
                FaultTiming.DEFAULT),
            Duration.ofSeconds(2),
            1);
    Workload workload = ObjectWorkloads.READ_WRITE;
    Setup setup = new Setup("test", test.deployment(), 1);
    List<Op> history = new ArrayList<>();
    try (Cluster cluster = SYSTEM.start(setup, time)) {
      RunResult result =
          new Runner(
                  RunPlan.of(test, workload, FaultSupport.of(SYSTEM, test.deployment()), SYSTEM),
                  cluster,
                  time,
                  history::add,
                  status -> {})
              .run();
      Verdict verdict =
          workload
              .checker(new Workload.Options(2, 5, 1))
              .check(
                  new History(history), new Budget(Duration.ofSeconds(20), new RealTime()::nanos));
      return new Seen(verdict, result, cluster.remarks());
    }
  }
}
