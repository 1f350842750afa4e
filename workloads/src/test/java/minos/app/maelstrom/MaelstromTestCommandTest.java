package minos.app.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import minos.cli.EmbeddedCommandLine;
import minos.cli.ExitCode;
import minos.systems.InstalledInterpreter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("minos maelstrom test")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class MaelstromTestCommandTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void runs_a_program_with_the_options_of_Maelstrom() throws Exception {
    String unused = InstalledInterpreter.needed("python3");
    Path program = folder.resolve("my echo.py");
    Files.copy(Path.of("src/test/programs/maelstrom/echo.py"), program);
    assertTrue(program.toFile().setExecutable(true));

    EmbeddedCommandLine.Result result =
        minos(
            "-w echo --node-count 1 --time-limit 1 --rate 40 --concurrency 2n --latency 5"
                + " --latency-dist uniform --availability total --log-stderr --seed 7",
            "--results",
            folder.resolve("results").toString(),
            "--bin",
            program.toString(),
            "--",
            "it's");

    assertEquals(ExitCode.VALID, result.exitCode(), result::text);
    assertTrue(
        result
            .text()
            .contains(
                "minos run --system maelstrom --workload echo --program '"
                    + "'\"'\"'"
                    + program
                    + "'\"'\"' "),
        result::text);
    assertTrue(
        result
            .text()
            .contains(
                " --nodes 1 --time 1s --rate 40 --concurrency 2 --latency uniform:5ms --faults none"
                    + " --set availability=total --seed 7 "),
        result::text);
    assertTrue(result.text().contains("note: --log-stderr is not needed: see"), result::text);
    assertTrue(result.text().contains("0.00 messages between nodes per operation"), result::text);
  }

  @Test
  void passes_a_latency_of_0_on_and_accepts_two_nodes_without_advice() throws Exception {
    String unused = InstalledInterpreter.needed("python3");
    Path program = folder.resolve("echo.py");
    Files.copy(Path.of("src/test/programs/maelstrom/echo.py"), program);
    assertTrue(program.toFile().setExecutable(true));

    EmbeddedCommandLine.Result result =
        minos(
            "-w echo --node-count 2 --time-limit 1 --rate 40 --latency 0",
            "--results",
            folder.resolve("results").toString(),
            "--bin",
            program.toString());

    assertTrue(result.text().contains(" --latency 0s --faults none "), result::text);
    assertFalse(result.text().contains("odd number"), result::text);
    assertEquals(ExitCode.VALID, result.exitCode(), result::text);
  }

  @Test
  void tolerates_0_for_keys_that_do_not_exist_and_says_so() {
    String unused = InstalledInterpreter.needed("python3");

    EmbeddedCommandLine.Result result =
        minos(
            "-w txn-rw-register --node-count 1 --time-limit 1 --rate 40 --seed 1 --results "
                + folder
                + " --bin src/test/programs/maelstrom/alone.py -- txn-rw-register 0");

    assertEquals(ExitCode.VALID, result.exitCode(), result::text);
    assertTrue(
        result.text().contains("the program returned 0 for keys that do not exist"), result::text);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "-w echo                             | Missing required option: '--bin=FILE'",
        "--bin missing                       | --bin missing: there is no such file",
        "--bin pom.xml                       | --bin pom.xml: the file is not executable; run:"
            + " chmod",
        "--bin /bin/cat --rate 0             | --rate 0.0: must be greater than 0",
        "--bin /bin/cat --time-limit 0       | --time-limit: must be at least 1 ms",
        "--bin /bin/cat --concurrency n      | --concurrency n: must be a number of clients such"
            + " as",
        "--bin /bin/cat \u2013-nemesis partition | begins with a dash instead of hyphens, as copied"
            + " from a web page; type --nemesis",
        "--bin /bin/cat -w ecko              | unknown workload 'ecko'; did you mean 'echo'?",
        "--bin /bin/cat --consistency-models a,b | --consistency-models a,b: choose one, since the",
        "--bin /bin/cat --availability 99    | availability=99: must be total, or a number from 0",
        "--bin /bin/cat -w broadcast --topology ring | unknown topology 'ring' (known: grid, line",
      })
  void names_a_mistake_in_one_line(String words, String message) {
    EmbeddedCommandLine.Result result = minos(words);

    assertEquals(ExitCode.BAD_ARGUMENTS, result.exitCode(), result::text);
    assertTrue(result.text().contains(message), result::text);
  }

  @Test
  void says_where_the_other_commands_of_Maelstrom_are() {
    EmbeddedCommandLine.Result result =
        EmbeddedCommandLine.execute(List.of("maelstrom", "serve", "--port", "8080"));

    assertEquals(ExitCode.BAD_ARGUMENTS, result.exitCode(), result::text);
    assertTrue(result.text().contains("instead of serve: minos serve"), result::text);
  }

  private static EmbeddedCommandLine.Result minos(String words, String... more) {
    List<String> all = new ArrayList<>(List.of("maelstrom", "test"));
    all.addAll(List.of(words.strip().split(" +")));
    all.addAll(List.of(more));
    return EmbeddedCommandLine.execute(all);
  }
}
