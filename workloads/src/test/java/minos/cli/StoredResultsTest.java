package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import minos.schema.StoredJsonFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** As docs/reference/results.md promises, whatever c94b0640 stored opens in every later build. */
@DisplayName("Results that commit c94b0640 stored")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class StoredResultsTest {
  private static final Path STORED =
      Path.of("..", "harness", "cli", "src", "test", "resources", "stored");
  private static final String QUEUE = "raft-kv-queue/20261222T001835.837";
  private static final String STALE_READ = "raft-kv-register/20261222T001833.916";
  private static final String SUITE = "suites/mine/20261222T001837.794";

  /** The runs of the suite are valid, and so kept no history. */
  private static final List<String> SUMMARIES =
      List.of(
          "raft-kv-list-append/20261222T001838.644",
          "raft-kv-list-append/20261222T001838.662",
          "raft-kv-register/20261222T001837.828",
          "raft-kv-register/20261222T001837.835");

  @TempDir private Path folder = Path.of(".");
  private Path results = Path.of(".");

  @BeforeEach
  void unpack() throws IOException {
    results = Files.createDirectory(folder.resolve("results"));
    unpack("c94b0640", results);
  }

  static void unpack(String commit, Path target) throws IOException {
    try (ZipInputStream zip =
        new ZipInputStream(Files.newInputStream(STORED.resolve(commit + ".zip")))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path path = target.resolve(entry.getName());
        if (!entry.isDirectory()) {
          Files.createDirectories(path.getParent());
          Files.copy(zip, path);
        }
      }
    }
  }

  @Test
  void are_all_listed_with_their_verdicts() throws IOException {
    Map<String, String> verdicts = new TreeMap<>();
    for (String line : minos("results", "--json").text().lines().toList()) {
      JsonNode run = StoredJsonFormat.RUN.read("a line of results --json", line);
      verdicts.put(run.path("path").asString(), run.path("verdict").asString());
    }

    Map<String, String> expected = new TreeMap<>(Map.of(QUEUE, "valid", STALE_READ, "invalid"));
    SUMMARIES.forEach(run -> expected.put(run, "valid"));
    assertEquals(expected, verdicts);
  }

  @Test
  void have_a_trace_of_what_was_recorded() throws IOException {
    EmbeddedCommandLine.Result trace = minos("trace", results.resolve(STALE_READ).toString());

    assertEquals(ExitCode.VALID, trace.exitCode(), trace.text());
    String page = Files.readString(results.resolve(STALE_READ).resolve("trace.html"));
    assertTrue(page.contains("<tr class=\"client refused\">"), page);
    assertTrue(page.contains("election-won, term 1"), page);
  }

  @Test
  void are_judged_as_they_were() {
    assertEquals(ExitCode.VALID, check(QUEUE).exitCode());
    EmbeddedCommandLine.Result invalid = check(STALE_READ);
    assertEquals(ExitCode.INVALID, invalid.exitCode(), invalid.text());
    assertTrue(invalid.text().contains("NOT LINEARIZABLE · register"), invalid.text());
  }

  /** With the same options; a later simulation need not have the same history. */
  @Test
  void are_repeated_as_the_same_tests() throws IOException {
    List<String> all = new ArrayList<>(SUMMARIES);
    all.addAll(List.of(QUEUE, STALE_READ));
    for (String run : all) {
      Path again = folder.resolve("again").resolve(run);
      EmbeddedCommandLine.Result result =
          EmbeddedCommandLine.execute(
              List.of("replay", results.resolve(run).toString(), "--results", again.toString()));

      try (Stream<Path> files = Files.walk(again)) {
        Path repeated = files.filter(file -> file.endsWith("run.json")).findFirst().orElseThrow();
        JsonNode now = test(repeated); // which may have more fields
        test(results.resolve(run).resolve("run.json"))
            .properties()
            .forEach(
                field -> assertEquals(field.getValue(), now.get(field.getKey()), result.text()));
      }
    }
  }

  @Test
  void of_a_suite_that_was_killed_are_gone_on_with() throws IOException {
    Path suite = results.resolve(SUITE);
    String killed =
        Files.readString(suite.resolve("suite.json"))
            .replace("\"complete\" : true", "\"complete\" : false");
    Files.writeString(suite.resolve("suite.json"), killed);
    List<String> ended = Files.readAllLines(suite.resolve("results.jsonl"));
    Files.write(suite.resolve("results.jsonl"), ended.subList(0, 2));
    Path file = folder.resolve("mine.yaml");
    Files.writeString(
        file,
        """
        suite: mine
        matrix:
          - workload: [register, list-append]
            faults: [none, "kill,pause"]
            in: sim
            nodes: 3
            time: 3s
            seed: 1
        """);

    EmbeddedCommandLine.Result resumed = minos("suite", file.toString(), "--resume");

    assertEquals(ExitCode.VALID, resumed.exitCode(), resumed.text());
    assertTrue(resumed.text().contains("where 2 runs have ended"), resumed.text());
    assertTrue(resumed.text().contains("mine: VALID: 4 passed"), resumed.text());
    everyFileHasAVersion();
  }

  @Test
  void of_a_suite_are_merged() {
    EmbeddedCommandLine.Result merged =
        EmbeddedCommandLine.execute(
            List.of("merge", results.toString(), "--results", folder.resolve("merged").toString()));

    assertEquals(ExitCode.VALID, merged.exitCode(), merged.text());
    assertTrue(merged.text().contains("mine: VALID: 4 passed"), merged.text());
  }

  @Test
  void stay_in_the_list_beside_one_of_a_newer_minos() throws IOException {
    Path run = results.resolve(QUEUE);
    String newer =
        Files.readString(run.resolve("run.json"))
            .replace("\"schemaVersion\" : 1", "\"schemaVersion\" : 2");
    Files.writeString(run.resolve("run.json"), newer);

    List<String> listed = minos("results").text().lines().toList();
    EmbeddedCommandLine.Result checked = check(QUEUE);

    assertEquals(
        1,
        listed.stream()
            .filter(line ->
                line.matches("unreadable +" + QUEUE + " +written by a newer version of Minos"))
            .count(),
        listed::toString);
    assertEquals(
        "6 of 6 runs in %s: 4 valid, 1 invalid, 0 unknown, 0 unfinished, 1 unreadable"
            .formatted(results),
        listed.getLast());
    assertEquals(ExitCode.FAILED, checked.exitCode());
    assertEquals(
        "minos: %s: schemaVersion is 2, but this Minos knows only 1; use a newer Minos"
            .formatted(run.resolve("run.json")),
        checked.text().strip());
  }

  /** Whatever the build writes, by whatever way, is a file whose version is known. */
  private void everyFileHasAVersion() throws IOException {
    try (Stream<Path> files = Files.walk(results)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".json")).toList()) {
        StoredJsonFormat kind =
            Arrays.stream(StoredJsonFormat.values())
                .filter(each -> file.endsWith(each.fileName()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(file + " is not in StoredJsonFormat"));
        JsonNode root = kind.read(file.toString(), Files.readString(file));
        assertEquals(kind.version(), root.path("schemaVersion").asInt(), file.toString());
      }
    }
  }

  private static JsonNode test(Path runJson) throws IOException {
    return StoredJsonFormat.RUN.read(runJson.toString(), Files.readString(runJson)).path("test");
  }

  private EmbeddedCommandLine.Result check(String run) {
    return EmbeddedCommandLine.execute(List.of("check", results.resolve(run).toString()));
  }

  private EmbeddedCommandLine.Result minos(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--results", results.toString()));
    return EmbeddedCommandLine.execute(all);
  }
}
