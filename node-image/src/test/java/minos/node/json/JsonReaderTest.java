package minos.node.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import minos.node.json.JsonReader.Literal;
import minos.node.json.JsonReader.Located;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("JSON")
@DisplayNameGeneration(ReplaceUnderscores.class)
class JsonReaderTest {
  @Test
  void is_read_with_the_line_of_each_value() {
    Located read = JsonReader.read("f", "{\"a\": [1,\n true, \"x\\u0041\\n\"],\n\"b\":-1.5e3}\n");

    assertEquals(
        new Located(
            1,
            Map.of(
                "a",
                new Located(
                    1,
                    List.of(
                        new Located(1, new Literal("1")),
                        new Located(2, true),
                        new Located(2, "xA\n"))),
                "b",
                new Located(3, new Literal("-1.5e3")))),
        read);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "`` | f:1:1: expected a value",
        "{ | f:1:2: Unexpected end-of-input: expected close marker for Object",
        "[1} | f:1:3: Unexpected close marker '}': expected ']'",
        "{\"a\":1,\"a\":2} | f:1:11: Duplicate Object property \"a\"",
        "01 | f:1:2: Invalid numeric value: Leading zeroes not allowed",
        "NaN | f:1:4: Non-standard token 'NaN'",
        "{} 1 | f:1:4: expected the end",
        "{} // | f:1:4: Unexpected character ('/' (code 47)): maybe a (non-standard) comment?",
      })
  void is_refused_with_line_and_column(String text, String line) {
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> JsonReader.read("f", text));

    assertEquals(line, refused.getMessage());
  }

  @Test
  void of_a_thousand_levels_is_refused_not_followed() {
    IllegalArgumentException refused =
        assertThrows(
            IllegalArgumentException.class, () -> JsonReader.read("f", "[".repeat(100_000)));

    assertEquals(
        "f:1:33: Document nesting depth (33) exceeds the maximum allowed (32)",
        refused.getMessage());
  }
}
