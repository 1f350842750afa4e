package minos.store.parse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import minos.cluster.Deployment;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.ServerPort;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.ServerDescription;
import minos.store.description.StoreDescription;
import minos.store.request.PlaceholderValues;
import minos.yaml.MalformedYamlException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The file that describes a store")
@DisplayNameGeneration(ReplaceUnderscores.class)
class StoreDescriptionParserTest {
  private static final Path PROGRAMS = Path.of("..", "..", "docs", "programs");

  @TempDir private Path folder = Path.of(".");

  private static ServerLocation site(int number) {
    return new ServerLocation(
        "n" + number,
        number,
        "127.0.9." + number,
        Path.of("/data", "n" + number),
        Map.of("client", 100 + number, "peer", 200 + number),
        Map.of("client", 300 + number, "peer", 400 + number),
        Set.of());
  }

  @Test
  void tells_each_server_its_own_place_and_how_to_reach_the_others() throws Exception {
    StoreDescription store = StoreDescriptionParser.read(PROGRAMS.resolve("store.yaml"));

    assertEquals(
        List.of(
            "python3",
            "store.py",
            "102",
            "/data/n2",
            "http://127.0.9.1:301",
            "http://127.0.9.3:303"),
        store
            .mainRole()
            .server()
            .command(values(store, 2, List.of(site(1), site(2), site(3))))
            .commandLine());
  }

  @Test
  void can_tell_of_all_members_in_one_word() throws Exception {
    StoreDescription etcd = StoreDescriptionParser.read(PROGRAMS.resolve("etcd.yaml"));

    List<String> words =
        etcd.mainRole().server().command(values(etcd, 1, List.of(site(1), site(2)))).commandLine();

    assertTrue(words.contains("http://127.0.9.1:201"), words::toString);
    assertEquals("n1=http://127.0.9.1:401,n2=http://127.0.9.2:402", words.getLast());
  }

  @Test
  void starts_programs_that_lie_beside_it_except_in_a_container() throws Exception {
    Path file = folder.resolve("store.yaml");
    Files.writeString(
        file, "command: kv {client}\nports: [client]\nread: {command: r}\nwrite: {command: w}\n");
    Path program = folder.resolve(".minos/bin/kv").toAbsolutePath();
    Files.createDirectories(program.getParent());
    assertTrue(Files.createFile(program).toFile().setExecutable(true));

    StoreDescription store = StoreDescriptionParser.read(file);
    ServerDescription server = store.mainRole().server();

    assertEquals(
        List.of(program.toString(), "101"),
        server.command(values(store, 1, List.of(site(1)))).commandLine());
    assertEquals(List.of("kv", "101"), server.argv(values(store, 1, List.of(site(1)))));
  }

  @Test
  void says_how_long_a_server_may_start_and_what_it_finds_in_its_environment() throws Exception {
    Path file = folder.resolve("store.yaml");
    Files.writeString(
        file,
        """
        command: ./store
        ports: [client, {peer: optional}, {admin: 8080}]
        environment: {NODE: "{id}", JOIN: "{others}", PROXY: ""}
        member: "{address}:{peer.link}"
        start: {within: 90s, ready: {http: "GET http://{address}:{client}/health"}}
        restart: always
        client: python3 client.py {address} {client}
        operations: [read, write, txn]
        """);

    StoreDescription store = StoreDescriptionParser.read(file);

    assertEquals(
        Map.of("NODE", "n1", "JOIN", "127.0.9.2:402", "PROXY", ""),
        store
            .mainRole()
            .server()
            .command(values(store, 1, List.of(site(1), site(2))))
            .environment());
    assertEquals(Duration.ofSeconds(90), store.mainRole().server().startTimeout());
    assertTrue(store.mainRole().server().autoRestarts());
    assertTrue(store.mainRole().requests().readyCheck().isPresent());
    assertEquals(
        List.of(
            new ServerPort("client"),
            new ServerPort("peer", true, OptionalInt.empty()),
            new ServerPort("admin", false, OptionalInt.of(8080))),
        store.mainRole().server().ports());
  }

