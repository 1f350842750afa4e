package minos.store.parse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import minos.cluster.Client.Completion;
import minos.cluster.StoreChoices;
import minos.history.Op;
import minos.host.cluster.ServerLocation;
import minos.local.LocalProgram;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.StoreDescription;
import minos.store.request.RequestResult;
import minos.yaml.MalformedYamlException;
import org.junit.jupiter.api.Test;

class DescriptionRulesTest {
  private static final String REQUESTS =
      "\nread: {command: r, absent: 4, fail: 4}\nwrite: {command: w}\n";

  @Test
  void converts_numbers_and_lists_and_gives_each_server_its_command() throws Exception {
    StoreDescription store =
        read(
            """
            command: [first, "kv {number|-1} {members|;} {n1.client}"]
            ports: [client]
            member: "{id},{client}"
            roles: {server: {count: 3}}\
            """);
    List<ServerLocation> all =
        IntStream.rangeClosed(1, 3).mapToObj(DescriptionRulesTest::server).toList();
    ClusterPlaceholders cluster = new ClusterPlaceholders(store, all, all);

    assertEquals(List.of("first"), store.mainRole().server().argv(cluster.valuesForServer("n1")));
    assertEquals(
        List.of("kv", "2", "n1,101;n2,102;n3,103", "101"),
        store.mainRole().server().argv(cluster.valuesForServer("n3")));
  }

  @Test
  void a_server_may_work_in_its_data_folder() throws Exception {
    StoreDescription store =
        read("command: kv pom.xml src\nfolder: '{data}'").withNodes(List.of("n1"));
    List<ServerLocation> all = List.of(server(1));

    LocalProgram program =
        store
            .mainRole()
            .server()
            .command(new ClusterPlaceholders(store, all, all).valuesForServer("n1"));

    assertEquals(Path.of("/d1"), program.folder());
    assertEquals(
        List.of("kv", Path.of("pom.xml").toAbsolutePath().toString(), "src"),
        program.commandLine());
  }

  @Test
  void a_read_fails_if_its_status_also_means_a_refusal() throws Exception {
    Op op = new Op(0, 0, 0, Op.Type.INVOKE, "read", 1L, null, Map.of());

    Completion read =
        read("command: kv")
            .clients()
            .requestFor(op)
            .completion(op, new RequestResult.Answer(4, "", ""), "n1");

    assertEquals(Op.Type.FAIL, read.type());
  }

  @Test
  void a_program_in_YAML_implies_the_system_exec() {
    assertEquals(
        "exec", RunDescription.parse(Map.of("program", "a/minos.yaml")).get(RunOptions.SYSTEM));
    assertEquals(
        "cs3700",
        RunDescription.parse(Map.of("program", "kv a.yaml", "system", "cs3700"))
            .get(RunOptions.SYSTEM));
  }

  private static ServerLocation server(int number) {
    return new ServerLocation(
        "n" + number,
        number,
        "h",
        Path.of("/d" + number),
        Map.of("client", 100 + number),
        Map.of("client", 200 + number),
        Set.of());
  }

  private static StoreDescription read(String servers) throws MalformedYamlException {
    return StoreDescriptionParser.read(
        "kv.yaml", servers + REQUESTS, Path.of(""), StoreChoices.NONE);
  }
}
