package minos.cli.init.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import minos.cli.BadArguments;
import minos.cli.init.project.DescriptionText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CurlCommandTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://localhost:1/set?k=a&v=b",
        "localhost:1/set\\?k=a\\&v=b",
        "'localhost:1/set?k=a&v=b'"
      })
  void takes_the_whole_query_with_or_without_quotes(String url) throws BadArguments {
    assertEquals("/set?k=a&v=b", CurlCommand.of(ToolArguments.split("curl " + url)).path());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-u me:a+b@c localhost:1/a",
        "http://me:a+b%40c@localhost:1/a",
        "-u me:a+b@c you:other@localhost:1/a"
      })
  void logs_in_as_curl_does(String arguments) throws BadArguments {
    assertEquals(
        List.of("Authorization: Basic bWU6YStiQGM="),
        CurlCommand.of(ToolArguments.split("curl " + arguments)).headers());
  }

  @Test
  void finds_key_and_value_in_single_quotes() {
    assertEquals(
        List.of("a", "b"),
        new CurlCommand("PUT", false, 1, "/", List.of(), "{'a':'b'}").candidateTokens());
  }

  @ParameterizedTest
  @CsvSource({
    "-d '' localhost:1/a, POST http",
    "-G -d '' localhost:1/a, GET http",
    "-k https://localhost:1/a, GET https"
  })
  void keeps_the_method_and_scheme_of_curl(String arguments, String start) throws BadArguments {
    DescriptionText text = new DescriptionText();

    CurlCommand.of(ToolArguments.split("curl " + arguments)).writeTo(text, "", "n1");

    assertTrue(text.toString().contains(start + "://n1/a"), text::toString);
  }
}
