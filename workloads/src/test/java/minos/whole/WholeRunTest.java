package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@NeedsEngine
@Tag("alone")
@DisplayName("A whole run in containers")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class WholeRunTest {
  private static final List<String> FAMILIES = List.of("partition", "kill", "pause");

  @Test
  void proves_and_heals_its_faults_and_leaves_a_folder_and_nothing_else(@TempDir Path results)
      throws Exception {
    try (MinosProcess run =
            MinosProcess.start(
                results,
                "run",
                "--in",
                "docker",
                "--nodes",
                "3",
                "--faults",
                String.join(",", FAMILIES),
                "--time",
                "14s",
                "--seed",
                "11");
        MinosProcess check = judgedAgain(run)) {
      int exit = run.exit();

      assertEquals(0, exit, run.said());
      assertEquals("", run.complaints());
      assertEquals(List.of(), InEngine.of(run.run()));
      assertFaultsHold(run);
      assertEquals(
          List.of(
              "faults.json",
              "figures.json",
              "history.jsonl",
              "in-force.jsonl",
              "minos.log",
              "nodes/n1/container.log",
              "nodes/n1/container.log.times",
              "nodes/n1/events.jsonl",
              "nodes/n2/container.log",
              "nodes/n2/container.log.times",
              "nodes/n2/events.jsonl",
              "nodes/n3/container.log",
              "nodes/n3/container.log.times",
              "nodes/n3/events.jsonl",
              "report.html",
              "run.json",
              "verdict.json"),
          run.files());
      assertEquals("valid", run.json("verdict.json").path("verdict").asString());
      assertEquals(0, check.exit(), check.said());
      assertTrue(check.said().contains("LINEARIZABLE"), check.said());
    }
  }

  /** Waits for the run: a folder can be judged again only once it is whole. */
  private static MinosProcess judgedAgain(MinosProcess run) throws Exception {
    run.exit();
    return MinosProcess.start(run.results(), "check", run.folder().toString());
  }

  private static void assertFaultsHold(MinosProcess run) throws Exception {
    JsonNode faults = run.json("faults.json").path("faults");
    Set<String> seen = new HashSet<>();
    for (JsonNode fault : faults) {
      seen.add(fault.path("fault").asString().replaceFirst("-.*", ""));
      assertTrue(fault.path("proven").asBoolean(), fault.toString());
      assertTrue(fault.path("healed").asBoolean(), fault.toString());
      assertFalse(fault.path("evidence").isEmpty(), fault.toString());
      assertFalse(fault.path("healEvidence").isEmpty(), fault.toString());
      assertTrue(fault.path("operations").asLong() > 0, fault.toString());
    }
    assertEquals(Set.copyOf(FAMILIES), seen);
  }
}
