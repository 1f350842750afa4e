package minos.process;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import minos.local.LocalProgram;

/**
 * Kills a cluster's leftover processes (such as daemons) and removes its folder when the run ends
 * or Minos dies. The watchdog is a shell that waits for EOF on a pipe from Minos. Finding the
 * processes requires Linux.
 */
final class CleanupWatchdog implements AutoCloseable {
  private static final String MARKER_VARIABLE = "MINOS_PROGRAMS";
  private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Waits for EOF, then kills the programs whose marker variable names the folder ({@code $1}), and
   * removes that folder. Ignores terminal signals such as Ctrl-C.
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
          .formatted(MARKER_VARIABLE);

  private final Optional<Process> shell;

  /**
   * Starts the watchdog.
   *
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

  /** The environment variables by which the watchdog recognizes the programs of the cluster. */
  static Map<String, String> markerVariables(Path folder) {
    return Map.of(MARKER_VARIABLE, folder.toString());
  }

  /** Closes the shell's input, as if Minos had died, and waits for the cleanup. */
  @Override
  public void close() {
    shell.ifPresent(it -> {
      try {
        it.getOutputStream().close();
      } catch (IOException e) {
        // The shell has ended already.
      }
      it.onExit().completeOnTimeout(it, CLEANUP_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    });
  }
}
