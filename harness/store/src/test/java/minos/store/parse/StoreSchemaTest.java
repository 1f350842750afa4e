package minos.store.parse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import minos.cluster.StoreChoices;
import minos.json.JsonTrees;
import minos.yaml.MalformedYamlException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@DisplayName("docs/store.schema.json")
@DisplayNameGeneration(ReplaceUnderscores.class)
class StoreSchemaTest {
  private static final Path DOCS = Path.of("..", "..", "docs");
  private static final String STORE = "command: s\nread: {command: r}\nwrite: {command: w}\n";
  private static final String KNOWN = "known keys: ";

  /** A parser answers a key that resembles none of its own with all that it knows. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /properties                 | zzzzzzzz: 1
          /$defs/role/properties      | roles: {a: {zzzzzzzz: 1}}
          /$defs/request/properties   | leads: {zzzzzzzz: 1}
          /$defs/answer/properties    | leads: {command: l, ok: {zzzzzzzz: 1}}
          /$defs/step/properties      | setup: {zzzzzzzz: 1}
          /$defs/start/properties     | start: {zzzzzzzz: 1}
          /$defs/files/properties     | files: {zzzzzzzz: 1}
          /$defs/members/properties   | members: {zzzzzzzz: 1}
          /$defs/fault/properties     | faults: {mine: {zzzzzzzz: 1}}
          /$defs/version/properties   | versions: {a: {zzzzzzzz: 1}}
          /$defs/client/properties    | client: {zzzzzzzz: 1}
          /$defs/tls/properties       | tls: {zzzzzzzz: 1}
          /$defs/workload/properties  | workloads: {mine: {zzzzzzzz: 1}}
          /$defs/promises/properties  | promises: {zzzzzzzz: 1}
          /$defs/events/properties    | events: {zzzzzzzz: 1}
          /$defs/fields/properties    | events: {json: {zzzzzzzz: 1}}
          """)
  void has_exactly_the_keys_that_the_parsers_accept(String place, String line) throws IOException {
    MalformedYamlException e = assertThrows(MalformedYamlException.class, () -> read(STORE + line));

    String message = String.valueOf(e.getMessage());
    assertTrue(message.contains(KNOWN), message);
    String known = message.substring(message.indexOf(KNOWN) + KNOWN.length());
    assertEquals(new TreeSet<>(List.of(known.split(", ", -1))), keys(place));
  }

  @Test
  void has_only_keys_that_the_table_of_all_keys_explains() throws IOException {
    String page = Files.readString(DOCS.resolve("reference/store-descriptions.md"));
    String table = page.substring(page.indexOf("## All keys"), page.indexOf("## Placeholders"));
    Set<String> keys = keys("/properties");

    keys.removeIf(key -> table.contains("`" + key + "`"));

    assertEquals(Set.of(), keys);
  }

  private static void read(String text) throws MalformedYamlException {
    var unused = StoreDescriptionParser.read("store.yaml", text, Path.of("."), StoreChoices.NONE);
  }

  private static Set<String> keys(String place) throws IOException {
    JsonNode schema = JsonTrees.parse(Files.readString(DOCS.resolve("store.schema.json")));
    Set<String> keys = new TreeSet<>();
    schema.at(place).properties().forEach(property -> keys.add(property.getKey()));
    return keys;
  }

  @Test
  void has_no_conversion_that_would_be_sent_as_text() {
    MalformedYamlException e =
        assertThrows(
            MalformedYamlException.class,
            () -> read(STORE + "cas: {command: 'c {old|md5} {new}'}"));
    assertTrue(
        String.valueOf(e.getMessage()).contains("unknown conversion in {old|md5}"), e::getMessage);
  }
}
