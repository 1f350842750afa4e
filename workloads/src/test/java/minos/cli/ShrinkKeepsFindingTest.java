package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

@DisplayName("Shrinking a simulated run")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class ShrinkKeepsFindingTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void keeps_the_later_read_that_tells_a_stale_read_from_a_lost_write() throws IOException {
    String output = shrink("--flaw RP01 --seed 4 --time 5s --faults partition,kill,pause");

    assertEquals(List.of("stale read"), findingsOfLatestRun(), output);
    assertFalse(output.contains("Another finding"), output);
  }

  @Test
  void reports_a_crash_that_it_meets_beside_the_lost_write_that_it_keeps() throws IOException {
    String output = shrink("--flaw ST02 --seed 2 --time 3s --rate 20 --faults power-loss-all");

    assertEquals(List.of("lost write"), findingsOfLatestRun(), output);
    assertTrue(output.contains("Another finding, the crash"), output);
  }

  @Test
  void ends_in_a_scenario_that_fails_again_and_confirms_the_fix() throws IOException {
    String output = shrink("--flaw ST02 --seed 2 --time 3s --rate 20 --faults power-loss-all");
    Path scenario = folder.resolve("latest/scenario.json").toRealPath();

    assertTrue(output.contains("The scenario, which failed in"), output);
    EmbeddedCommandLine.Result replay = minos("replay " + scenario);
    assertEquals(ExitCode.INVALID, replay.exitCode(), replay.text());
    Files.writeString(scenario, Files.readString(scenario).replace("\"ST02\"", ""));
    EmbeddedCommandLine.Result fixed = minos("replay " + scenario);
    assertEquals(ExitCode.VALID, fixed.exitCode(), fixed.text());
  }

  private String shrink(String options) {
    assertEquals(ExitCode.INVALID, minos("run --in sim " + options).exitCode());
    return minos("shrink latest").text();
  }

  private List<String> findingsOfLatestRun() throws IOException {
    return new ObjectMapper()
        .readTree(folder.resolve("latest/verdict.json").toFile())
        .findPath("findings")
        .findValuesAsString("reason");
  }

  private EmbeddedCommandLine.Result minos(String words) {
    List<String> all = new ArrayList<>(List.of(words.split(" ")));
    all.addAll(List.of("--results", folder.toString()));
    return EmbeddedCommandLine.execute(all);
  }
}
