package minos.cli.check.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.cli.BadArguments;
import minos.cli.HistoryLoader;
import minos.history.format.HistoryFormat;
import minos.history.read.FilePerClientFolder;
import minos.history.read.LoadedHistory;
import minos.history.read.jepsen.JepsenRunFolder;
import minos.local.Folders;
import minos.results.FileAccessException;
import minos.results.RunFolder;

/** An input of {@code minos check}. */
public sealed interface CheckInput {
  /** The argument {@code -}, and the name that messages use for standard input. */
  String STDIN_NAME = "-";

  /** Matches the history files of the dbcop checker. */
  String DBCOP_FILE_REGEX = ".*\\.(bincode|hist)";

  /** The name in messages. */
  String name();

  /** A file with a history. */
  record HistoryFile(Path file) implements CheckInput {
    @Override
    public String name() {
      return file.toString();
    }
  }

  /** A history in several files, each with the operations of one client. */
  record ClientFiles(Path folder, List<Path> files) implements CheckInput {
    @Override
    public String name() {
      return folder.toString();
    }

    public LoadedHistory load(HistoryLoader loader) throws BadArguments, FileAccessException {
      try (InputStream in = FilePerClientFolder.open(files)) {
        return loader.load(in, name());
      } catch (IOException e) {
        throw FileAccessException.readError(folder, e);
      }
    }
  }

  /** A history on standard input. */
  record StandardInput() implements CheckInput {

    @Override
    public String name() {
      return STDIN_NAME;
    }
  }

  /** A run's folder, {@code latest} or {@code latest-failed}. */
  record RecordedRun(String name) implements CheckInput {}

  /**
   * Resolves an argument. A folder that is not a run expands to all runs and histories below it,
   * including Jepsen's.
   *
   * @param skipWarnings receives a warning about files that were skipped because their names do not
   *     look like histories
   */
  static List<CheckInput> resolve(String argument, List<String> skipWarnings)
      throws FileAccessException {
    Path path = Path.of(argument);
    if (argument.equals(STDIN_NAME)) {
      return List.of(new StandardInput());
    }
    if (!Files.exists(path) && RunFolder.isAlias(argument)) {
      return List.of(new RecordedRun(argument));
    }
    if (!Files.isDirectory(path)) {
      return List.of(new HistoryFile(path));
    }
    List<CheckInput> inputs = new ArrayList<>();
    collectInputs(path, inputs, skipWarnings);
    return inputs;
  }

  private static void collectInputs(Path folder, List<CheckInput> inputs, List<String> skipWarnings)
      throws FileAccessException {
    if (isRun(folder)) {
      inputs.add(new RecordedRun(folder.toString()));
      return;
    }
    Optional<Path> jepsenHistory = JepsenRunFolder.historyFile(folder);
    if (jepsenHistory.isPresent()) {
      inputs.add(new HistoryFile(jepsenHistory.get()));
      return;
    }
    List<Path> clientFiles =
        FileAccessException.readOrThrow(folder, FilePerClientFolder::clientFiles);
    if (!clientFiles.isEmpty()) {
      inputs.add(new ClientFiles(folder, clientFiles));
      return;
    }
    List<String> skippedNames = new ArrayList<>();
    for (Path path : FileAccessException.readOrThrow(folder, Folders::children)) {
      // Skips symlinks: the target of results/latest is found anyway.
      if (Files.isDirectory(path) && !Files.isSymbolicLink(path)) {
        collectInputs(path, inputs, skipWarnings);
      } else if (Files.isRegularFile(path)) {
        String name = path.getFileName().toString();
        boolean isHistory =
            HistoryFormat.ofFileName(name).isPresent() || name.matches(DBCOP_FILE_REGEX);
        boolean isJepsenResults = name.equals("results.edn");
        if (isHistory && !isJepsenResults) {
          inputs.add(new HistoryFile(path));
        } else {
          skippedNames.add(name);
        }
      }
    }
    if (!skippedNames.isEmpty()) {
      skipWarnings.add(
          folder
              + ": skipped files whose names do not look like histories: "
              + String.join(", ", skippedNames));
    }
  }

  private static boolean isRun(Path folder) {
    return Files.exists(folder.resolve("run.json"))
        || Files.exists(new RunFolder(folder).historyFile());
  }
}
