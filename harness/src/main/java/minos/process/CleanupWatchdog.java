package minos.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import minos.local.LocalProgram;

/**
 * Kills the programs of a cluster and removes their folder if Minos dies first; runs as a shell
 * that waits until its input from Minos is closed. Needs Linux; elsewhere the next start of Minos
 * cleans up.
 */
final class CleanupWatchdog implements AutoCloseable {
  private static final String LABEL = "MINOS_PROGRAMS";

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

  /** Closes the input of the shell, as the death of Minos does; for tests. */
  void leaveAlone() throws IOException {
    if (shell.isPresent()) {
      shell.get().getOutputStream().close();
    }
  }

  /** Ends the watchdog, because the programs have ended. */
  @Override
  public void close() {
    shell.ifPresent(it -> {
      it.descendants().forEach(ProcessHandle::destroyForcibly);
      it.destroyForcibly().onExit().join();
    });
  }
}
