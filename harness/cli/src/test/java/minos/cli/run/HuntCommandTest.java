package minos.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.cli.ExitCode;
import minos.cli.TestCommandLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("minos hunt")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HuntCommandTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void names_what_it_did_not_catch_and_does_not_pass() {
    TestCommandLine.Result result = hunt();

    assertEquals(2, result.code(), result.err());
    assertTrue(result.out().contains("0 of 1 flaws caught; "), result.out());
    assertTrue(result.out().contains("not caught: RD01 reads are stale\n"), result.out());
    assertTrue(
        result.out().contains("flaws visible in clients: 0 of 1 caught, 0 by the history alone\n"),
        result.out());
    assertFalse(result.out().contains("without a flaw"), result.out());
  }

  @Test
  void spends_time_on_nodes_without_a_flaw_only_if_asked_to() {
    TestCommandLine.Result result = hunt("--flaw", "none");

    assertTrue(result.out().contains("without a flaw: 0 false alarms in "), result.out());
  }

  @Test
  void ends_a_run_that_would_overrun_the_budget_and_does_not_count_it() {
    TestCommandLine.Result result = hunt("--time", "1000h");

    assertTrue(result.out().contains("0 of 1 flaws caught; 0 runs in "), result.out());
  }

  @Test
  void hunts_each_flaw_for_a_fixed_number_of_runs_on_any_machine() {
    TestCommandLine.Result result = hunt("--runs", "3", "--budget", "10m");

    assertTrue(result.out().contains("0 of 1 flaws caught; 3 runs in "), result.out());
  }

  @Test
  void counts_the_same_runs_on_any_number_of_threads() {
    List<String> counts =
        Stream.of("1", "3")
            .map(threads ->
                hunt("--flaw", "ODD", "--catches", "2", "--budget", "10m", "--threads", threads)
                    .out())
            .map(out -> out.replaceAll("(?s).*\nODD +(\\d+/\\d+).*", "$1"))
            .toList();

    assertEquals(List.of("2/2", "2/2"), counts);
  }

  @Test
  void hunts_only_what_clients_can_see_if_only_the_history_may_catch() {
    TestCommandLine.Result result =
        TestCommandLine.withDocker().run("hunt", "--judge", "history", "--runs", "1");

    assertTrue(
        result.out().startsWith("testing 1 flaw and the store without a flaw"), result.out());
  }

  @Test
  void begins_nothing_if_an_option_has_an_unknown_value() {
    TestCommandLine.Result result = TestCommandLine.withDocker().run("hunt", "--judge", "feedbak");

    assertEquals(ExitCode.BAD_ARGUMENTS, result.code());
    assertTrue(result.err().contains("unknown --judge 'feedbak'"), result.err());
    assertEquals("", result.out());
  }

  @ParameterizedTest
  @CsvSource({"swarm, true", "kill-one, false"})
  void warns_if_each_run_draws_its_own_nodes_and_rate(String faults, boolean warns) {
    TestCommandLine.Result result = hunt("--faults", faults);

    assertEquals(warns, result.err().contains("each run draws its own"), result.err());
  }

  @Test
  void catches_a_flaw_whose_replies_do_not_fit_their_requests() {
    TestCommandLine.Result result = hunt("--flaw", "ODD", "--budget", "60s", "--catches", "1");

    assertEquals(0, result.code(), result.err());
    assertTrue(
        result
            .out()
            .contains("ODD was first caught by history: A client received the answer to a write"),
        result.out());
  }

  @Test
  void injects_the_faults_of_a_schedule_as_run_does() {
    TestCommandLine.Result result =
        TestCommandLine.withDocker()
            .run(
                "hunt",
                "--flaw",
                "ODD",
                "--catches",
                "1",
                "--fault-schedule",
                "pause-then-kill",
                "--fault-interval",
                "1500ms");

    String options = " --fault-schedule pause-then-kill --fault-interval 1500ms --seed 1";
    assertTrue(result.out().contains("--workload register" + options), result.out());
    assertTrue(result.out().contains("./minos run --in sim" + options), result.out());
  }

  @Test
  @Tag("long")
  void says_where_a_flaw_is_caught_less_surely_than_before() throws IOException {
    Path matrix = folder.resolve("matrix.json");
    hunt("--json", matrix.toString());
    Files.writeString(
        matrix,
        Files.readString(matrix)
            .replaceFirst(
                "\"flaw\" : \"RD01\",\\s+\"caught\" : 0,\\s+\"trials\" : \\d+",
                "\"flaw\" : \"RD01\", \"caught\" : 900, \"trials\" : 1000"));

    TestCommandLine.Result result = hunt("--compare", matrix.toString(), "--budget", "3s");

    assertTrue(
        result.out().contains("caught LESS often than before: 90 % (88-92 %)\n"), result.out());
    assertEquals(1, result.out().lines().filter(line -> line.contains("than before")).count());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "--flaw RD02 | unknown flaw of raft-kv 'RD02'; did you mean 'RD01'? (known: BOOM, ODD,"
            + " PULL, RD01)",
        "--workload list | unknown workload 'list' (known: register)",
        "--faults kil | --faults kil: unknown fault 'kil', did you mean kill?",
        "--faults kill-n0 | a fault names n0, but the nodes are n1, n2, n3",
        "--fault-schedule rotatoin | Invalid value for option '--fault-schedule': unknown schedule"
            + " 'rotatoin'; did you mean 'rotation'?"
            + " (known: turns, rotation, in-order, bursts, staggered, known-sequences,"
            + " pause-then-kill, partition-then-kill, partition-then-members, rolling-restart,"
            + " staggered-kills, crash-loop, dense, power-loss-first)",
        "--fault-schedule pause-then-kill | --fault-schedule pause-then-kill picks its own faults"
            + " (pause-leader, kill-minority); drop --faults",
        "--faults swarm --fault-interval 2s | --faults swarm draws its own schedule; drop"
            + " --fault-schedule and --fault-interval",
        "--catches 0 | --catches 0: must be at least 1",
        "--runs 0 | --runs 0: must be at least 1",
        "--time 0s | --time 0s: must be longer than 0, such as 30s",
        "--rate 0 | --rate 0: must be a positive number of operations per second",
        "--budget 0s | --budget 0s: must be longer than 0, such as 10m",
        "--set sruge=10 | --set sruge: workload ",
        "--set availability=total | --set availability: a hunt would mistake operations that fail",
        "--compare /nowhere | cannot read /nowhere: no such file"
      })
  void refuses_what_cannot_be_in_one_line(String options, String why) {
    TestCommandLine.Result result = hunt(options.split(" "));

    assertTrue(result.code() >= 254, result.out());
    assertTrue(result.err().startsWith("minos: " + why), result.err());
    assertEquals(1, result.err().lines().count(), result.err());
  }

  private static TestCommandLine.Result hunt(String... options) {
    List<String> words = new ArrayList<>(List.of("hunt", "--nodes", "3"));
    Map.of(
            "--flaw", "RD01",
            "--faults", "kill-one",
            "--budget", "20ms",
            "--time", "10s",
            "--rate", "20")
        .forEach((option, value) -> {
          if (!List.of(options).contains(option)) {
            words.addAll(List.of(option, value));
          }
        });
    words.addAll(List.of(options));
    return TestCommandLine.withDocker().run(words.toArray(String[]::new));
  }
}
