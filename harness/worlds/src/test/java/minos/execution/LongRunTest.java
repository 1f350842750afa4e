package minos.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@DisplayName("A run longer than the heap")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LongRunTest {
  private static final String LONG = "100";
  private static final String SHORT = "1";
  private static final String CHECKED_ONCE =
      "This is the result of the live check; the recorded history could not be checked again.";

  @TempDir private Path results = Path.of(".");

  @Test
  void is_as_valid_as_it_was_while_it_went_on() throws Exception {
    String said = run(LONG, "0");

    assertTrue(said.contains("VALID, 0 ops held, [" + CHECKED_ONCE), said);
    assertTrue(said.contains("too long for a heap of "), said);
    try (var files = Files.walk(results)) {
      Path verdict = files.filter(file -> file.endsWith("verdict.json")).findFirst().orElseThrow();
      assertTrue(Files.readString(verdict).contains(CHECKED_ONCE));
    }
  }

  @Test
  void is_invalid_where_something_contradicted_while_it_went_on() throws Exception {
    String said = run(LONG, "3");

    assertTrue(said.contains("INVALID, 0 ops held, ["), said);
    assertTrue(said.contains("No order explains this result: process "), said);
    assertTrue(said.contains(CHECKED_ONCE), said);
  }

  @Test
  void is_judged_again_if_it_fits_after_all() throws Exception {
    String said = run(SHORT, "0");

    assertTrue(said.contains("VALID, "), said);
    assertTrue(said.contains("ops held, []"), said);
  }

  private String run(String... arguments) throws Exception {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx24m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            LongRun.class.getName(),
            results.toString(),
            arguments[0],
            arguments[1]);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), said);
    return said;
  }
}
