package minos.cli.options;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import minos.cli.Console;
import minos.results.FileAccessException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --results}: the folder of recorded runs. */
public final class ResultsOption {
  @Option(
      names = "--results",
      paramLabel = "DIR",
      description =
          "Folder of recorded runs (default: $MINOS_RESULTS, else ./results; in a clone of"
              + " Minos, the results folder of the clone if there is no ./results).")
  private @Nullable Path optionValue;

  /** The folder to read runs from. */
  public Path folder() {
    return explicitFolder().orElseGet(() -> defaultFolder().forReading());
  }

  /**
   * Prepares the default folder for new runs, and makes {@link #folder} return it. Does nothing if
   * the user chose a folder. If the default folder is not writable, warns and uses a temporary
   * folder.
   */
  public void prepareFolder(Console console) throws FileAccessException {
    if (explicitFolder().isPresent()) {
      return;
    }
    DefaultResultsFolder folders = defaultFolder();
    try {
      optionValue = folders.prepareForWriting();
    } catch (UncheckedIOException e) {
      throw new FileAccessException(
          "cannot write to %s or to a temporary folder (%s); choose a folder with --results"
              .formatted(folders.preferred().toAbsolutePath(), e.getCause()));
    }
    if (!folders.preferred().equals(optionValue)) {
      console.complain(
          "cannot write to %s; results go to %s (choose another folder with --results or MINOS_RESULTS)"
              .formatted(folders.preferred().toAbsolutePath(), optionValue));
    }
  }

  private Optional<Path> explicitFolder() {
    return Optional.ofNullable(optionValue)
        .or(() ->
            Optional.ofNullable(System.getenv("MINOS_RESULTS"))
                .filter(folder -> !folder.isEmpty())
                .map(Path::of));
  }

  private static DefaultResultsFolder defaultFolder() {
    return DefaultResultsFolder.of(
        System.getProperty("minos.results", "results"),
        Path.of(System.getProperty("java.io.tmpdir")),
        System.getProperty("user.name"));
  }
}
