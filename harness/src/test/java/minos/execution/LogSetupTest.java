package minos.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator.ExecutionStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import minos.results.RunFolder;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Runs like a user's tests, with a {@code logback-test.xml} on the class path that sets the level
 * WARN.
 */
@DisplayName("Logging in tests that configure it")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LogSetupTest {
  @Test
  void is_as_they_say() {
    assertEquals(ExecutionStatus.INVOKE_NEXT_IF_ANY, new LogSetup().configure(new LoggerContext()));
    assertEquals(
        Level.WARN, ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).getLevel());
  }

  @Test
  void leaves_nothing_out_of_the_log_of_a_run(@TempDir Path results) throws Exception {
    RunFolder folder = RunFolder.create(results, "test", Instant.EPOCH);

    try (RunLog log = new RunLog(folder)) {
      log.note("the run began");
    }

    assertTrue(Files.readString(folder.log()).contains("INFO  minos the run began"));
  }
}
