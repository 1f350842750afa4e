package minos.store.parse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.cluster.Roles;
import minos.cluster.StoreChoices;
import minos.host.cluster.ServerLocation;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.StartOrder;
import minos.store.description.StoreDescription;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The roles, variables and templates of a store description")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RoleParserTest {
  private static final String STORE =
      """
      variables: {sync: [always, never], size: 2}
      roles:
        meta:
          count: 3
          command: ./meta {index} {members}
          ports: [client, peer]
          member: "{address}:{peer.link}"
          members: automatic
          leads: {command: "true"}
        data:
          count: {var.size}
          after: [meta]
          command: ./data --sync {var.sync} {meta.members...} {meta.client.all} {meta.address} {sys.argv}
          ports: [client]
          templates: {data.conf: data.conf.in}
        backup: {command: ./backup, faults: none}
        later: {joins: meta, count: 2}
      clients: data
      client: ./client {client.all}
      operations: [read, write]
      """;

  @TempDir private Path folder = Path.of(".");

  @Test
  void number_the_nodes_through_all_roles() throws Exception {
    Roles roles = read(STORE, StoreChoices.NONE).nodeRoles();

    assertEquals(
        "meta n1 n2 n3 · data n4 n5 · backup n6 (helper) · later n7 n8 (spare)", roles.describe());
    assertEquals(List.of("n4", "n5"), roles.clientNodes());
  }

  @Test
  void tell_each_server_about_the_others() throws Exception {
    ClusterPlaceholders cluster =
        cluster(read(STORE, new StoreChoices(Map.of("sync", "never"), Map.of("meta", 2))));

    assertEquals("./meta 2 n1:22,n2:22", command(cluster, "n2"));
    assertEquals(
        "./data --sync never n1:22 n2:22 n1:11,n2:11 n1 {sys.argv}", command(cluster, "n3"));
    assertEquals(
        "./meta 3 n1:22,n2:22,n6:22",
        command(cluster, "n6"),
        "a spare knows the role that it joins");
    assertEquals(
        List.of("./client", "n3:1,n4:1"),
        cluster.store().clients().program().orElseThrow().command("n3", cluster).commandLine());
  }

  @Test
  void fill_templates_but_leave_the_braces_of_other_programs() throws Exception {
    StoreDescription store = read(STORE, StoreChoices.NONE);

    assertEquals(
        "id=n5 sync=always ${home} {id} {\"a\": 1}\n",
        store
            .role("data")
            .server()
            .files()
            .templates()
            .getFirst()
            .fill(cluster(store).valuesForServer("n5").asStrings()));
  }

  @Test
  void start_in_their_order_and_without_spares() throws Exception {
    assertEquals(
        List.of(
            new StartOrder.Stage(List.of("n1", "n2", "n3", "n6"), List.of(), List.of()),
            new StartOrder.Stage(List.of("n4", "n5"), List.of(), List.of("n1", "n2", "n3"))),
        StartOrder.stagesOf(read(STORE, StoreChoices.NONE)));
  }

  @Test
  void start_all_services_of_a_compose_file_as_it_says() throws Exception {
    Files.writeString(
        folder.resolve("c.yml"),
        """
        services:
          init: {image: a}
          db: {image: a, expose: [1], deploy: {replicas: 2}, depends_on: {init: {condition: service_completed_successfully}}}
          ui: {image: b, depends_on: [db]}
        """);

    StoreDescription store =
        read(
            "compose: c.yml\nroles: {db: }\nclient: {redis: 'a:1'}",
            new StoreChoices(Map.of(), Map.of("", 3)));

    assertEquals("db n1 n2 n3 · init n4 (helper) · ui n5 (helper)", store.nodeRoles().describe());
    assertTrue(store.role("init").startup().isOneOffJob());
    assertEquals(
        List.of(List.of(), List.of("n4"), List.of()),
        StartOrder.stagesOf(store).stream().map(StartOrder.Stage::awaitHealthy).toList());
  }

  @ParameterizedTest(name = "{2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "count: 3 | after: [data] | store.yaml:4: meta starts after data starts after meta; remove"
            + " one of these",
        "after: [meta] | after: [mata] | store.yaml:12: 'after' has an unknown role 'mata'; did you"
            + " mean 'meta'?",
        "{var.sync} | {var.synk} | store.yaml:13: unknown variable 'synk'; did you mean 'sync'?",
        "{meta.members...} | {mata.members} | store.yaml:13: 'command' has the unknown placeholder"
            + " {mata.members}",
        "{meta.address} | {meta.clint} | store.yaml:13: 'command' has the unknown placeholder"
            + " {meta.clint}",
        "data.conf.in | wrong.in | wrong.in:2: the template has the unknown placeholder {port}",
        "data.conf.in | none.in | store.yaml:15: 'data.conf' is made from 'none.in', which cannot"
            + " be read",
        "{data.conf: | {../data.conf: | store.yaml:15: '../data.conf' is not the name of a file in"
            + " {data}",
        "clients: data | name: x | store.yaml:2: 'roles' needs 'clients'",
        "members: automatic | restart: never | store.yaml:17: 'joins' names a role without"
            + " 'members'",
      })
  void are_refused_with_file_and_line_if_they_have_a_mistake(
      String right, String wrong, String expected) {
    Exception refusal =
        assertThrows(Exception.class, () -> read(STORE.replace(right, wrong), StoreChoices.NONE));

    assertTrue(String.valueOf(refusal.getMessage()).contains(expected), refusal::toString);
  }

  @Test
  void refuse_a_value_that_a_variable_does_not_have() {
    Exception refusal =
        assertThrows(
            IllegalArgumentException.class,
            () -> read(STORE, new StoreChoices(Map.of("sync", "often"), Map.of())));

    assertEquals("--var sync=often: store.yaml:1 allows always, never", refusal.getMessage());
  }

  private StoreDescription read(String text, StoreChoices choices) throws Exception {
    Files.writeString(
        folder.resolve("data.conf.in"), "id={id} sync={var.sync} ${home} {{id}} {\"a\": 1}\r\n");
    Files.writeString(folder.resolve("wrong.in"), "a\n{port}\n");
    return StoreDescriptionParser.read("store.yaml", text, folder, choices);
  }

  private static ClusterPlaceholders cluster(StoreDescription store) {
    List<ServerLocation> all =
        store.nodeRoles().nodes(role -> true).stream()
            .map(node ->
                new ServerLocation(
                    node,
                    1,
                    node,
                    Path.of("/data"),
                    Map.of("client", 1, "peer", 2),
                    Map.of("client", 11, "peer", 22),
                    Set.of()))
            .toList();
    return new ClusterPlaceholders(store, all, all);
  }

  private static String command(ClusterPlaceholders cluster, String node) {
    return String.join(
        " ", cluster.store().roleOf(node).server().argv(cluster.valuesForServer(node)));
  }
}
