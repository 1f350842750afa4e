package minos.store.parse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import minos.host.cluster.ServerLocation;
import minos.local.LocalProgram;
import minos.store.description.StoreDescription;
import minos.store.description.StoreVersion;
import minos.store.description.StoreVersions;
import minos.store.request.PlaceholderValues;
import minos.store.request.Placeholders;
import minos.yaml.MalformedYamlException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The versions in a store description")
@DisplayNameGeneration(ReplaceUnderscores.class)
class StoreVersionParserTest {
  private static final String STORE =
      """
      read: {command: "true"}
      write: {command: "true"}
      environment: {LOG: all, MODE: safe}
      """;
  private static final String VERSIONS =
      """
      versions:
        old: ./store-1.0 {id}
        new: {command: "./store-1.1 {id}", environment: {MODE: fast}}
      """;

  @TempDir private Path folder = Path.of(".");

  @Test
  void have_the_keys_of_the_file_where_they_set_none() throws Exception {
    StoreVersions versions = store(STORE + VERSIONS).mainRole().versions();

    LocalProgram old = command(versions.named("old"));
    LocalProgram changed = command(versions.named("new"));

    assertEquals(List.of("./store-1.0", "n1"), old.commandLine());
    assertEquals(Map.of("LOG", "all", "MODE", "safe"), old.environment());
    assertEquals(List.of("./store-1.1", "n1"), changed.commandLine());
    assertEquals(Map.of("LOG", "all", "MODE", "fast"), changed.environment());
    assertTrue(versions.canDowngrade());
  }

  @Test
  void are_mixed_from_the_start_if_the_file_says_so() throws Exception {
    String mixed = "start: {within: 9s, versions: [old, new, old]}\ndowngrade: never\n";

    assertEquals(List.of("old", "old", "old", "old"), atStart(STORE + VERSIONS));
    assertEquals(List.of("old", "new", "old", "old"), atStart(STORE + VERSIONS + mixed));
    assertFalse(store(STORE + VERSIONS + mixed).mainRole().versions().canDowngrade());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "versions: {old: {command: ./a}} | 4: 'versions' needs at least two versions, the oldest"
            + " first",
        "versions: {old: {command: ./a}, new: {image: x, comand: ./b}} | 4: unknown key 'comand';"
            + " did you mean 'command'?",
        "versions: {old: {command: ./a}, new: {environment: {}}} | 4: 'command' is missing; add it,"
            + " such as 'command: ./store --port {client} --data {data}'",
        "versions: {a: {command: ./a}, b: {command: ./b}}/start: {versions: [a, c]} | 5: 'versions'"
            + " has an unknown version 'c'; did you mean 'a'? (known: a, b)",
        "versions: {a: {command: ./a}, b: {command: ./b}}/downgrade: no | 5: 'downgrade' is 'no';"
            + " use 'always' or 'never'"
      })
  void are_refused_with_their_line_if_they_have_a_mistake(String yaml, String message) {
    Exception e =
        assertThrows(
            MalformedYamlException.class,
            () -> store(STORE + yaml.replace("/start", "\nstart").replace("/down", "\ndown")));

    assertEquals(folder.resolve("store.yaml") + ":" + message, e.getMessage());
  }

  private List<String> atStart(String yaml) throws Exception {
    StoreVersions versions = store(yaml).mainRole().versions();
    return IntStream.rangeClosed(1, 4).mapToObj(n -> versions.initialVersionOf(n).name()).toList();
  }

  private static LocalProgram command(StoreVersion version) {
    ServerLocation server =
        new ServerLocation("n1", 1, "127.0.0.1", Path.of("/data"), Map.of(), Map.of(), Set.of());
    return version.server().command(new PlaceholderValues(Placeholders.values(server), Map.of()));
  }

  private StoreDescription store(String yaml) throws Exception {
    return StoreDescriptionParser.read(Files.writeString(folder.resolve("store.yaml"), yaml));
  }
}
