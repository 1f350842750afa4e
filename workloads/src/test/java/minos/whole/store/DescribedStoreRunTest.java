package minos.whole.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import minos.cli.EmbeddedCommandLine;
import minos.cli.ExitCode;
import minos.systems.InstalledInterpreter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@DisplayName("A run of a described store")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class DescribedStoreRunTest {
  /** A correct register in files that all nodes share. */
  private static final String REGISTERS =
      """
      read: {command: "cat r{key}", absent: 1}
      write: {command: "sh -c 'echo {value} >new{value} && mv new{value} r{key}'"}
      """;

  @TempDir private Path folder = Path.of(".");

  private EmbeddedCommandLine.Result run(String description, String... options) throws IOException {
    Path file = Files.writeString(folder.resolve("o'brien's store.yaml"), description);
    List<String> words =
        new ArrayList<>(
            List.of(
                "run",
                "--system=exec",
                "--program=" + file,
                "--results=" + folder.resolve("results"),
                "--rate=30"));
    if (Stream.of(options).noneMatch(option -> option.startsWith("--time"))) {
      words.add("--time=3s");
    }
    words.addAll(List.of(options));
    return EmbeddedCommandLine.execute(words);
  }

  private JsonNode json(String file) throws IOException {
    return new ObjectMapper().readTree(folder.resolve("results/latest").resolve(file).toFile());
  }

  @Test
  void replays_all_changes_of_a_run_that_lasted_longer_than_its_time() throws IOException {
    EmbeddedCommandLine.Result run =
        run(
            "command: sleep 100\nfaults: {slow: sleep 2}\n" + REGISTERS,
            "--time=2s",
            "--fault-interval=400ms",
            "--faults=slow,pause");
    List<Long> recorded = timesOfWrites();
    EmbeddedCommandLine.Result replay =
        EmbeddedCommandLine.execute(
            List.of("replay", "latest", "--results=" + folder.resolve("results")));

    assertTrue(recorded.getLast() > 2_200_000_000L, run.text());
    assertEquals(
        recorded.size(),
        json("run.json").at("/test/ops/load").findValuesAsString("f").stream()
            .filter("write"::equals)
            .count(),
        replay.text());
  }

  private List<Long> timesOfWrites() throws IOException {
    return new ObjectMapper()
            .readerFor(JsonNode.class)
            .<JsonNode>readValues(Files.readString(folder.resolve("results/latest/history.jsonl")))
            .readAll()
            .stream()
            .filter(op ->
                op.path("f").asString().equals("write")
                    && op.path("type").asString().equals("invoke"))
            .map(op -> op.path("time").asLong())
            .toList();
  }

  @Test
  void hits_a_spare_once_it_has_joined_and_survives_a_refused_transfer() throws IOException {
    Path script =
        Files.writeString(
            folder.resolve("script.json"),
            """
            {"schemaVersion": 1, "faults": [
              {"fault": "members-join-one", "askedNanos": 500000000, "healedNanos": 1000000000},
              {"fault": "members-transfer-one", "askedNanos": 1500000000, "healedNanos": 2000000000},
              {"fault": "pause-all", "askedNanos": 3000000000, "healedNanos": 3500000000}
            ]}
            """);
    EmbeddedCommandLine.Result run =
        run(
            """
            command: sleep 100
            member: "{id}"
            members: {add: {command: "true"}, remove: {command: "true"}, transfer: {command: "false"}}
            roles: {db: {count: 1}, spare: {joins: db, count: 2}}
            """
                + REGISTERS,
            "--time=6s",
            "--fault-script=" + script);

    JsonNode faults = json("faults.json").path("faults");
    assertEquals("[\"n1\",\"n2\"]", faults.path(2).path("value").toString(), run.text());
    assertTrue(
        faults.path(1).path("evidence").toString().contains("not applicable: transfer"),
        faults::toString);
  }

  @Test
  void writes_no_secret_anywhere_and_can_be_replayed() throws IOException {
    EmbeddedCommandLine.Result run =
        run(
            """
            command: sh -c 'echo started with $DB_PASSWORD; sleep 100'
            environment: {DB_PASSWORD: SECRETofTheServer}
            faults: {backup: 'echo --token SECRETofTheFault; ls {data}'}
            """
                + REGISTERS.replace(
                    "cat r{key}",
                    "sh -c 'mkdir once && echo password=SECRETofTheClient && exit 2; cat r{key}'"),
            "--faults=backup");

    assertEquals(ExitCode.VALID, run.exitCode(), run.text());
    assertFalse(run.text().contains("SECRET"), run.text());
    try (Stream<Path> files = Files.walk(folder.resolve("results"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertFalse(
            Files.readString(file, StandardCharsets.ISO_8859_1).contains("SECRET"), file::toString);
      }
    }
    assertEquals(
        "started with *****************\n",
        Files.readString(folder.resolve("results/latest/nodes/n1/stdout")));
    assertTrue(
        Files.readString(folder.resolve("results/latest/history.jsonl")).contains("password=***"));
    for (int key = 0; key < 5; key++) {
      Files.deleteIfExists(folder.resolve("r" + key));
    }
    EmbeddedCommandLine.Result again =
        EmbeddedCommandLine.execute(
            List.of("replay", "latest", "--results=" + folder.resolve("results")));
    assertEquals(ExitCode.VALID, again.exitCode(), again.text());
  }

  @Test
  void reports_a_fault_of_an_unknown_leader_as_what_it_was() throws IOException {
    EmbeddedCommandLine.Result run =
        run("command: sleep 100\n" + REGISTERS, "--faults=kill-leader");

    assertTrue(
        run.text()
            .contains(
                "does not report its leader, so kill-leader hits a random node and is reported as"
                    + " kill-one"),
        run.text());
    assertTrue(run.text().contains(" x1 · kill-one · seed"), run.text());
    assertEquals("kill-one", json("verdict.json").at("/tested/faults/0/fault").asString());
  }

  @Test
  void is_unknown_if_clients_do_not_need_the_process_that_is_killed() throws IOException {
    EmbeddedCommandLine.Result run =
        run("command: sleep 100\n" + REGISTERS, "--faults=kill", "--time=4s");

    assertEquals(ExitCode.UNKNOWN, run.exitCode(), run.text());
    assertTrue(
        json("verdict.json").at("/reasons/0").asString().contains("n1 still acknowledged changes"),
        run.text());
  }

  @Test
  void finds_the_leader_in_the_output_of_the_servers() throws IOException {
    EmbeddedCommandLine.Result run =
        run(
            """
            command: sh -c 'test {number} = 3 && echo now leader in 1 || echo now follower in 1; sleep 100' {members}
            member: "{address}"
            events: {line: 'now (?<role>\\w+) in (?<term>\\d+)'}
            """
                + REGISTERS,
            "--faults=pause-leader",
            "--nodes=5");

    assertEquals("[\"n3\"]", json("faults.json").at("/faults/0/value").toString(), run.text());
    assertEquals("pause-leader", json("faults.json").at("/faults/0/fault").asString());
    assertTrue(json("verdict.json").at("/tested/nodes/n5/reads").asInt() > 0, run.text());
  }

  /** The queue gives each element twice; with {@code loses}, it drops every fifth one. */
  private EmbeddedCommandLine.Result runQueue(String promise, boolean loses, String... options)
      throws IOException {
    Files.writeString(
        folder.resolve("client.py"),
        """
        import json, sys
        queue = []
        for line in sys.stdin:
            request = json.loads(line)
            if request["f"] == "enqueue" and not (%s and request["value"] %% 5 == 0):
                queue += [request["value"]] * 2
            value = queue.pop() if queue and request["f"] == "dequeue" else None
            print(json.dumps({"id": request["id"], "type": "ok", "value": value}), flush=True)
        """
            .formatted(loses ? "True" : "False"));
    String description =
        "command: sleep 100\nclient: %s client.py\noperations: [enqueue, dequeue]\npromises: {queue: %s}"
            .formatted(InstalledInterpreter.needed("python3"), promise);
    return run(
        description,
        Stream.concat(
                Stream.of("--faults=none", "--concurrency=1", "--keys=1", "--seed=1", "--time=1s"),
                Stream.of(options))
            .toArray(String[]::new));
  }

  @ParameterizedTest(name = "{0}, loses elements: {1}")
  @CsvSource({
    "fifo, false, 1",
    "at-least-once, false, 0",
    "at-least-once, true, 1",
    "at-most-once, false, 1",
    "exactly-once, false, 1"
  })
  @Tag("nightly")
  void checks_a_queue_for_what_it_promises(String promise, boolean loses, int exitCode)
      throws IOException {
    EmbeddedCommandLine.Result run = runQueue(promise, loses);

    assertEquals(exitCode, run.exitCode(), run.text());
    assertEquals(
        exitCode,
        EmbeddedCommandLine.execute(List.of("check", folder.resolve("results/latest").toString()))
            .exitCode());
  }

  @Test
  void checks_what_the_user_asks_for_instead() throws IOException {
    EmbeddedCommandLine.Result run = runQueue("fifo", false, "--checks=total-queue,stats");

    assertEquals(ExitCode.VALID, run.exitCode(), run.text());
  }
}
