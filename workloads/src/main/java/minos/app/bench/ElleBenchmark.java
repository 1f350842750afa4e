package minos.app.bench;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import minos.check.hard.HardTransactionGenerator.Kind;
import minos.history.Columns;
import minos.history.convert.HistoryConverter;
import minos.history.convert.NotRepresentableException;
import minos.local.Folders;
import minos.local.LocalProgram;
import minos.text.BundledText;

/**
 * Measures Elle in a JVM of its own.
 *
 * @param classPath with Elle and Clojure
 */
record ElleBenchmark(String classPath) {
  private static final String SCRIPT = "/minos/bench/elle.clj";

  /** Checks a history several times, and returns a row with the first and the best time. */
  String measure(Kind kind, Columns history, int rounds) throws IOException {
    Path folder = Files.createTempDirectory("minos-elle-");
    Path script = folder.resolve("elle.clj");
    Path file = folder.resolve("history.edn");
    Path errors = folder.resolve("errors");
    try {
      Files.writeString(script, BundledText.of(ElleBenchmark.class, SCRIPT));
      try (Writer out = Files.newBufferedWriter(file)) {
        var unused = HistoryConverter.writeForElle(history, out);
      } catch (NotRepresentableException e) {
        throw new IllegalStateException(e);
      }
      Process elle =
          LocalProgram.java()
              .and(
                  "-cp",
                  classPath,
                  "clojure.main",
                  script.toString(),
                  kind.name().toLowerCase(Locale.ROOT),
                  file.toString(),
                  String.valueOf(rounds))
              .builder()
              .redirectError(errors.toFile())
              .start();
      String[] words =
          new String(elle.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
              .strip()
              .split(" ");
      return words.length == 3 ? row(words) : "  Elle failed: " + firstLine(errors);
    } finally {
      Folders.delete(folder);
    }
  }

  private static String row(String[] words) {
    return String.format(
        Locale.ROOT,
        "%-60s %-8s %9.1f %9.1f",
        "  the same with Elle, elapsed",
        words[0].equals("true") ? "VALID" : words[0].equals("false") ? "INVALID" : "UNKNOWN",
        Double.parseDouble(words[1]),
        Double.parseDouble(words[2]));
  }

  private static String firstLine(Path errors) throws IOException {
    return Files.readString(errors).lines().findFirst().orElse("it printed nothing");
  }
}
