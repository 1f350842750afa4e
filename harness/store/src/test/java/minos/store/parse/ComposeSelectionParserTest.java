package minos.store.parse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import minos.store.DescribedStoreSystem;
import minos.store.compose.ComposeService;
import minos.store.description.StoreDescription;
import minos.yaml.MalformedYamlException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A store description with a compose file")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ComposeSelectionParserTest {
  private static final String SERVICES =
      """
      services:
        db1: {image: a, ports: ['1:7000']}
        db2: {image: a}
        ui: {image: b}
        x: {}
      """;

  private static final String REQUESTS =
      """

      read: {http: 'GET http://{address}:{client}/'}
      write: {http: 'PUT http://{address}:{client}/'}
      """;

  @TempDir private Path folder;

  @Test
  void takes_nodes_image_and_port_from_it() throws Exception {
    StoreDescription store = read("compose: c.yml");

    assertEquals(
        List.of("db1", "db2"),
        store.mainRole().composeServices().stream().map(ComposeService::name).toList());
    assertEquals(
        "a",
        store
            .mainRole()
            .image("n1", store.mainRole().initialVersion("n1"), "")
            .orElseThrow()
            .name());
    assertEquals(7000, store.mainRole().server().ports().getFirst().number().orElseThrow());
  }

  @Test
  void has_partitions_by_default_since_containers_need_no_links_for_them() throws Exception {
    DescribedStoreSystem system = new DescribedStoreSystem(read("compose: c.yml"));

    assertEquals("partition,kill,pause", system.faults().orElseThrow());
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      value = {
        "compose: c.yml; nodes: [db1, db4] | store.yaml:2: 'nodes' has 'db4', but the services of",
        "compose: c.yml; nodes: [x]        | c.yml:5: 'x' has neither 'image' nor 'build'",
        "compose: other.yml                | store.yaml:1: 'compose' is 'other.yml', which cannot"
            + " be",
        "image: a; nodes: [db1]            | store.yaml:2: 'nodes' names services of a compose",
        "compose: c.yml; image: a          | store.yaml:2: 'image' and 'compose' exclude each"
            + " other",
      })
  void refuses_mistakes_with_their_line(String keys, String expected) {
    MalformedYamlException refusal =
        assertThrows(MalformedYamlException.class, () -> read(keys.replace("; ", "\n")));

    assertTrue(String.valueOf(refusal.getMessage()).contains(expected), refusal::toString);
  }

  private StoreDescription read(String keys) throws Exception {
    Files.writeString(folder.resolve("c.yml"), SERVICES);
    return StoreDescriptionParser.read(
        Files.writeString(folder.resolve("store.yaml"), keys + REQUESTS));
  }

  @Test
  void has_placeholders_for_each_replica_of_a_service() throws Exception {
    Files.writeString(
        folder.resolve("replicas.yml"),
        "services: {db: {image: a, ports: ['7000'], deploy: {replicas: 3}}}");

    StoreDescription store =
        read("compose: replicas.yml\nroles: {db: {ready: {command: 'ping {n3.address}'}}}");

    assertEquals(3, store.mainRole().composeServices().size());
  }
}