  /** A slash stands for a new line. */
  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "`` | 1: the file is empty; a store description needs 'command', 'read' and 'write'",
        "command: ./s {port}/read: {command: r}/write: {command: w} | 1: 'command' has the unknown"
            + " placeholder {port}; known here: {id}, {number}, {address}, {data}, {ip}, {index};"
            + " ports must be listed in 'ports:'",
        "command: ./s {others}/read: {command: r}/write: {command: w} | 1: 'command' has the"
            + " unknown placeholder {others};"
            + " 'member:' defines how the command names another server",
        "command: ./s/read: {command: r} | 1: 'write' is missing; add 'write:' with 'http:' or"
            + " 'command:' below it",
        "command: ./s/ports: [key] | 2: 'ports' has 'key'; use a unique name of lowercase letters,"
            + " such as 'client'",
        "command: ./s/read: {ok: 200} | 2: needs either 'http: GET"
            + " http:@@{address}:{client}@{key}' or 'command: .@client get {key}'",
        "command: ./s/read: {command: r, ok: good} | 2: 'ok' is 'good'; use an HTTP status such as"
            + " 404, an exit code, or {status: 200, has: 'some text'}",
        "command: ./s/read: {command: r, value: x} | 2: 'value' is not a JSON pointer such as"
            + " @kvs@0@value, nor a text such as 'is {value}'",
        "command: ./s/reed: {command: r} | 2: unknown key 'reed'; did you mean 'read'?",
        "command: ./s/client: c | 2: 'client' needs 'operations', the operations that the program"
            + " supports, such as [read, write]",
        "command: ./s/client: c/operations: [pop] | 3: 'operations' has too few operations for any"
            + " workload; add some, such as read and write, or define 'workloads' of your own",
        "command: ./s/client: c/operations: [read, write]/read: {command: r} | 4: 'read' and"
            + " 'client' cannot be combined; the client carries out all operations",
        "command: ./s/ports: [{a: yes}] | 2: 'ports' has 'a: yes'; use 'a: optional' or a port"
            + " number",
        "command: ./s/events: {line: 'term (.*)'}/read: {command: r}/write: {command: w} | 2:"
            + " 'line' needs groups named node, term, role, commit, and no others, such as 'became"
            + " (?<role>leader) in term (?<term>\\d+)'",
        "command: ./s/events: {line: '(?<term'}/read: {command: r}/write: {command: w} | 2: 'line'"
            + " is not a regular expression: named capturing group is missing trailing '>' in"
            + " '(?<term'",
        "command: ./s/events: {leader: x}/read: {command: r}/write: {command: w} | 2: 'events'"
            + " needs 'line', such as 'became (?<role>leader) in term (?<term>\\d+)', or 'json'",
        "command: ./s/restart: maybe/read: {command: r}/write: {command: w} | 2: 'restart' is"
            + " 'maybe'; use 'always' or 'never'",
        "command: ./s/start: {within: long}/read: {command: r}/write: {command: w} | 2: 'within' is"
            + " not a duration such as 5s",
        "command: ./s/promises: {faults: [crashes]}/read: {command: r}/write: {command: w} | 2:"
            + " 'faults' has 'crashes'; use some of partition, packets, kill, pause, clock, disk,"
            + " crash, wipe, members, resources, upgrade, custom",
        "command: ./s/promises: {txn: serialisable}/read: {command: r}/write: {command: w} | 2:"
            + " 'txn' is 'serialisable', not an isolation level; did you mean 'serializable'?"
            + " 'minos list consistency' shows all",
      })
  void refuses_a_mistake_with_its_line_and_what_to_do(String content, String lastErrorLine)
      throws Exception {
    Path file = folder.resolve("store.yaml");
    Files.writeString(file, content.replace("./", "").replace('/', '\n').replace('@', '/'));

    MalformedYamlException refusal =
        assertThrows(MalformedYamlException.class, () -> StoreDescriptionParser.read(file));

    assertEquals(file + ":" + lastErrorLine.replace('@', '/'), refusal.getMessage());
  }

  private static PlaceholderValues values(
      StoreDescription store, int number, List<ServerLocation> all) {
    return new ClusterPlaceholders(store.withNodes(Deployment.nodeNames(all.size())), all, all)
        .valuesForServer("n" + number);
  }
}
