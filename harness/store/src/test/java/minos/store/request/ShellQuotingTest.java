package minos.store.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import minos.cluster.StoreChoices;
import minos.store.description.StoreDescription;
import minos.store.parse.StoreDescriptionParser;
import minos.yaml.MalformedYamlException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A placeholder in a shell command")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ShellQuotingTest {
  private static final String VALUE = "a b'c\"d $(echo e) `f` \\g; *";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "printf %s {data}",
        "printf %s '{data}'",
        "printf %s \"{data}\"",
        "printf %s \"$(printf %s {data})\"",
        "true \"'\" \\\"; printf %s {data}",
        "printf %s \"$(true){data}\""
      })
  void reaches_the_program_as_it_is(String script) {
    String filled = new TextTemplate(script).asScript().fill(Map.of("data", VALUE));

    assertEquals(
        new RequestResult.Answer(0, VALUE, ""),
        new CommandRunner(Path.of(".")).run(List.of("sh", "-c", filled), Duration.ofSeconds(30)));
  }

  @Test
  void is_quoted_only_in_the_script_of_a_shell() throws MalformedYamlException {
    String text =
        """
        command: env /bin/bash -e -c 'store {data}' {data}
        read: {command: 'cli -c {data}'}
        write: {command: x}
        """;
    StoreDescription store =
        StoreDescriptionParser.read("store.yaml", text, Path.of(""), StoreChoices.NONE);
    Map<String, String> values = Map.of("data", "a b");

    assertEquals(
        List.of("env", "/bin/bash", "-e", "-c", "store 'a b'", "a b"),
        store.mainRole().server().program().command().stream()
            .map(word -> word.fill(values))
            .toList());
    assertEquals(
        "a b",
        Objects.requireNonNull(store.clients().requests().get("read"))
            .request()
            .templates()
            .getLast()
            .fill(values));
  }
}
