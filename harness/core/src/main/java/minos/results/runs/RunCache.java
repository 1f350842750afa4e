package minos.results.runs;

import java.io.BufferedWriter;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Caches run summaries as TSV. Reading 10,000 takes 0.1 s; a JSON mapper needs that long just to
 * start.
 */
final class RunCache {
  /** The first line of the file; its number must change whenever the fields change. */
  private static final String HEADER = "minos runs 1";

  private static final String FILE = ".runs.tsv";
  private static final RecordComponent[] FIELDS = RunSummary.class.getRecordComponents();
  private static final Constructor<?> CONSTRUCTOR = RunSummary.class.getConstructors()[0];

  private RunCache() {}

  /** Reads the cache; empty if it is missing, damaged or has another format. */
  static Map<String, RunSummary> read(Path results) {
    Map<String, RunSummary> summaries = new HashMap<>();
    Path file = results.resolve(FILE);
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return summaries;
    }
    try {
      List<String> lines = Files.readAllLines(file);
      if (lines.isEmpty() || !lines.getFirst().equals(HEADER)) {
        return summaries;
      }
      for (String line : lines.subList(1, lines.size())) {
        RunSummary summary = parseLine(line);
        summaries.put(summary.path(), summary);
      }
      return summaries;
    } catch (IOException | IllegalArgumentException | ReflectiveOperationException e) {
      return new HashMap<>();
    }
  }

  /** Writes the cache if possible; without it, listing runs takes longer. */
  static void write(Path results, Collection<RunSummary> summaries) {
    try {
      Path temporary = Files.createTempFile(results, FILE, ".tmp");
      try (BufferedWriter out = Files.newBufferedWriter(temporary)) {
        out.write(HEADER);
        for (RunSummary summary : summaries) {
          if (summary.isReadable()) { // do not cache errors: another version may read this run
            out.write('\n');
            out.write(line(summary));
          }
        }
      }
      Files.move(temporary, results.resolve(FILE), StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException | ReflectiveOperationException e) {
      // The cache is optional.
    }
  }

  private static String line(RunSummary run) throws ReflectiveOperationException {
    StringJoiner line = new StringJoiner("\t");
    for (RecordComponent field : FIELDS) {
      line.add(
          Objects.toString(field.getAccessor().invoke(run), "").replaceAll("[\\t\\n\\r]", " "));
    }
    return line.toString();
  }

  /**
   * @throws IllegalArgumentException if the line is invalid
   */
  private static RunSummary parseLine(String line) throws ReflectiveOperationException {
    List<String> fields = List.of(line.split("\t", -1));
    if (fields.size() != FIELDS.length) {
      throw new IllegalArgumentException(fields.size() + " fields");
    }

    Object[] values = new Object[FIELDS.length];
    Arrays.setAll(values, i -> parseField(FIELDS[i].getType(), fields.get(i)));
    return (RunSummary) CONSTRUCTOR.newInstance(values);
  }

  private static @Nullable Object parseField(Class<?> type, String text) {
    return switch (type.getSimpleName()) {
      case "String" -> text;
      case "int" -> Integer.valueOf(text);
      case "long" -> Long.valueOf(text);
      case "Long" -> text.isEmpty() ? null : Long.valueOf(text);
      case "Double" -> text.isEmpty() ? null : Double.valueOf(text);
      default -> throw new IllegalStateException("the cache cannot hold a " + type);
    };
  }
}
