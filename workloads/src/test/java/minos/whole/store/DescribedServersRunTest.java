package minos.whole.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import minos.check.Counts;
import minos.check.Validity;
import minos.cluster.ClusterFailed;
import minos.fault.FaultRecord;
import minos.store.ExecSystem;
import minos.systems.InstalledInterpreter;
import minos.systems.maelstrom.ProgramRun;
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

@DisplayName("A described store of plain processes")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class DescribedServersRunTest {
  private static final Path PROGRAMS = Path.of("..", "docs", "programs");
  private static final String STORE = PROGRAMS.resolve("store.yaml").toString();
  private static final String READS_AND_WRITES =
      "read: {command: cat value}\nwrite: {command: touch value}\n";

  @TempDir private Path folder = Path.of(".");

  @BeforeEach
  void needsPython() {
    String unused = InstalledInterpreter.needed("python3");
  }

  @Test
  void that_is_right_alone_is_found_right_though_it_is_killed() throws Exception {
    ProgramRun run = run(STORE, 1, "kill-one");

    assertEquals(Validity.VALID, run.verdict().validity(), run.verdict()::toString);
    assertEquals(List.of(), run.result().servers().exitMessages());
  }

  /** Alone, since a busy machine may perform no write in the two seconds of a run. */
  @Test
  @Tag("alone")
  void that_is_wrong_as_several_is_found_wrong_and_its_servers_are_cut_apart() throws Exception {
    ProgramRun run = run(STORE, 3, "partition-all");

    assertEquals(Validity.INVALID, run.verdict().validity(), run.verdict().toString());
    assertTrue(run.result().faults().getFirst().proven(), run.result().toString());
  }

  /** Its server does nothing at all: each key is a file. */
  @Test
  void is_asked_by_commands_as_well() throws Exception {
    String file =
        file(
            """
            command: sleep 1000
            read: {command: "sh -c 'cat {data}/{key} 2>/dev/null || test ! -e {data}/{key}'"}
            write: {command: "sh -c 'echo {value} >{data}/$$ && mv {data}/$$ {data}/{key}'"}
            """);

    ProgramRun run = run(file, 1, "none");

    assertEquals(Validity.VALID, run.verdict().validity(), run.verdict()::toString);
    Counts writes = Objects.requireNonNull(run.result().operations().counts().get("write"));
    assertTrue(writes.ok() > 0, run.result()::toString);
  }

  @Test
  void can_create_its_cluster_with_the_request_that_shows_whether_it_is_ready() throws Exception {
    String file =
        file(
            """
            command: sleep 1000
            member: "{id}"
            ready: {command: "sh -c 'echo {members} >{data}/cluster'"}
            read: {command: "sh -c 'test $(cat {data}/cluster) = n1,n2 && echo 1'"}
            write: {command: "false"}
            """);

    ProgramRun run = run(file, 2, "none");

    Counts reads = Objects.requireNonNull(run.result().operations().counts().get("read"));
    assertTrue(reads.ok() > 0, run.result()::toString);
  }

  @Test
  void that_does_not_start_says_why() throws Exception {
    String file =
        file("ports: [a]\ncommand: sh -c 'echo no disk >&2; exit 7'\n" + READS_AND_WRITES);

    ClusterFailed failed = assertThrows(ClusterFailed.class, () -> run(file, 1, "none"));

    assertTrue(
        String.valueOf(failed.getMessage()).contains("exited with code 7; last output: no"),
        failed::toString);
  }

  @Test
  void is_started_again_after_a_fault_of_its_own_that_ends_it() throws Exception {
    String file =
        file(
            """
            command: sh -c 'echo $$ >{data}/pid; exec sleep 1000'
            read: {command: "true"}
            write: {command: "true"}
            faults:
              panic: {command: 'kill -9 $(cat {data}/pid)', crashes: true}
            """);

    ProgramRun run = run(file, 1, "panic-leader");

    FaultRecord fault = run.result().faults().getFirst();
    assertTrue(fault.proven() && fault.healed(), fault::toString);
    assertEquals("n1: RUNNING", fault.healing().evidence().getFirst());
    assertEquals(List.of(), run.result().servers().exitMessages());
  }

  @Test
  void is_upgraded_under_load_without_losing_data() throws Exception {
    String python = InstalledInterpreter.needed("python3");

    for (String release : List.of("store-1.0.py", "store-1.1.py")) {
      Path unused = Files.copy(PROGRAMS.resolve("store.py"), folder.resolve(release));
    }
    String versions =
        """
        versions:
          old: {command: "%1$s store-1.0.py {client} {data}"}
          new: {command: "%1$s store-1.1.py {client} {data}"}
        """
            .formatted(python);
    String yaml = Files.readString(PROGRAMS.resolve("store.yaml")).replaceAll("command: .*", "");

    ProgramRun run = run(file(yaml + versions), 1, "upgrade");

    FaultRecord upgrade = run.result().faults().getFirst();
    assertTrue(upgrade.proven() && upgrade.healed(), upgrade::toString);
    assertEquals(Map.of("n1", "old to new"), upgrade.storedValue());
    assertTrue(
        upgrade.injection().evidence().getFirst().contains("store-1.1.py "), upgrade::toString);
    assertEquals(List.of(), run.result().servers().exitMessages());
    assertEquals(Validity.VALID, run.verdict().validity(), run.verdict()::toString);
  }

  @ParameterizedTest
  @CsvSource({"mismatch: 3, INVALID", "fail: 3, UNKNOWN", "'fail: 3, mismatch: []', VALID"})
  void that_refuses_a_matching_cas_gets_the_verdict_that_its_description_allows(
      String rules, Validity expected) throws Exception {
    String file =
        file(
"""
command: sleep 1000
read: {command: "sh -c 'cat {data}/{key} 2>/dev/null || test ! -e {data}/{key}'"}
write: {command: "sh -c 'echo {value} >{data}/$$ && mv {data}/$$ {data}/{key}'"}
cas: {command: "sh -c 'exit 3' {key} {old} {new}", %s}
"""
                .formatted(rules));

    ProgramRun run =
        ProgramRun.ofOneClient(new ExecSystem().bringing(List.of(file)), "register", List.of(file));

    assertEquals(expected, run.verdict().validity(), run.verdict()::toString);
  }

  /** The port of a role is one of the relay, but the peers connect to each other's real ones. */
  @Test
  void is_partitioned_although_its_command_names_the_port_of_another_role() throws Exception {
    Path unused =
        Files.writeString(
            folder.resolve("peer.py"),
"""
import socket, sys, time
listener = socket.create_server((sys.argv[1], int(sys.argv[2])), backlog=1000)
links = {}
while True:
    for peer in filter(None, "".join(sys.argv[3:4]).split(",")):
        host, port = peer.split(":")
        try:
            links[peer] = links.get(peer) or socket.create_connection((host, int(port)), 1)
            links[peer].send(b".")
        except OSError:
            links.pop(peer, None)
    time.sleep(0.05)
""");
    String file =
        file(
"""
roles:
  keys: {faults: none, ports: [api], command: "python3 peer.py {address} {api}"}
  server:
    count: 2
    ports: [peer]
    member: "{address}:{peer}"
    command: python3 peer.py {address} {peer} {others} {keys.api}
clients: server
read: {command: "true"}
write: {command: "true"}
""");

    FaultRecord partition = run(file, 3, "partition-n3").result().faults().getFirst();

    assertTrue(partition.proven(), partition::toString);
  }

  private static ProgramRun run(String file, int nodes, String faults) throws Exception {
    return ProgramRun.of(
        new ExecSystem().bringing(List.of(file)), "read-write", List.of(file), nodes, faults, 1);
  }

  private String file(String content) throws Exception {
    return Files.writeString(folder.resolve("store.yaml"), content).toString();
  }
}
