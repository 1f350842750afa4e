package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsEngine
@DisplayName("A store that is described by a file and a Dockerfile")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class AnyStoreRunTest {
  private static final Path STORE =
      Path.of("src", "test", "programs", "bare", "store.yaml").toAbsolutePath();

  @Test
  @Tag("alone")
  void keeps_its_values_when_it_is_killed_or_its_own_tools_are_used(@TempDir Path results)
      throws Exception {
    try (MinosProcess run = start(results, "kill,cpu-throttle,backup")) {
      assertEquals(0, run.exit(), run.said());
      assertTrue(run.said().contains("LINEARIZABLE · read-write · forgetful store x1"), run.said());
      assertEquals(List.of(), InEngine.of(run.run()));
    }
  }

  @Test
  void loses_them_with_the_power_since_it_never_forces_its_log(@TempDir Path results)
      throws Exception {
    try (MinosProcess run = start(results, "power-loss")) {
      assertEquals(1, run.exit(), run.said());
      assertTrue(run.said().contains("NOT LINEARIZABLE"), run.said());
      assertEquals(List.of(), InEngine.of(run.run()));
    }
  }

  @Test
  @Tag("nightly")
  void loses_them_in_its_second_volume_too(@TempDir Path results, @TempDir Path project)
      throws Exception {
    try (MinosProcess run =
        start(results, withVolumes(project, "/a/logs /var/lib/store"), "power-loss")) {
      assertEquals(1, run.exit(), run.said());
      String evidence = run.json("faults.json").at("/faults/0/evidence").toString();
      assertTrue(
          evidence.matches(
              ".*had written [1-9][0-9,]* bytes to /a/logs and /var/lib/store, and lost at least"
                  + " [1-9].*"),
          evidence);
      assertEquals(List.of(), InEngine.of(run.run()));
    }
  }

  @Test
  @Tag("nightly")
  void does_not_pass_if_the_power_loss_misses_its_data(@TempDir Path results, @TempDir Path project)
      throws Exception {
    try (MinosProcess run = start(results, withVolumes(project, "/a/logs"), "power-loss")) {
      assertEquals(2, run.exit(), run.said());
      assertTrue(
          run.json("verdict.json")
              .at("/reasons/0")
              .asString()
              .contains("n1 had written nothing to /a/logs"),
          run.said());
    }
  }

  /** The description of the same store in an image with other volumes. */
  private static Path withVolumes(Path project, String volumes) throws IOException {
    Files.copy(STORE.resolveSibling("store.pl"), project.resolve("store.pl"));
    String dockerfile = Files.readString(STORE.resolveSibling("Dockerfile"));
    Files.writeString(
        project.resolve("Dockerfile"),
        dockerfile.replace(
            "VOLUME /var/lib/store", "RUN mkdir -p /var/lib/store\nVOLUME " + volumes));
    return Files.copy(STORE, project.resolve("store.yaml"));
  }

  @Test
  @Tag("nightly")
  @Tag("alone")
  void keeps_its_values_when_it_is_upgraded(@TempDir Path results) throws Exception {
    Path versions = STORE.resolveSibling("versions.yaml");
    try (MinosProcess run = start(results, versions, "upgrade")) {
      assertEquals(0, run.exit(), run.said());
      String faults = Files.readString(results.resolve("latest").resolve("faults.json"));
      assertTrue(faults.contains("\"n1\" : \"old to new\""), faults);
      assertEquals(List.of(), InEngine.of(run.run()));
    }
  }

  @Test
  @Tag("nightly")
  void loses_them_with_the_power_at_a_call_on_its_log(@TempDir Path results) throws Exception {
    try (MinosProcess run = start(results, "power-loss-at-call")) {
      assertEquals(1, run.exit(), run.said());
      String evidence = run.json("faults.json").at("/faults/0/evidence").toString();
      assertTrue(evidence.matches(".*n1: GONE at \\w+.*; power loss.*"), evidence);
      assertEquals(List.of(), InEngine.of(run.run()));
    }
  }

  @Test
  void is_tried_in_a_container(@TempDir Path results) throws Exception {
    try (MinosProcess trial = MinosProcess.start(results, "try", STORE.toString())) {
      assertEquals(0, trial.exit(), trial.said());
      assertTrue(trial.said().contains("n1  started by its image"), trial.said());
    }
  }

  private static MinosProcess start(Path results, String faults) throws Exception {
    return start(results, STORE, faults);
  }

  private static MinosProcess start(Path results, Path store, String faults) throws Exception {
    return MinosProcess.start(
        results,
        "run",
        "--in",
        "docker",
        "--system",
        "exec",
        "--program",
        store.toString(),
        "--faults",
        faults,
        "--fault-interval",
        "2s",
        "--time",
        "7s",
        "--results",
        results.toString());
  }
}
