package minos.cli.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the histories that tests and docs have, and those of the shared data if they are there. */
final class RecordedFiles {
  /** Relative to the module, as are all paths here. */
  static final List<String> OWN = List.of("src/test/resources/recorded", "../../docs/histories");

  static final String SHARED = "../../../shared/data";

  private static final Pattern HISTORY =
      Pattern.compile(
          "(?!results\\.edn).*\\.(jsonl?|edn|log|txt|kv|csv|hist|html|bincode)(\\.gz)?");

  private RecordedFiles() {}

  static List<Path> in(String folder) {
    try (Stream<Path> files =
        Files.isDirectory(Path.of(folder)) ? Files.walk(Path.of(folder)) : Stream.empty()) {
      return files
          .filter(file ->
              Files.isRegularFile(file) && HISTORY.matcher(file.getFileName().toString()).matches())
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
