package minos.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The log of a run")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RunLogTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void has_the_lines_of_Minos_whatever_the_back_end_of_the_project_filters() throws IOException {
    Path file = folder.resolve("minos.log");
    try (RunLog log = RunLog.open(file)) {
      log.info("the run began");
      MinosLog.of(String.class).error("n{} failed", 1, new IOException("no disk"));
    }
    MinosLog.of(String.class).info("too late");

    String text = Files.readString(file);
    assertTrue(text.contains("INFO  minos the run began\n"), text);
    assertTrue(
        text.contains("ERROR java.lang.String n1 failed\njava.io.IOException: no disk"), text);
    assertFalse(text.contains("too late"), text);
  }

  @Test
  void has_the_lines_of_helper_threads_but_not_those_of_a_parallel_run() throws Exception {
    Path file = folder.resolve("minos.log");
    try (RunLog log = RunLog.open(file)) {
      log.info("own");
      Thread.ofPlatform().start(() -> MinosLog.of(String.class).warn("helper")).join();
      FutureTask<Boolean> parallel =
          new FutureTask<>(() -> {
            try (RunLog other = RunLog.open(folder.resolve("other.log"))) {
              other.info("parallel");
              Thread.ofPlatform().start(() -> MinosLog.of(String.class).warn("its helper")).join();
              return true;
            }
          });
      Thread.ofPlatform().start(parallel);
      assertTrue(parallel.get());
    }

    assertEquals(
        List.of("own", "helper"),
        Files.readAllLines(file).stream().map(line -> line.replaceFirst(".* ", "")).toList());
  }

  @Test
  void has_the_lines_of_libraries_in_the_minos_command() throws IOException {
    Path file = folder.resolve("minos.log");
    var loggers = new LibraryLogProvider().getLoggerFactory();
    try (RunLog log = RunLog.open(file)) {
      log.info("own");
      loggers.getLogger("driver").warn("lost {}", "n1");
      loggers.getLogger("driver").debug("detail");
      loggers.getLogger("org.testcontainers.Any").error("noise");
    }

    assertEquals(
        List.of("INFO  minos own", "WARN  driver lost n1"),
        Files.readAllLines(file).stream().map(line -> line.split(" ", 2)[1]).toList());
  }
}
