package minos.whole.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import minos.check.Counts;
import minos.check.Validity;
import minos.cluster.Client;
import minos.cluster.ClientContractViolationException;
import minos.cluster.Cluster;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.history.Op;
import minos.store.ExecSystem;
import minos.systems.InstalledInterpreter;
import minos.systems.maelstrom.ProgramRun;
import minos.time.RealTime;
import minos.time.Time;
import org.junit.jupiter.api.BeforeEach;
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

/** The server of these stores does nothing: what their clients share is a file. */
@DisplayName("A client program")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class ExternalProgramClientTest {
  /** One request at a time on a file that all clients lock; TAKE is replaced. */
  private static final String QUEUE =
      """
      import fcntl, json, sys
      for line in sys.stdin:
          request = json.loads(line)
          with open(sys.argv[1], "a+") as file:
              fcntl.flock(file, fcntl.LOCK_EX)
              file.seek(0)
              queues = json.loads(file.read() or "{}")
              queue = queues.setdefault(str(request["key"]), [])
              result = {"id": request["id"], "type": "ok"}
              if request["f"] == "enqueue":
                  queue.append(request["value"])
              else:
                  result["value"] = TAKE if queue else None
              file.seek(0)
              file.truncate()
              file.write(json.dumps(queues))
          print(json.dumps(result), flush=True)
      """;

  @TempDir private Path folder = Path.of(".");

  @BeforeEach
  void needsPython() {
    String unused = InstalledInterpreter.needed("python3");
  }

  @Test
  void serves_a_queue() throws Exception {
    ProgramRun run = run(QUEUE.replace("TAKE", "queue.pop(0)"), "enqueue, dequeue", "queue");

    assertEquals(Validity.VALID, run.verdict().validity(), run.verdict()::toString);
    Counts dequeues = Objects.requireNonNull(run.result().operations().counts().get("dequeue"));
    assertTrue(dequeues.ok() > 0, run.result()::toString);
  }

  @Test
  void shows_that_a_queue_keeps_what_it_returned() throws Exception {
    ProgramRun run = run(QUEUE.replace("TAKE", "queue[0]"), "enqueue, dequeue", "queue");

    assertEquals(Validity.INVALID, run.verdict().validity(), run.verdict()::toString);
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "print('connected') | wrote 'connected', which is not JSON; log to standard error",
        "print('{\"type\":\"ok\"}') | wrote '{\"type\":\"ok\"}' without the id of a request",
        "print('{\"id\":1,\"type\":\"done\"}') | wrote '{\"id\":1,\"type\":\"done\"}'; its \"type\""
            + " must be \"ok\", \"fail\" or \"info\"",
        "print('{\"id\":7,\"type\":\"ok\"}') | answered the unknown request 7",
        "print('{\"id\":1,\"type\":\"fail\"}\\n' * 2) | answered request 1 twice",
        "sys.exit('no driver') | exited with code 1 before its first answer: no driver",
      })
  void ends_the_run_by_a_mistake_of_its_own(String mistake, String lastErrorLine) throws Exception {
    String program = "import sys\nsys.stdin.readline()\n" + mistake + "\nsys.stdin.read()\n";

    ClientContractViolationException refusal =
        assertThrows(
            ClientContractViolationException.class,
            () -> run(program, "read, write", "read-write"));

    assertEquals(
        folder.resolve("store.yaml") + ":2: client " + lastErrorLine, refusal.getMessage());
  }

  /** This program sends its results only when it has received three requests, last one first. */
  @Test
  void gets_requests_before_it_has_answered_earlier_ones() throws Exception {
    String file =
        describe(
            """
            import json, sys
            requests = [json.loads(sys.stdin.readline()) for i in range(3)]
            for request in reversed(requests):
                print(json.dumps({"id": request["id"], "type": "ok", "value": request["key"]}))
            sys.stdin.read()
            """,
            "read, write");
    Time time = new RealTime();
    List<Object> results = new ArrayList<>();
    Setup setup = new Setup("test", new Deployment("exec", World.PROCESS, 1, List.of(), ""), 1);

    try (Cluster cluster = new ExecSystem().bringing(List.of(file)).start(setup, time);
        Client client = cluster.open(0)) {
      for (long key = 1; key <= 3; key++) {
        Op read = new Op(key, 0, 0, Op.Type.INVOKE, "read", key, null, Map.of());
        client.invoke(read, said -> results.add(said.value()));
      }
      boolean unused = time.await(Duration.ofSeconds(60), () -> results.size() == 3);
    }

    assertEquals(List.of(3L, 2L, 1L), results);
  }

  private ProgramRun run(String program, String operations, String workload) throws Exception {
    String file = describe(program, operations);
    return ProgramRun.of(
        new ExecSystem().bringing(List.of(file)), workload, List.of(file), 1, "none", 1);
  }

  /** Writes the client program and the description of its store, and returns the latter's path. */
  private String describe(String program, String operations) throws IOException {
    Files.writeString(folder.resolve("client.py"), program);
    return Files.writeString(
            folder.resolve("store.yaml"),
            """
            command: sleep 1000
            client: python3 -u client.py %s
            operations: [%s]
            """
                .formatted(folder.resolve("shared"), operations))
        .toString();
  }
}
