package minos.gallery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.json.JsonTrees;

/**
 * The last run that found a known bug.
 *
 * @param seconds from the first operation to the verdict
 * @param load of the machine when the run began, as {@link minos.local.MachineLoad} prints it
 * @param contradiction its smallest contradiction, as a table of operations
 */
record FoundBug(long seconds, String load, String contradiction) {
  private static final String KNOWN_BUG = "knownBug";
  private static final String SECONDS = "seconds";
  private static final String LOAD = "load";
  private static final String EXPLANATION = "counterexample.txt";
  private static final String CONTRADICTION = "contradiction";

  /** Whether the load was at most 3; otherwise the time says more about the machine. */
  boolean isFromQuietMachine() {
    return load.matches("load [0-3] on .*");
  }

  /** Identifies a bug: its store and version, and what clients see. */
  static String id(String system, String violation) {
    return system + ": " + violation;
  }

  /** Reads {@link #text}. */
  static Map<String, FoundBug> read(String text) throws IOException {
    Map<String, FoundBug> found = new TreeMap<>();
    for (Map.Entry<String, JsonNode> bug : JsonTrees.parse(text).properties()) {
      found.put(
          bug.getKey(),
          new FoundBug(
              bug.getValue().path(SECONDS).asLong(),
              bug.getValue().path(LOAD).asText(),
              lines(bug.getValue().path(CONTRADICTION))));
    }
    return found;
  }

  private static String lines(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).collect(Collectors.joining("\n"));
  }

  static String text(Map<String, FoundBug> found) {
    ObjectNode root = JsonTrees.object();
    new TreeMap<>(found)
        .forEach((id, bug) -> {
          var lines =
              root.putObject(id)
                  .put(SECONDS, bug.seconds())
                  .put(LOAD, bug.load())
                  .putArray(CONTRADICTION);
          bug.contradiction().lines().forEach(lines::add);
        });
    return JsonTrees.text(root);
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
          String system = run.path("test").path("system").asText();
          found.put(id(system, run.path(KNOWN_BUG).path("violation").asText()), folder);
        }
      }
    }
    return found;
  }

  /** Reads what a run found from its folder. */
  static FoundBug in(Path folder) throws IOException {
    JsonNode cluster =
        JsonTrees.parse(Files.readString(folder.resolve("run.json"))).path("cluster");
    return new FoundBug(
        seconds(cluster.path("began").asText(), folder.resolve("verdict.json")),
        cluster.path("machine").asText(),
        table(Files.readAllLines(folder.resolve(EXPLANATION))));
  }

  private static boolean isRun(Path file) {
    return file.endsWith("run.json") && time(file).matches("\\d{8}T.*");
  }

  private static String time(Path file) {
    return file.getName(file.getNameCount() - 2).toString();
  }

  private static long seconds(String began, Path verdict) throws IOException {
    return Duration.between(Instant.parse(began), Files.getLastModifiedTime(verdict).toInstant())
        .toSeconds();
  }

  /** The part of {@code counterexample.txt} that shows the operations. */
  private static String table(List<String> lines) {
    return lines.stream()
        .dropWhile(line -> !line.startsWith("the smallest contradiction"))
        .takeWhile(line -> !line.isBlank())
        .collect(Collectors.joining("\n"));
  }
}
