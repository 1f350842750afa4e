package minos.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.Optional;
import minos.docker.ContainerCluster;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a copy of {@code minos.target.Etcd}, as the tutorial of commit c94b0640 told to make. */
@Tag("docker")
@Tag("alone")
@DisplayName("A system in containers, written for an earlier version")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class ReleasedSystemTest {
  @TempDir private Path classes = Path.of(".");
  @TempDir private Path folder = Path.of(".");

  @Test
  void is_started_and_tested() throws Exception {
    Optional<String> obstacle = ContainerCluster.unavailable("my-store");
    assumeTrue(obstacle.isEmpty(), () -> obstacle.orElse(""));

    ReleasedCode.Result run =
        ReleasedCode.compile(classes)
            .minos(
                folder,
                "run",
                "--in",
                "docker",
                "--system",
                "my-store",
                "--nodes",
                "3",
                "--time",
                "6s",
                "--faults",
                "kill-leader");

    assertEquals(0, run.exitCode(), run::output);
  }
}
