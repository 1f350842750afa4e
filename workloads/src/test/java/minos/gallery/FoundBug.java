package minos.gallery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.json.JsonTrees;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The last run that found a known bug.
 *
 * @param contradiction its smallest contradiction, as a table of operations
 */
record FoundBug(String contradiction) {
  private static final String KNOWN_BUG = "knownBug";

  private static final String EXPLANATION = "counterexample.txt";
  private static final String CONTRADICTION = "contradiction";

  /** Identifies a bug: its store and version, and what clients see. */
  static String id(String system, String violation) {
    return system + ": " + violation;
  }

  /** Reads {@link #text}. */
  static Map<String, FoundBug> read(String text) throws IOException {
    Map<String, FoundBug> found = new TreeMap<>();
    for (Map.Entry<String, JsonNode> bug : JsonTrees.parse(text).properties()) {
      found.put(bug.getKey(), new FoundBug(lines(bug.getValue().path(CONTRADICTION))));
    }
    return found;
  }

  private static String lines(JsonNode array) {
    return array.valueStream().map(JsonNode::asString).collect(Collectors.joining("\n"));
  }

  static String text(Map<String, FoundBug> found) {
    ObjectNode root = JsonTrees.newObject();
    new TreeMap<>(found)
        .forEach((id, bug) -> {
          var lines = root.putObject(id).putArray(CONTRADICTION);

          bug.contradiction().lines().forEach(lines::add);
        });
    return JsonTrees.prettyPrint(root);
  }

  /** Finds the folder of the newest run with each bug among results. */
  static Map<String, Path> runs(Path results) throws IOException {
    Map<String, Path> found = new TreeMap<>();
    try (Stream<Path> files = Files.find(results, 3, (file, facts) -> isRun(file))) {
      // The names of the folders are times.
      for (Path file : files.sorted(Comparator.comparing(FoundBug::time)).toList()) {
        JsonNode run = JsonTrees.parse(Files.readString(file));
        Path folder = file.resolveSibling(".").normalize();
        if (run.has(KNOWN_BUG) && Files.exists(folder.resolve(EXPLANATION))) {
          String system = run.path("test").path("system").asString();
          found.put(id(system, run.path(KNOWN_BUG).path("violation").asString()), folder);
        }
      }
    }
    return found;
  }

  /** Reads what a run found from its folder. */
  static FoundBug in(Path folder) throws IOException {

    return new FoundBug(table(Files.readAllLines(folder.resolve(EXPLANATION))));
  }

  private static boolean isRun(Path file) {
    return file.endsWith("run.json") && time(file).matches("\\d{8}T.*");
  }

  private static String time(Path file) {
    return file.getName(file.getNameCount() - 2).toString();
  }

  /** The part of {@code counterexample.txt} that shows the operations. */
  private static String table(List<String> lines) {
    return lines.stream()
        .dropWhile(line -> !line.startsWith("the smallest contradiction"))
        .takeWhile(line -> !line.isBlank())
        .collect(Collectors.joining("\n"));
  }
}
