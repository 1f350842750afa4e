package minos.process;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import minos.local.LocalProgram;

/**
 * Kills what is left of the programs of a cluster, such as one that became a daemon, and removes
 * their folder: at the end of the run, or if Minos dies first. It runs as a shell that waits until
 * its input from Minos is closed, and finds programs only on Linux.
 */
final class CleanupWatchdog implements AutoCloseable {
  private static final String LABEL = "MINOS_PROGRAMS";
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /**
   * The shell script that kills the programs and removes their folder when its input ends; it
   * ignores the signals that Ctrl-C sends to the whole terminal.
   */
  private static final String SCRIPT =
      """
      trap '' HUP INT TERM
      cat >/dev/null
      for file in $(grep -lsz "^%s=$1$" /proc/[0-9]*/environ); do
        process=${file#/proc/}
        kill -9 "${process%%/environ}" 2>/dev/null
      done
      rm -rf "${1:?}"
      """
          .formatted(LABEL);

  private final Optional<Process> shell;

  /**
   * @param folder folder of the cluster, which identifies its programs
   */
  CleanupWatchdog(Path folder) {
    Optional<Process> started;
    try {
      started =
          Optional.of(
              LocalProgram.of("sh", "-c", SCRIPT, "minos-watch", folder.toString())
                  .detached()
                  .builder()
                  .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                  .redirectError(ProcessBuilder.Redirect.DISCARD)
                  .start());
    } catch (IOException e) {
      started = Optional.empty(); // No shell here.
    }
    this.shell = started;
  }

  /** Environment variables for the programs of the cluster. */
  static Map<String, String> labels(Path folder) {
    return Map.of(LABEL, folder.toString());
  }

  /** Closes the input of the shell, as the death of Minos does, and waits for its work. */
  @Override
  public void close() {
    shell.ifPresent(it -> {
      try {
        it.getOutputStream().close();
      } catch (IOException e) {
        // The shell has ended already.
      }
      it.onExit().completeOnTimeout(it, LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    });
  }
}
