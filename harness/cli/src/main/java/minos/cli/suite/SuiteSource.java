package minos.cli.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import minos.cli.BadArguments;
import minos.results.FileAccessException;
import minos.suite.file.SuiteParser;
import minos.text.BundledText;
import minos.text.TextFiles;

/**
 * The text of a suite: a user's file, or one that comes with Minos.
 *
 * @param file the name in error messages
 * @param includeReader reads files that the suite includes
 */
record SuiteSource(String file, String text, SuiteParser.FileReader includeReader) {
  private static final String EXTENSION = ".yaml";

  /**
   * Finds a suite on disk or among the bundled suites.
   *
   * @param fileOrName a file, or a name such as {@code smoke} for the bundled {@code smoke.yaml}
   */
  static SuiteSource find(String fileOrName) throws BadArguments, FileAccessException {
    Path file = Path.of(fileOrName);
    if (Files.isRegularFile(file)) {
      return onDisk(file);
    }
    Path folder = Path.of(System.getProperty("minos.suites", "workloads/suites"));
    boolean isPlainName = fileOrName.matches("[A-Za-z0-9_-]+");
    if (isPlainName) {
      Path bundledFile = folder.resolve(fileOrName + EXTENSION);
      if (Files.isRegularFile(bundledFile)) {
        return onDisk(bundledFile);
      }
      Optional<String> bundledText = bundledText(fileOrName + EXTENSION);
      if (bundledText.isPresent()) {
        return new SuiteSource(
            fileOrName + EXTENSION,
            bundledText.get(),
            other -> bundledText(other).orElseThrow(() -> new IOException("no such file")));
      }
    }
    throw new BadArguments(
        "no such suite: %s; name a file, or a suite %s"
            .formatted(
                fileOrName,
                Files.isDirectory(folder)
                    ? "in " + folder
                    : "that comes with Minos, such as smoke"));
  }

  private static SuiteSource onDisk(Path file) throws BadArguments, FileAccessException {
    return new SuiteSource(file.toString(), text(file), SuiteSource::readIncluded);
  }

  private static String text(Path file) throws BadArguments, FileAccessException {
    try {
      return FileAccessException.readOrThrow(file, TextFiles::read);
    } catch (TextFiles.EncodingException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    }
  }

  private static String readIncluded(String file) throws IOException {
    try {
      return text(Path.of(file));
    } catch (BadArguments | FileAccessException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static Optional<String> bundledText(String name) {
    String resource = "/minos/suites/" + name;
    return SuiteSource.class.getResource(resource) == null
        ? Optional.empty()
        : Optional.of(BundledText.read(SuiteSource.class, resource));
  }
}
