package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("minos bench")
@DisplayNameGeneration(ReplaceUnderscores.class)
class BenchCommandTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bench | run it in the folder of Minos
          bench sim --runs 0 | --runs 0: must be at least 1
          bench sim --in docker | --in docker: this benchmark runs in the simulation only
          bench sim --flaw XX99 | unknown flaw of raft-kv 'XX99'
          """)
  void refuses_bad_arguments_in_one_line(String command, String message) {
    EmbeddedCommandLine.Result result = EmbeddedCommandLine.execute(List.of(command.split(" ")));

    assertEquals(ExitCode.BAD_ARGUMENTS, result.exitCode(), result::text);
    assertTrue(result.text().contains(message), result::text);
    assertEquals(1, result.text().lines().count(), result::text);
  }
}
