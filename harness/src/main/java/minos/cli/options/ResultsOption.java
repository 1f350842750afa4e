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
  private @Nullable Path given;

  /** The folder to read runs from. */
  public Path folder() {
    return chosen().orElseGet(() -> usual().toRead());
  }

  /**
   * Prepares the folder for new runs: falls back to a temporary folder, with a message, if the user
   * chose none and the usual one is not writable.
   */
  public void prepare(Console console) throws FileAccessException {
    if (chosen().isPresent()) {
      return;
    }
    DefaultResultsFolder folders = usual();
    try {
      given = folders.toWrite();
    } catch (UncheckedIOException e) {
      throw new FileAccessException(
          "cannot write to %s or to a temporary folder (%s); choose a folder with --results"
              .formatted(folders.usual().toAbsolutePath(), e.getCause()));
    }
    if (!folders.usual().equals(given)) {
      console.complain(
          "cannot write to %s; results go to %s (choose another folder with --results or MINOS_RESULTS)"
              .formatted(folders.usual().toAbsolutePath(), given));
    }
  }

  private Optional<Path> chosen() {
    return Optional.ofNullable(given)
        .or(() ->
            Optional.ofNullable(System.getenv("MINOS_RESULTS"))
                .filter(folder -> !folder.isEmpty())
                .map(Path::of));
  }

  private static DefaultResultsFolder usual() {
    return DefaultResultsFolder.of(
        System.getProperty("minos.results", "results"),
        Path.of(System.getProperty("java.io.tmpdir")),
        System.getProperty("user.name"));
  }
}
