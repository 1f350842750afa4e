package minos.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;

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

  @ParameterizedTest
  @ValueSource(strings = {"~", "null", "Null", "NULL"})
  void knows_each_spelling_of_null(String text) {
    assertEquals(new YamlNode.Scalar(1, "", /* isNull= */ true), YamlParser.read("f", text, ""));
  }
}
