package minos.process;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("When a run ends, or Minos is killed")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CleanupWatchdogTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Test
  void its_programs_end_and_their_folder_goes_and_no_other_program_does() throws Exception {
    assumeTrue(Files.isReadable(Path.of("/proc/self/environ")), "only Linux shows whose they are");
    Path folder = Files.createTempDirectory("minos-programs");
    Process own = sleeping(CleanupWatchdog.markerVariables(folder));
    Process others = sleeping(CleanupWatchdog.markerVariables(Path.of(folder + "1")));
    try {
      new CleanupWatchdog(folder).close();

      assertTrue(own.waitFor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS));
      assertFalse(Files.exists(folder));
      assertTrue(others.isAlive());
    } finally {
      own.destroyForcibly();
      others.destroyForcibly();
    }
  }

  private static Process sleeping(Map<String, String> labels) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sleep", "100");
    builder.environment().putAll(labels);
    return builder.start();
  }
}
