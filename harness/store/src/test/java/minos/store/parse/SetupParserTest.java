package minos.store.parse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.cluster.StoreChoices;
import minos.secret.Masker;
import minos.store.description.StoreDescription;
import minos.store.request.FileTemplate;
import minos.yaml.MalformedYamlException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetupParserTest {
  private static final String STORE =
      """
      roles: {db: {count: 3}, keys: {command: keys, faults: none}}
      command: db
      read: {command: "get {key}"}
      write: {command: "put {key} {value}"}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          setup: [{command: 'a {kept.t}'}, {command: b, keep: {t: /t}}] | no earlier step keeps it
          leads: {http: 'GET http://a/', headers: ['Token: {kept.t}']}  | no step of 'setup' keeps it
          arguments: '{kept.t}'~setup: {command: a, keep: {t: /t}}      | 'arguments' is needed before
          setup: {command: a, each: true, keep: {t: /t}}                | drop 'each'
          setup: {command: a, keep: {Token: /t}}                        | use lowercase letters
          setup: {command: a, keep: {t: token}}                         | is not a JSON pointer
          setup: {command: a, each: restart}                            | true, false or start
          setup: {command: a, role: keys, before: db}                   | add 'after: keys'
          """)
  void names_the_line_of_a_mistake(String lines, String advice) {
    String message =
        String.valueOf(
            assertThrows(MalformedYamlException.class, () -> parse(lines.replace('~', '\n')))
                .getMessage());

    assertTrue(message.startsWith("store.yaml:5: ") && message.contains(advice), message);
  }

  @Test
  void does_not_take_the_place_of_a_token_for_the_token() {
    StoreDescription unused = parse("setup: {command: a, keep: {token: /auth/client_token2}}");

    assertEquals("/auth/client_token2", Masker.maskOutput("/auth/client_token2"));
  }

  @Test
  void gives_each_server_its_own_entry_of_a_template() {
    FileTemplate template =
        parse("templates: {a.conf: ['found {id}', 'join {id}']}")
            .mainRole()
            .server()
            .files()
            .templates()
            .getFirst();

    assertEquals(
        List.of("found n1\n", "join n2\n", "join n3\n"),
        Stream.of("1", "2", "3")
            .map(it -> template.fill(Map.of("index", it, "id", "n" + it)))
            .toList());
  }

  private static StoreDescription parse(String lines) {
    return StoreDescriptionParser.read("store.yaml", STORE + lines, Path.of(""), StoreChoices.NONE);
  }
}
