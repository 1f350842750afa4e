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
 * @param neighbours reads files that the suite includes
 */
record SuiteSource(String file, String text, SuiteParser.FileReader neighbours) {
  private static final String ENDING = ".yaml";

  /**
   * @param named a file, or {@code smoke} for the shipped {@code smoke.yaml}
   */
  static SuiteSource find(String named) throws BadArguments, FileAccessException {
    Path file = Path.of(named);
    if (Files.isRegularFile(file)) {
      return onDisk(file);
    }
    Path folder = Path.of(System.getProperty("minos.suites", "workloads/suites"));
    if (named.matches("[A-Za-z0-9_-]+")) {
      Path shipped = folder.resolve(named + ENDING);
      if (Files.isRegularFile(shipped)) {
        return onDisk(shipped);
      }
      Optional<String> packed = packed(named + ENDING);
      if (packed.isPresent()) {
        return new SuiteSource(
            named + ENDING,
            packed.get(),
            other -> packed(other).orElseThrow(() -> new IOException("no such file")));
      }
    }
    throw new BadArguments(
        "no such suite: %s; name a file, or one of %s"
            .formatted(
                named,
                Files.isDirectory(folder) ? folder : "those that come with Minos, such as smoke"));
  }

  private static SuiteSource onDisk(Path file) throws BadArguments, FileAccessException {
    return new SuiteSource(file.toString(), text(file), SuiteSource::neighbour);
  }

  private static String text(Path file) throws BadArguments, FileAccessException {
    try {
      return FileAccessException.readOrThrow(file, TextFiles::read);
    } catch (TextFiles.EncodingException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    }
  }

  private static String neighbour(String file) throws IOException {
    try {
      return text(Path.of(file));
    } catch (BadArguments | FileAccessException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static Optional<String> packed(String name) {
    String resource = "/minos/suites/" + name;
    return Optional.ofNullable(SuiteSource.class.getResource(resource))
        .map(found -> BundledText.of(SuiteSource.class, resource));
  }
}
