package minos.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The parser of YAML")
@DisplayNameGeneration(ReplaceUnderscores.class)
class YamlParserTest {
  @Test
  void reads_an_emoji_at_any_place_in_its_buffer() {
    for (int length = 1000; length < 1050; length++) {
      String text = "x".repeat(length) + "😀";

      assertEquals(new YamlNode.Scalar(1, text), YamlParser.read("f", text, ""));
    }
  }

  @Test
  void keeps_digits_with_a_leading_zero_as_they_are() {
    assertEquals(new YamlNode.Scalar(1, "02643819"), YamlParser.read("f", "02643819", ""));
  }

  @Test
  void takes_a_quoted_null_for_a_string() {
    assertEquals(new YamlNode.Scalar(1, "null"), YamlParser.read("f", "'null'", ""));
  }

  @Test
  void names_the_line_that_lacks_a_colon() {
    assertEquals("f:2: invalid YAML: could not find expected ':'", refusal("a: 1\nb\n\nc: 3\n"));
  }

  @Test
  void refuses_nesting_that_would_overflow_the_stack() {
    assertEquals(
        "f:1: more than 500 nested lists and mappings, the limit", refusal("[".repeat(20_000)));
  }

  private static String refusal(String text) {
    return String.valueOf(
        assertThrows(MalformedYamlException.class, () -> YamlParser.read("f", text, ""))
            .getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"~", "null", "Null", "NULL"})
  void knows_each_spelling_of_null(String text) {
    assertEquals(new YamlNode.Scalar(1, "", /* isNull= */ true), YamlParser.read("f", text, ""));
  }
}
