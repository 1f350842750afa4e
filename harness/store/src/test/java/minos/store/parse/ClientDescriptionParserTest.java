package minos.store.parse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import minos.cluster.ClusterFailed;
import minos.store.description.BuiltInClientDescription;
import minos.store.description.StoreDescription;
import minos.yaml.MalformedYamlException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A protocol as the client of a store description")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ClientDescriptionParserTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void pipelines_requests_only_for_Redis() throws Exception {
    assertTrue(read("client: {redis: '{address}:{client}'}").clients().canPipeline());
    assertFalse(read("client: {etcd: 'http://{address}:{client}'}").clients().canPipeline());
  }

  @Test
  void asks_for_the_JDBC_driver_before_anything_is_started() throws Exception {
    BuiltInClientDescription driver =
        read("client: {jdbc: 'jdbc:unheard-of://{address}:{client}'}")
            .clients()
            .driver()
            .orElseThrow();

    ClusterFailed failure = assertThrows(ClusterFailed.class, driver::requireAvailable);

    assertEquals(
        folder.resolve("store.yaml")
            + ":3: no JDBC driver for 'jdbc:unheard-of://127.0.0.1:1'; add its jar to the"
            + " environment variable MINOS_CP",
        failure.getMessage());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{mongo: x} | unknown key 'mongo'; known keys: redis, jdbc, etcd, user, password",
        "{user: x} | 'client' needs exactly one of these protocols: redis, jdbc, etcd",
        "{redis: '{port}:1'} | 'redis' has the unknown placeholder {port}; known here: {id},"
            + " {number}, {address}, {data}, {ip}, {client}, {index}; ports must be listed in"
            + " 'ports:'",
      })
  void is_refused_with_a_mistake(String client, String complaint) {
    MalformedYamlException refusal =
        assertThrows(MalformedYamlException.class, () -> read("client: " + client));

    assertEquals(folder.resolve("store.yaml") + ":3: " + complaint, refusal.getMessage());
  }

  private StoreDescription read(String client) throws Exception {
    Path file = folder.resolve("store.yaml");
    Files.writeString(file, "command: ./server {client}\nports: [client]\n" + client + "\n");
    return StoreDescriptionParser.read(file);
  }
}
