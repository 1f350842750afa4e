package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@NeedsEngine
@EnabledOnOs(OS.LINUX)
@Tag("alone")
@DisplayName("The archive, for a user who may talk to a Docker engine")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
@Tag("nightly")
class ArchiveInContainersTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void says_that_containers_can_be_used_and_runs_them() throws Exception {
    Installation installed = Installation.in(folder);

    Installation.Result doctor = installed.minos(installed.home(), "doctor");
    Installation.Result run =
        installed.minos(
            installed.home(),
            "run",
            "--in",
            "docker",
            "--nodes",
            "3",
            "--time",
            "5s",
            "--faults",
            "kill-leader");

    assertEquals(0, doctor.exit(), doctor.said());
    assertEquals(0, run.exit(), run.said());
    assertTrue(run.said().contains("raft-kv x3"), run.said());
  }
}
