package minos.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.execution.RunExecution;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.fault.schedule.FaultTiming;
import minos.fault.schedule.SchedulePattern;
import minos.hunt.BugDetector;
import minos.hunt.FlawResult;
import minos.hunt.Hunt;
import minos.hunt.TrialConditions;
import minos.local.Folders;
import minos.outcome.Cause;
import minos.raft.flaw.Flaw;
import minos.raft.flaw.FlawVisibility;
import minos.raft.flaw.Flaws;
import minos.results.FinishedRun;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.RunOptions;
import minos.run.Workload;
import minos.run.series.TestRunner;
import minos.systems.RaftKv;
import minos.time.RealTime;
import minos.workload.ObjectWorkloads;
import minos.workload.QueueWorkload;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The cause of a simulated failure")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CauseAgainstTrueStateTest {
  private static final int FAILURES_PER_FLAW = Integer.getInteger("failures", 8);
  private static final int SHORT_RUNS = Integer.getInteger("runs", 2);
  private static final int SEED = Integer.getInteger("seed", 1);
  private static final int TRIALS_MAX = 60;
  private static final int MISSES_IN_A_ROW_MAX = 8;
  private static final Duration SLOW_RUN = Duration.ofSeconds(8);

  private static final Map<String, Workload> WORKLOADS =
      new TreeMap<>(
          Map.of(
              "register",
              ObjectWorkloads.REGISTER,
              "read-write",
              ObjectWorkloads.READ_WRITE,
              "set",
              ObjectWorkloads.SET,
              "list-append",
              ObjectWorkloads.LIST_APPEND,
              "queue",
              QueueWorkload.QUEUES));

  @TempDir private Path results = Path.of(".");

  static Stream<String> visibleFlaws() {
    return Flaws.all().stream()
        .map(Flaw::card)
        .filter(card -> card.shows().contains(FlawVisibility.CLIENTS))
        .map(Flaw.Card::id)
        .filter(id -> id.matches(System.getProperty("flaws", ".*")));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          CM04, partition-leader, ACKED_UNREPLICATED
          CM07, partition-leader, ACKED_UNREPLICATED
          RP01, partition-leader, ACKED_UNREPLICATED
          RD01, partition-leader, FORMER_LEADER_ANSWERED
          RD06, partition-leader, FORMER_LEADER_ANSWERED
          RD12, kill-one,         FOLLOWER_ANSWERED
          """)
  @Tag("computing")
  void names_the_planted_flaw_without_a_false_line(String flaw, String fault, Cause.Kind expected)
      throws Exception {
    List<Cause.Kind> kinds = new ArrayList<>();
    List<String> falseLines = new ArrayList<>();
    List<String> workloads = List.copyOf(WORKLOADS.keySet());
    FaultSelection faults =
        new FaultSelection(
            List.of(fault),
            Optional.empty(),
            new FaultTiming(SchedulePattern.TURNS, Optional.of(Duration.ofMillis(800))));
    for (int run = 0; run < SHORT_RUNS || (!kinds.contains(expected) && run < TRIALS_MAX); run++) {
      minos.run.Test test =
          test(flaw)
              .with(faults)
              .with(new ClientPlan(workloads.get(run % workloads.size()), 6, 100, 2))
              .withTime(Duration.ofMillis(2500));
      causeOf(test.withSeed((long) SEED + run), falseLines).map(Cause::kind).ifPresent(kinds::add);
    }

    System.out.println(
        flaw + " " + kinds.size() + ", as expected " + Collections.frequency(kinds, expected));
    assertEquals(List.of(), falseLines);
    assertTrue(kinds.contains(expected), kinds::toString);
  }

  /** Hunts for a test that fails, and then varies its seed. */
  @ParameterizedTest
  @MethodSource("visibleFlaws")
  @Tag("computing")
  @Tag("nightly")
  void has_no_false_line(String flaw) throws Exception {
    List<Cause> causes = new ArrayList<>();
    List<String> falseLines = new ArrayList<>();
    for (FlawResult.Example example : hunt(flaw).examples()) {
      int misses = 0;
      for (long seed = example.test().seed();
          misses < MISSES_IN_A_ROW_MAX && causes.size() < FAILURES_PER_FLAW;
          seed += TRIALS_MAX) {
        RealTime clock = new RealTime();
        Optional<Cause> cause = causeOf(example.test().withSeed(seed), falseLines);
        cause.ifPresent(causes::add);
        misses = cause.isPresent() ? 0 : misses + 1;
        if (clock.nanos() > SLOW_RUN.toNanos()) {
          break; // some histories of lists are hard to check
        }
      }
    }

    System.out.println(
        flaw
            + " "
            + causes.size()
            + " "
            + causes.stream()
                .collect(Collectors.groupingBy(Cause::kind, TreeMap::new, Collectors.counting())));
    org.junit.jupiter.api.Assumptions.assumeFalse(causes.isEmpty(), "no run has shown this flaw");
    assertEquals(List.of(), falseLines);
  }

  private Optional<Cause> causeOf(minos.run.Test test, List<String> falseLines) throws Exception {
    RunRequest request =
        RunRequest.of(
                test.with(RunOptions.CHECK_BUDGET, Duration.ofSeconds(1)),
                Objects.requireNonNull(WORKLOADS.get(test.clients().workload())),
                new RaftKv(),
                results)
            .with(RunRequest.Mode.SKIP_DETERMINISM_CHECK, /* isEnabled= */ true);
    FinishedRun run = new RunExecution(request, RunListener.NONE).execute();
    for (Cause cause : run.outcome().causes()) {
      new FalseLines(cause, run, request.runnableTest())
          .find().stream()
              .findFirst()
              .ifPresent(
                  line -> falseLines.add("\n" + line + " in " + run.info().repeatCommand("")));
    }
    Folders.deleteTemporary(run.folder().path());
    return run.outcome().cause();
  }

  private static FlawResult hunt(String flaw) throws ClusterFailed {
    List<TrialConditions> conditions =
        WORKLOADS.keySet().stream()
            .map(it -> new TrialConditions(it, TrialConditions.SWARM))
            .toList();
    Hunt.Settings settings =
        new Hunt.Settings(
            List.of(flaw),
            conditions,
            /* requiredCatches= */ 2,
            TRIALS_MAX,
            Duration.ofMinutes(10),
            EnumSet.of(BugDetector.HISTORY));
    return new Hunt(new RaftKv(), WORKLOADS, test(flaw), settings)
        .run(new TestRunner(1), row -> {})
        .getFirst();
  }

  private static minos.run.Test test(String flaw) {
    return new minos.run.Test(
        new Deployment("raft-kv", World.SIM, 3, List.of(flaw), ""),
        new ClientPlan("", 10, 100, 5),
        new FaultSelection(
            List.of(), Optional.empty(), new FaultTiming(SchedulePattern.TURNS, Optional.empty())),
        Duration.ofSeconds(10),
        SEED);
  }
}
