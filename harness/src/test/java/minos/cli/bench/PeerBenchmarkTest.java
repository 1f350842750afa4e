package minos.cli.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import minos.cli.TestCommandLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The comparison with another checker")
@DisplayNameGeneration(ReplaceUnderscores.class)
class PeerBenchmarkTest {
  @Test
  void gives_it_the_file_and_the_model_and_marks_other_verdicts() {
    TestCommandLine.Result result =
        bench("--peer", "test {model} = cas-register || exit 2; grep -q invoke {}");

    assertEquals(0, result.code(), result.err());
    List<String> rows = result.out().lines().skip(1).toList();
    assertTrue(rows.getFirst().matches("register.* VALID +[\\d.]+ +VALID +[\\d.]+"), result.out());
    assertTrue(rows.getLast().matches("text.* VALID +[\\d.]+ +UNKNOWN +[\\d.]+"), result.out());
    assertEquals(
        rows.stream().filter(row -> row.contains("INVALID")).toList(),
        rows.stream().filter(row -> row.endsWith("the verdicts differ")).toList());
    assertTrue(result.out().contains("INVALID"), result.out());
  }

  @ParameterizedTest
  @CsvSource({"true, needs {}", "./no-such-checker {}, cannot start"})
  void refuses_a_command_that_checks_nothing(String command, String why) {
    TestCommandLine.Result result = bench("--peer", command);

    assertEquals(254, result.code());
    assertTrue(result.err().contains(why), result.err());
  }

  @Test
  void measures_only_Minos_with_the_former_option() {
    TestCommandLine.Result result = bench("--porcupine", "clone");

    assertEquals(0, result.code(), result.err());
    assertTrue(result.err().contains("--peer"), result.err());
    assertTrue(
        result.out().lines().skip(1).allMatch(row -> row.matches(".*[a-z] +(IN)?VALID +[\\d.]+")),
        result.out());
  }

  private static TestCommandLine.Result bench(String option, String value) {
    return TestCommandLine.withoutDocker().run("bench", "check", "--ops", "200", option, value);
  }
}
