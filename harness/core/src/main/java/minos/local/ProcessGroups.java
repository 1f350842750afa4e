package minos.local;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Starts each program in its own process group. Otherwise Ctrl-C would also kill the servers,
 * clients and models that a stopping run still needs. A watchdog kills the groups when Minos exits,
 * even if it crashes.
 */
public final class ProcessGroups {
  /**
   * These commands get no group of their own: they need the terminal to ask for credentials, and
   * the watchdog could not kill them.
   */
  private static final Pattern SUDO_PATTERN = Pattern.compile("\\b(sudo|su|doas|pkexec)\\s");

  /** Reads lines "began ID" and "ended ID"; at EOF, kills the groups that have not ended. */
  private static final String WATCHDOG_SCRIPT =
      """
      trap '' HUP INT TERM
      groups=' '
      while read -r event id; do
        case $event in
          began) groups="$groups$id " ;;
          ended) groups="${groups%% $id *} ${groups#* $id }" ;;
        esac
      done
      for id in $groups; do
        kill -s KILL -- "-$id" || kill -s KILL "$id"
      done
      """;

  private static @Nullable Process watchdog;

  private ProcessGroups() {}

  /** Starts the watchdog at the first call; returns whether it runs. */
  private static synchronized boolean ensureWatchdog() {
    try {
      if (watchdog == null) {
        watchdog =
            LocalProgram.of("sh", "-c", WATCHDOG_SCRIPT, "minos-groups")
                .detached()
                .builder()
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
      }
      return watchdog.isAlive();
    } catch (IOException e) {
      return false; // No shell here.
    }
  }

  /**
   * Ends the watchdog and all groups before Minos exits. Otherwise the thread waiting on the
   * watchdog delays JVM exit by 300 ms.
   */
  public static synchronized void killAll() {
    try {
      if (watchdog != null) {
        watchdog.getOutputStream().close(); // At EOF, it kills the groups and exits.
      }
    } catch (IOException e) {
      // The watchdog has already exited.
    }
  }

  public static Process start(LocalProgram program) throws IOException {
    return start(program, UnaryOperator.identity());
  }

  /**
   * Starts a program, in its own process group if possible.
   *
   * @param redirects sets up the redirection of the program's streams
   */
  public static Process start(LocalProgram program, UnaryOperator<ProcessBuilder> redirects)
      throws IOException {
    List<String> commandLine = new ArrayList<>(program.commandLine());
    // detached() below creates the group through setsid. Skip that if the program cannot start, so
    // that the caller gets an exception instead of an exit code.
    Optional<File> executable =
        ScriptInterpreter.findProgram(
                commandLine.getFirst(), program.folder().toAbsolutePath().toFile())
            .filter(file ->
                file.canExecute()
                    && ScriptInterpreter.describeMissingInterpreter(program).isEmpty());
    if (executable.isEmpty()
        || !ensureWatchdog()
        || SUDO_PATTERN.matcher(String.join(" ", commandLine)).find()) {
      return redirects.apply(program.builder()).start();
    }
    if (program.environment().containsKey("PATH")) {
      // Use the full path. Otherwise setsid would search the program's PATH instead of Minos's.
      commandLine.set(0, executable.get().toString());
    }
    LocalProgram detached =
        new LocalProgram(commandLine, program.folder(), program.environment()).detached();
    Process process = redirects.apply(detached.builder()).start();
    notifyWatchdog("began", process);
    var unused = process.onExit().thenRun(() -> notifyWatchdog("ended", process));
    return process;
  }

  private static synchronized void notifyWatchdog(String event, Process process) {
    try {
      OutputStream input = Objects.requireNonNull(watchdog).getOutputStream();
      input.write((event + " " + process.pid() + "\n").getBytes(StandardCharsets.US_ASCII));
      input.flush();
    } catch (IOException e) {
      // The watchdog was killed; later programs stay in Minos's group.
    }
  }
}
