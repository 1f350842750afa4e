package minos.cli.suite;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import minos.cli.TestCommandLine;
import minos.results.RunFolder;
import minos.suite.CaseReport;
import minos.suite.CaseStatus;
import minos.suite.SuiteReport;
import minos.suite.report.SuiteJson;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("minos suite")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SuiteCommandTest extends SuiteTestFolder {
  @Test
  void runs_every_case_and_keeps_what_came_of_it() throws IOException {
    TestCommandLine.Result result = suite(FOUR);

    assertEquals(0, result.code(), result::toString);
    SuiteReport report = report();
    assertTrue(report.complete());
    assertEquals(4, report.count(CaseStatus.PASSED));
    assertEquals(4, lines());
    for (CaseReport each : report.cases()) {
      Path run =
          folder
              .resolve("results")
              .resolve(each.lastAttempt().orElseThrow().folder().orElseThrow());
      assertTrue(Files.exists(run.resolve("verdict.json")), run::toString);
    }
    assertTrue(Files.exists(suiteFolder().resolve("junit.xml")));
    assertTrue(Files.exists(suiteFolder().resolve("summary.md")));
  }

  @Test
  void says_the_same_however_many_run_at_a_time() throws IOException {
    suite(FOUR, "--parallel", "1");
    List<String> one = report().cases().stream().map(SuiteCommandTest::outcome).toList();
    suite(FOUR, "--parallel", "4");

    assertEquals(one, report().cases().stream().map(SuiteCommandTest::outcome).toList());
  }

  @Test
  void needs_at_least_one_run_at_a_time() throws IOException {
    TestCommandLine.Result result = suite(FOUR, "--parallel", "0");

    assertEquals(254, result.code(), result::toString);
    assertTrue(result.err().contains("--parallel 0: must be at least 1"), result::toString);
  }

  @Test
  void has_seeds_of_its_own_each_night() throws IOException {
    TestCommandLine.Result result = suite(FOUR, "--list", "--night", "20270131");

    assertEquals(0, result.code(), result::toString);
    assertEquals(4, result.out().lines().count());
    assertTrue(
        result.out().lines().allMatch(line -> line.contains(" --seed 2027013100000")),
        result.out());
  }

  @Test
  void goes_on_after_a_crash_with_what_had_not_ended() throws IOException {
    suite(FOUR);
    Path file = suiteFolder().resolve("results.jsonl");
    List<String> lines = Files.readAllLines(file);
    Files.writeString(file, lines.get(0) + "\n" + lines.get(1) + "\n" + lines.get(2).substring(9));
    Path json = suiteFolder().resolve("suite.json");
    Files.writeString(
        json, Files.readString(json).replace("\"complete\" : true", "\"complete\" : false"));
    long runs = runs();

    TestCommandLine.Result result = suite(FOUR, "--resume");

    assertEquals(0, result.code(), result::toString);
    assertTrue(result.out().contains("where 2 runs have ended"), result.out());
    assertEquals(2, runs() - runs);
    assertEquals(4, report().count(CaseStatus.PASSED));
    assertEquals(4, lines());
  }

  @Test
  void does_not_go_on_with_what_is_still_at_work() throws Exception {
    suite(FOUR);
    Path json = suiteFolder().resolve("suite.json");
    Files.writeString(
        json, Files.readString(json).replace("\"complete\" : true", "\"complete\" : false"));
    long runs = runs();

    int code =
        new SuiteFolder(new RunFolder(suiteFolder()))
            .withLock(() -> {
              TestCommandLine.Result result = suite(folder.resolve("s.yaml"), "--resume");
              assertTrue(result.err().contains("is in use by another minos suite"), result.err());
              return result.code();
            });

    assertEquals(255, code);
    assertEquals(0, runs() - runs);
  }

  @Test
  void begins_anew_where_nothing_was_cut_off() throws IOException {
    TestCommandLine.Result result = suite(FOUR, "--resume");

    assertTrue(
        result.out().contains("no interrupted suite has these cases and sources; starting over"),
        result.out());
    assertEquals(4, report().count(CaseStatus.PASSED));
  }

  @Test
  void leaves_out_what_may_be_left_out_where_there_is_no_engine() throws IOException {
    TestCommandLine.Result result =
        suite("suite: a\nmatrix:\n  - {time: 5s, in: [sim, docker], if-available: true}\n");

    assertEquals(0, result.code(), result::toString);
    assertEquals(1, report().count(CaseStatus.UNAVAILABLE));
    assertTrue(result.out().contains("skipped 1: no Docker engine responds"), result.out());
  }

  @Test
  void fails_where_there_is_no_engine_for_what_may_not_be_left_out() throws IOException {
    TestCommandLine.Result result = suite("suite: a\nmatrix: {time: 5s, in: docker}\n");

    assertEquals(255, result.code(), result::toString);
    assertEquals(1, report().count(CaseStatus.ERROR));
  }

  @Test
  void is_red_if_a_planted_flaw_is_not_caught() throws IOException {
    TestCommandLine.Result result =
        suite("suite: a\nscenarios: [{name: c, time: 5s, flaw: RD01, expect: invalid}]\n");

    assertEquals(2, result.code(), result::toString);
    assertEquals(1, report().count(CaseStatus.MISSED));
  }

  @Test
  void runs_a_case_again_with_another_seed_if_its_bug_shows_only_in_some_runs() throws IOException {
    TestCommandLine.Result result =
        suite(
            """
            suite: a
            scenarios: [{name: c, time: 5s, flaw: RD01, expect: invalid, attempts: 3}]
            """);

    assertEquals(2, result.code(), result::toString);
    assertEquals(
        List.of("1", "1001", "2001"),
        report().cases().getFirst().attempts().stream()
            .map(attempt -> attempt.command().orElseThrow().replaceFirst(".*--seed (\\d+).*", "$1"))
            .toList());
    assertEquals(
        List.of("1", "1001"),
        result
            .out()
            .lines()
            .filter(line -> line.startsWith("again"))
            .map(line -> line.replaceFirst(".*seed (\\d+):.*", "$1"))
            .toList());
  }

  @Test
  void tries_no_simulation_twice_and_names_what_broke_it() throws IOException {
    TestCommandLine.Result result = suite("suite: a\nretries: 3\nmatrix: {time: 5s, flaw: BOOM}\n");

    assertEquals(255, result.code(), result::toString);
    assertEquals(1, report().cases().getFirst().attempts().size());
    assertTrue(result.out().contains("port 7000 is in use"), result.out());
  }

  @Test
  void begins_nothing_after_a_failure_if_so_asked() throws IOException {
    suite(
        """
        suite: a
        scenarios: [{name: c, time: 5s, flaw: RD01, expect: invalid}]
        matrix: {time: 5s, seed: 1..9}
        """,
        "--fail-fast",
        "--parallel",
        "1");

    assertEquals(1, report().count(CaseStatus.MISSED));
    assertEquals(9, report().count(CaseStatus.NOT_RUN));
  }

  @Test
  void fails_when_a_quarantine_has_expired() throws IOException {
    TestCommandLine.Result result =
        suite(
            FOUR
                + "quarantine: [{cases: '*keys=3*', owner: anna, reason: '#7', expires:"
                + " 2020-01-31}]\n");

    assertEquals(2, result.code(), result::toString);
    assertEquals(
        "The quarantine of '*keys=3*' expired on 2020-01-31: anna must fix the failure (#7), or"
            + " extend the quarantine in "
            + folder.resolve("s.yaml")
            + ":6.",
        report().problems().getFirst());
  }

  @Test
  void runs_its_share_of_the_cases() throws IOException {
    suite(FOUR, "--shard", "1/3");
    SuiteReport first = report();

    assertEquals(2, first.cases().size());
    assertEquals("1/3", first.request().shard().orElseThrow().label());
  }

  @Test
  void is_compared_with_an_earlier_one_if_so_asked() throws IOException {
    suite(FOUR);
    TestCommandLine.Result result = suite(FOUR, "--baseline", suiteFolder().toString());

    assertEquals(2, result.code(), result::toString);
    assertTrue(report().problems().getFirst().startsWith("Nothing could be compared"));
    assertEquals(254, suite(FOUR, "--baseline", folder.toString()).code());
  }

  @Test
  void lists_what_it_would_run_and_runs_nothing() throws IOException {
    TestCommandLine.Result result = suite(FOUR, "--list");

    assertEquals(0, result.code());
    assertEquals(4, result.out().lines().count());
    assertTrue(
        result.out().lines().allMatch(line -> line.startsWith("./minos run --system raft-kv")),
        result.out());
    assertFalse(Files.exists(folder.resolve("results")));
  }

  @Test
  void prints_a_Job_for_Kubernetes_whose_pods_are_told_the_same() throws IOException {
    Path file = Files.writeString(folder.resolve("s.yaml"), FOUR);

    TestCommandLine.Result result =
        TestCommandLine.withoutDocker()
            .run("suite", file.toString(), "--emit", "k8s-job", "--pods", "3", "--budget", "9m");

    assertEquals(0, result.code(), result::toString);
    assertTrue(result.out().contains("completions: 3\n"), result.out());
    assertTrue(result.out().contains("\"--resume\", \"--budget\", \"9m\""), result.out());
    assertFalse(Files.exists(folder.resolve("results")));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "--emit swarm, unknown format; use k8s-job",
    "--emit k8s-job --pods 5, 'must be from 1 to 4, the number of cases'",
    "--emit k8s-job --shard 1/2, each pod has its own",
    "--night -1, --night -1: must be from 0 to 999999999"
  })
  void refuses_pods_and_nights_that_cannot_be(String options, String line) throws IOException {
    Path file = Files.writeString(folder.resolve("s.yaml"), FOUR);

    TestCommandLine.Result result =
        TestCommandLine.withoutDocker()
            .run(
                Stream.concat(
                        Stream.of("suite", file.toString()), Stream.of(options.split(" ", -1)))
                    .toArray(String[]::new));

    assertEquals(254, result.code(), result::toString);
    assertTrue(result.err().contains(line), result.err());
  }

  @Test
  void leaves_what_CI_wants_where_CI_wants_it() throws IOException {
    Path xml = folder.resolve("ci/junit.xml");
    Path json = folder.resolve("ci/suite.json");

    suite(FOUR, "--junit-xml", xml.toString(), "--json", json.toString());

    assertTrue(Files.readString(xml).contains("four.raft-kv.register"));
    assertEquals(report(), SuiteJson.read("suite.json", Files.readString(json)));
  }

  @Test
  void a_single_run_tells_CI_the_same_way() throws IOException {
    Path xml = folder.resolve("junit.xml");

    TestCommandLine.Result result =
        TestCommandLine.withoutDocker()
            .run(
                "run",
                "--in",
                "sim",
                "--time",
                "5s",
                "--faults",
                "none",
                "--seed",
                "3",
                "--runs",
                "2",
                "--results",
                folder.resolve("results").toString(),
                "--junit-xml",
                xml.toString());

    assertEquals(0, result.code(), result::toString);
    assertAll(
        () -> assertTrue(Files.readString(xml).contains(", seed 3\"")),
        () -> assertTrue(Files.readString(xml).contains(", seed 4\"")),
        () -> assertTrue(Files.readString(xml).contains("tests=\"2\" failures=\"0\"")));
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          matrix: {seeds: 1..2} | s.yaml:2: unknown key 'seeds'; did you mean 'seed'?
          matrix: {workload: registre} | s.yaml:2: unknown workload 'registre'; did you mean 'register'?
          matrix: {nodes: 0} | s.yaml:2: --nodes 0: must be at least 1
          matrix: {time: soon} | s.yaml:2: Invalid value for option '--time'
          matrix: {faults: partitoin} | did you mean partition?
          matrix: {in: process} | s.yaml:2: raft-kv does not run in process; change 'in'
          matrix: [{}, {}] | the same case is also at
          matrix: {}/quarantine: {cases: b, owner: c, reason: d, expires: 2027-01-31} | s.yaml:3: no case matches 'b'
          matrix: {}/must-run: half | s.yaml:3: 'must-run' is 'half'; expected a share from 0% to 100%, such as 80%
          matrix: {}/must-run: {cases: b} | no case matches 'b' in 'must-run'
          also: none.yaml | s.yaml:2: 'also' names none.yaml: cannot read
          """)
  void refuses_a_mistake_with_file_and_line_before_anything_runs(String mistake, String line)
      throws IOException {
    TestCommandLine.Result result = suite("suite: a\n" + mistake.replace('/', '\n') + "\n");

    assertEquals(254, result.code(), result::toString);
    assertTrue(result.err().contains(line), result.err());
    assertEquals(1, result.err().lines().count(), result.err());
    assertFalse(Files.exists(folder.resolve("results")));
  }

  private static String outcome(CaseReport each) {
    return each.testCase().name()
        + " "
        + each.status()
        + " "
        + each.lastAttempt().orElseThrow().metrics();
  }
}
