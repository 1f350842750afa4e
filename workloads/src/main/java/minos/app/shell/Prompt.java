package minos.app.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import minos.app.shell.cluster.ShellCluster;
import minos.app.shell.verb.ShellSession;
import minos.app.shell.verb.ShellWords;
import minos.app.shell.verb.VerbResult;
import minos.app.shell.verb.Verbs;
import minos.raft.NodeId;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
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

  /**
   * Completes what the user types in the shell: commands, nodes, and names of objects that were
   * used before.
   */
  record ShellCompleter(ShellSession session, ShellCluster cluster) implements Completer {
    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
      completions(line.words().subList(0, line.wordIndex()))
          .forEach(word -> candidates.add(new Candidate(ShellWords.quotedIfNeeded(word))));
    }

    /** Returns the possible next words. */
    Collection<String> completions(List<String> priorWords) {
      if (priorWords.isEmpty()) {
        return Verbs.allByName().keySet();
      }
      return Verbs.named(priorWords.getFirst())
          .flatMap(verb -> verb.parameter(priorWords.size()))
          .map(this::candidates)
          .orElse(List.of());
    }

    /**
     * The possible values of a parameter as a command's usage names it, such as {@code NODE}. The
     * values of {@code a|b} are a and b.
     */
    private Collection<String> candidates(String parameter) {
      return switch (parameter) {
        case "NODE" ->
            new TreeSet<>(cluster.addresses().keySet().stream().map(NodeId::name).toList());
        case "COMMAND" -> Verbs.allByName().keySet();
        case "KEY", "COUNTER", "SET", "LIST", "LOCK", "LABEL", "QID" -> session.objectNames();
        default -> parameter.contains("|") ? List.of(parameter.split("\\|", -1)) : List.of();
      };
    }
  }
}
