package minos.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.cli.Console;
import minos.cli.TestCommandLine;
import minos.cluster.PowerLossRule;
import minos.cluster.World;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;
import minos.history.Op;
import minos.results.ConfirmingRuns;
import minos.results.FileAccessException;
import minos.results.PassedReplays;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.Scenario;
import minos.run.OpScript;
import minos.run.RunDescription;
import minos.run.RunOptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The replay of a scenario")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ScenarioReplayTest {
  private static final RunDescription OPTIONS =
      RunDescription.parse(
          Map.of(
              "in", "sim", "seed", "1", "nodes", "3", "time", "2s", "faults", "none", "keys", "2"));

  @ParameterizedTest
  @CsvSource({"10, 4", "9, 6", "5, 18", "1, 100", "0, 10"})
  void repeats_a_rare_failure_more_often(int failedOfTen, int runs) {
    assertEquals(runs, replay(failedOfTen).requiredRuns(tally(0, 0)));
  }

  @ParameterizedTest
  @CsvSource({"5, 8, 6", "5, 1, 13", "40, 8, 13", "0, 8, 13"})
  void needs_fewer_runs_if_they_have_more_rounds_than_the_failures_took_but_several_clusters(
      int roundsBefore, int roundsNow, int runs) {
    Scenario threeOfFour =
        new Scenario(
            List.of(),
            minos.run.Test.of(OPTIONS),
            3,
            4,
            Optional.empty(),
            new Scenario.Measured(roundsBefore, 0, List.of(), List.of()));
    ReplayRuns.Tally first = tally(1, 0);
    first.passed = new PassedReplays(1, roundsNow);

    assertEquals(
        runs,
        new ScenarioReplay(replay(0).console(), threeOfFour, ConfirmingRuns.whole(threeOfFour))
            .requiredRuns(first));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          9 | 2 | 8  | failed 9 of 10 before, 2 of 10 now: the failure is still there
          9 | 0 | 10 | 10 runs would pass with a chance of at most 0.02 %
          9 | 0 | 2  | 2 runs would pass with a chance of at most 20 %; 8 ended as unknown
          0 | 0 | 10 | that says nothing about a fix
          """)
  void says_what_its_result_means(int before, int failed, int valid, String meaning) {
    ReplayRuns.Tally tally = tally(valid, 10 - valid - failed);
    tally.failures.addAll(Collections.nCopies(failed, List.of()));
    String summary = replay(before).summary(tally);

    assertTrue(summary.contains(meaning), summary);
  }

  @Test
  void takes_all_options_from_the_file(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("bug.json"), "\uFEFF" + scenario(9).toJson());

    TestCommandLine.Result replay =
        TestCommandLine.withoutDocker()
            .run("replay", file.toString(), "--times", "2", "--results", folder.toString());
    TestCommandLine.Result run =
        TestCommandLine.withoutDocker()
            .run(
                "run",
                "--fault-script",
                file.toString(),
                "--nodes",
                "5",
                "--results",
                folder.toString());

    assertTrue(
        replay.out().contains("failed 9 of 10 before, 0 of 2 now"), replay.out() + replay.err());
    assertTrue(
        run.out().contains("--nodes 3") && run.out().contains("--keys 2"), run.out() + run.err());
  }

  @Test
  void draws_the_faults_of_an_original_test_with_its_own_seed_in_every_run(@TempDir Path folder)
      throws Exception {
    minos.run.Test original =
        minos.run.Test.of(
            OPTIONS.with(RunOptions.FAULTS, "kill").with(RunOptions.TIME, Duration.ofSeconds(10)));
    Path file = folder.resolve("bug.json");
    Files.writeString(file, Scenario.of(original, 3, 4, Optional.empty()).toJson());
    Path results = folder.resolve("results");

    TestCommandLine.Result replay =
        TestCommandLine.withoutDocker()
            .run("replay", file.toString(), "--times", "2", "--results", results.toString());

    assertTrue(replay.out().contains("the original test"), replay.out() + replay.err());
    try (Stream<Path> files = Files.walk(results)) {
      List<Path> runs = files.filter(it -> it.endsWith("run.json")).map(Path::getParent).toList();
      assertEquals(2, runs.size());
      for (Path run : runs) {
        minos.run.Test test = RunInfo.read(new RunFolder(run)).test();
        assertEquals(original.faults(), test.faults());
        assertEquals(original.seed(), test.seed());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "min-operations=1000, 0, fixed",
    "min-operations=900000, 2, but min-operations is 900000",
    "min-changes=400, 0, fixed",
    "min-changes=900000, 2, but min-changes is 900000"
  })
  void passes_only_after_as_many_operations_as_its_failures_needed(
      String minimum, int exitCode, String text, @TempDir Path folder) throws Exception {
    minos.run.Test slow =
        minos.run.Test.of(
            OPTIONS.withParsed(RunOptions.RATE, "50").withParsed(RunOptions.SET, minimum));
    Path file = folder.resolve("bug.json");
    Files.writeString(file, Scenario.of(slow, 10, 10, Optional.empty()).toJson());

    TestCommandLine.Result replay =
        TestCommandLine.withoutDocker()
            .run("replay", file.toString(), "--results", folder.toString());

    assertEquals(exitCode, replay.code(), replay.out() + replay.err());
    assertTrue(replay.out().replaceAll("\\s+", " ").contains(text), replay.out());
  }

  @Test
  void sends_all_recorded_operations_of_a_scenario_that_names_no_minimum() {
    minos.run.Test real = minos.run.Test.of(OPTIONS.with(RunOptions.WORLD, World.PROCESS));
    Op read = new Op(0, 0, 0, Op.Type.INVOKE, "read", 1L, null, Map.of());
    minos.run.Test stored =
        real.with(real.clients().withOps(new OpScript(List.of(read, read), List.of(read))));

    assertEquals(
        2, ScenarioReplay.withAllRecordedOperations(stored).clients().settings().minOperations());
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, false", "3, true"})
  void cannot_confirm_a_fix_after_too_few_failures(int failedOfTen, boolean canConfirm) {
    assertEquals(canConfirm, scenario(failedOfTen).rule().canConfirm());
  }

  @Test
  void refuses_a_file_whose_faults_would_be_ignored(@TempDir Path folder) throws Exception {
    String text = scenario(9).toJson().replace("\"keys\"", "\"scrpt\": [{}], \"keys\"");
    Path file = Files.writeString(folder.resolve("bug.json"), text);

    String error =
        TestCommandLine.withoutDocker().run("replay", file.toString(), "--results=" + folder).err();

    assertTrue(error.contains("unknown key 'scrpt'"), error);
  }

  private static ScenarioReplay replay(int failedOfTen) {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    return new ScenarioReplay(
        new Console(nowhere, nowhere, false, false, 100),
        scenario(failedOfTen),
        ConfirmingRuns.whole(scenario(failedOfTen)));
  }

  private static Scenario scenario(int failedOfTen) {
    return new Scenario(
        List.of(),
        minos.run.Test.of(OPTIONS),
        failedOfTen,
        10,
        Optional.empty(),
        Scenario.Measured.NONE);
  }

  @Test
  void keeps_what_its_faults_wait_for_and_what_was_measured(@TempDir Path folder) throws Exception {
    minos.run.Test test = minos.run.Test.of(OPTIONS);
    FaultScript.Entry pause =
        new FaultScript.Entry(Fault.byLabel("pause-leader").orElseThrow(), 0, OptionalLong.of(1))
            .lastingUntil(Set.copyOf(FaultScript.Entry.AWAITABLE));
    Scenario scenario =
        Scenario.of(
                test.with(
                    test.faults()
                        .withScript(Optional.of(new FaultScript("shrunk", List.of(pause))))),
                3,
                4,
                Optional.empty())
            .with(new Scenario.Measured(9, 7, List.of("ad1c7dca"), List.of("1e3ff2c1")));

    assertEquals(
        Optional.of(scenario),
        Scenario.readFile(Files.writeString(folder.resolve("bug.json"), scenario.toJson())));
    assertTrue(
        scenario
            .description()
            .getFirst()
            .endsWith("until another node leads and has taken a write"));
  }

  @Test
  void confirms_nothing_if_it_has_never_failed() {
    assertEquals(Validity.UNKNOWN, replay(0).validity(tally(1, 0), 1));
    assertEquals(Validity.VALID, replay(9).validity(tally(1, 0), 1));
  }

  @Test
  void confirms_a_fix_only_if_valid_runs_have_taken_the_place_of_unknown_ones() {
    ReplayRuns.Tally verdicts = tally(2, 1);

    assertEquals(Validity.VALID, replay(9).validity(verdicts, 2));
    assertEquals(Validity.UNKNOWN, replay(9).validity(verdicts, 3));
  }

  @Test
  void keeps_the_rule_of_its_power_loss_which_is_posix_in_files_that_name_none(@TempDir Path folder)
      throws Exception {
    minos.run.Test test = minos.run.Test.of(OPTIONS.with(RunOptions.WORLD, World.PROCESS));
    FaultScript.Entry loss =
        new FaultScript.Entry(Fault.byLabel("power-loss-all").orElseThrow(), 0, OptionalLong.of(1));
    String json =
        new Scenario(
                List.of(),
                test.with(
                    test.faults()
                        .withScript(Optional.of(new FaultScript("shrunk", List.of(loss))))),
                1,
                1,
                Optional.empty(),
                Scenario.Measured.NONE)
            .toJson();

    assertEquals(PowerLossRule.LINUX, rule(Files.writeString(folder.resolve("new"), json)));
    assertEquals(
        PowerLossRule.POSIX,
        rule(
            Files.writeString(
                folder.resolve("old"), json.replace("\"power-loss\" : \"linux\"", ""))));
  }

  private static PowerLossRule rule(Path file) throws FileAccessException {
    return PowerLossRule.fromSettings(
        Scenario.readFile(file).orElseThrow().test().clients().settings().values());
  }

  private static ReplayRuns.Tally tally(int valid, int unknown) {
    ReplayRuns.Tally tally = new ReplayRuns.Tally();
    tally.passed = new PassedReplays(valid, valid);
    tally.unknown = unknown;
    return tally;
  }
}
