package minos.app.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.cli.BadArguments;
import minos.text.BundledText;
import minos.text.ClosestMatch;
import minos.text.TextFiles;

/** Loads the 17 tests of the course CS3700, and users' configuration files. */
final class CourseTestLoader {
  static final List<String> NAMES =
      List.of(
          "simple-1",
          "simple-2",
          "unreliable-1",
          "unreliable-2",
          "unreliable-3",
          "crash-1",
          "crash-2",
          "crash-3",
          "crash-4",
          "partition-1",
          "partition-2",
          "partition-3",
          "partition-4",
          "advanced-1",
          "advanced-2",
          "advanced-3",
          "advanced-4");
  private static final String SUFFIX = ".json";

  private CourseTestLoader() {}

  /**
   * Loads tests by name or from files.
   *
   * @param namesOrFiles names of tests, or files (default: all tests)
   * @throws BadArguments with all mistakes in all files, one line each
   */
  static List<CourseTestConfiguration> load(List<String> namesOrFiles) throws BadArguments {
    List<CourseTestConfiguration> configs = new ArrayList<>();
    List<String> mistakes = new ArrayList<>();
    for (String nameOrFile : namesOrFiles.isEmpty() ? NAMES : namesOrFiles) {
      try {
        configs.add(CourseTestConfigurationFile.read(nameOrFile, readConfig(nameOrFile)));
      } catch (BadArguments e) {
        mistakes.add(String.valueOf(e.getMessage()));
      }
    }
    BadArguments.unless(mistakes.isEmpty(), String.join("\n", mistakes));
    return configs;
  }

  private static String readConfig(String nameOrFile) throws BadArguments {
    Optional<String> bundledText = readBundled(nameOrFile);
    if (bundledText.isPresent()) {
      return bundledText.get();
    }
    Path file = Path.of(nameOrFile);
    if (!nameOrFile.endsWith(SUFFIX) && !Files.exists(file)) {
      throw new BadArguments(ClosestMatch.unknownMessage("test of the course", nameOrFile, NAMES));
    }
    try {
      return TextFiles.read(file);
    } catch (TextFiles.EncodingException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new BadArguments(nameOrFile + ": cannot read this file: " + e);
    }
  }

  /** Loads the configuration of a test that comes with Minos. */
  static Optional<String> readBundled(String name) {
    return NAMES.contains(name)
        ? Optional.of(BundledText.read(CourseTestLoader.class, name + SUFFIX))
        : Optional.empty();
  }
}
