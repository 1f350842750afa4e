package minos.app.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import minos.app.shell.cluster.ShellCluster;
import minos.app.shell.verb.ShellSession;
import minos.app.shell.verb.VerbResult;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** The interactive prompt, with history, completion and Ctrl-C. */
record Prompt(Terminal terminal, ShellCluster cluster) implements AutoCloseable {
  static final String TEXT = "minos> ";
  private static final String HISTORY_FILE = ".minos_history";

  static Prompt open(ShellCluster cluster) throws IOException {
    // Uses programs such as stty instead of native code, which newer JDKs warn about.
    Terminal terminal =
        TerminalBuilder.builder().name("minos").system(true).provider("exec").dumb(true).build();
    return new Prompt(terminal, cluster);
  }

  void printLine(String line) {
    terminal.writer().println(line);
    terminal.flush();
  }

  /** Reads and runs lines until the user quits. */
  void run(ShellSession session) {
    LineReader reader = reader(session);
    ShellInterpreter interpreter = new ShellInterpreter(session, this::printLine);
    Thread promptThread = Thread.currentThread();
    while (true) {
      String line;
      try {
        line = reader.readLine(TEXT);
      } catch (UserInterruptException e) {
        continue; // Ctrl-C at the prompt only discards the line
      } catch (EndOfFileException e) {
        return;
      }
      Terminal.SignalHandler previousHandler =
          terminal.handle(Terminal.Signal.INT, signal -> promptThread.interrupt());
      try {
        if (interpreter.run(line) instanceof VerbResult.Quit) {
          return;
        }
      } finally {
        terminal.handle(Terminal.Signal.INT, previousHandler);
        boolean ignored = Thread.interrupted(); // clears a Ctrl-C that came as the command ended
      }
    }
  }

  private LineReader reader(ShellSession session) {
    LineReaderBuilder builder =
        LineReaderBuilder.builder()
            .terminal(terminal)
            .appName("minos")
            .completer(new ShellCompleter(session, cluster))
            .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true);
    historyFile().ifPresent(file -> builder.variable(LineReader.HISTORY_FILE, file));
    return builder.build();
  }

  /** The history file; empty if it cannot be written. */
  private static Optional<Path> historyFile() {
    String home = System.getProperty("user.home", "");
    Path file = Path.of(home).resolve(HISTORY_FILE);
    boolean writable =
        !home.isEmpty() && Files.isWritable(Files.exists(file) ? file : Path.of(home));
    return writable ? Optional.of(file) : Optional.empty();
  }

  @Override
  public void close() throws IOException {
    terminal.close();
  }
}
