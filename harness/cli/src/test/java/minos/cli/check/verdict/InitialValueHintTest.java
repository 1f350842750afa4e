package minos.cli.check.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import minos.cli.TestCommandLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A history of objects that did not begin empty")
@DisplayNameGeneration(ReplaceUnderscores.class)
class InitialValueHintTest {
  @TempDir private Path folder = Path.of(".");

  @ParameterizedTest
  @CsvSource({
    "0, 0, 0",
    "5, 5, 5",
    "-1, -1, -1",
    "'\"\"', '\"\"', ''''''",
    "'\"a b\"', '\"a b\"', '''a b'''"
  })
  void is_refused_with_the_option_that_explains_it(String json, String shown, String typed)
      throws IOException {
    String file = file(read("x", json), write("x", "3"), read("x", "3"));

    assertEquals(
        "If the initial value was %s, add --initial %s: the history is then linearizable."
                .formatted(shown, typed)
            + " a value out of nowhere on key x: process 0 read %s (ops 0-1), but nobody had written %s before."
                .formatted(shown, shown),
        refusal(file));
    assertEquals(
        0,
        TestCommandLine.withoutDocker()
            .run("check", "--initial", typed.replace("'", ""), file)
            .code());
  }

  @Test
  void may_have_something_else_wrong_with_it() throws IOException {
    String file =
        file(read("x", "0"), write("x", "3"), write("x", "4"), read("x", "4"), read("x", "3"));

    assertEquals(
        "a value out of nowhere on key x: process 0 read 0 (ops 0-1), but nobody had written 0"
            + " before. If the initial value was 0, add --initial 0, but this violation remains:"
            + " stale read on key x: process 0 read 3 (ops 8-9), although process 0 wrote 4 (ops"
            + " 4-5), before that read began.",
        refusal(file));
  }

  @Test
  void is_not_suspected_where_another_beginning_explains_nothing() throws IOException {
    String late = file(write("x", "3"), read("x", "0"));
    String other = file(read("x", "0"), write("x", "3"), read("y", "null"), write("y", "3"));
    String text = file(read("x", "\"5\""), write("x", "3"));

    assertFalse(refusal(late).contains("--initial"), "it was overwritten in any case");
    assertFalse(refusal(other).contains("--initial"), "the other object began with nil");
    assertFalse(refusal(text).contains("--initial"), "the option would take it for a number");
  }

  /** What stands between the verdict's line and the table. */
  private static String refusal(String file) {
    TestCommandLine.Result result = TestCommandLine.withoutDocker().run("check", file);
    assertEquals(1, result.code(), result.out() + result.err());
    return result
        .out()
        .lines()
        .skip(1)
        .takeWhile(line -> !line.contains("the smallest contradiction"))
        .map(String::strip)
        .collect(Collectors.joining(" "));
  }

  private static List<String> write(String key, String value) {
    return operation(key, "write", value, value);
  }

  private static List<String> read(String key, String value) {
    return operation(key, "read", "null", value);
  }

  private static List<String> operation(String key, String f, String argument, String result) {
    String line = "{\"process\":0,\"type\":\"%s\",\"f\":\"%s\",\"key\":\"%s\",\"value\":%s}";
    return List.of(
        line.formatted("invoke", f, key, argument), line.formatted("ok", f, key, result));
  }

  @SafeVarargs
  private String file(List<String>... operations) throws IOException {
    List<String> lines = new ArrayList<>();
    for (List<String> operation : operations) {
      lines.addAll(operation);
    }
    return Files.write(Files.createTempFile(folder, "history", ".jsonl"), lines).toString();
  }
}
