package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import minos.cli.TestCommandLine;
import minos.local.LocalProgram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A model program")
@DisplayNameGeneration(ReplaceUnderscores.class)
class OwnModelInputTest {
  private static final String MODEL =
      """
      import json, sys
      for line in sys.stdin:
          q = json.loads(line)
          f, state, value, result = q["f"], q["state"], q["value"], q.get("result")
          if f == "acquire": fits, state = state is None, q["process"]
          if f == "release": fits, state = state == q["process"], None
          if f == "cas": fits = result == (state == value[0])
          if f == "put": fits, state = True, {"Value": value["Value"], "Rev": value["Rev"]}
          if f == "get": fits = result == state
          print(json.dumps({"state": state} if fits else "impossible"), flush=True)
      """;

  @TempDir private Path folder = Path.of(".");

  @ParameterizedTest
  @CsvSource({"1, linearizable, 0", "0, linearizable, 1", "1, sequential, 0", "0, sequential, 1"})
  void gets_the_process_also_of_equal_calls(int last, String level, int code) throws IOException {
    String history = ok(0, "acquire") + ok(0, "release") + ok(1, "acquire") + ok(last, "release");

    assertExit(code, history, "--consistency", level);
  }

  @Test
  void gets_the_recorded_client_after_a_call_without_an_answer() throws IOException {
    assertExit(
        0,
        """
        [{"ClientId": 4, "Input": {"Op": "acquire"}, "Call": 0, "Return": null},
         {"ClientId": 4, "Input": {"Op": "release"}, "Call": 5, "Return": 6}]
        """);
  }

  @ParameterizedTest
  @CsvSource({"7, 0", "null, 1"})
  void gets_a_refused_cas(String expected, int code) throws IOException {
    assertExit(
        code,
        """
        {"process": 0, "type": "invoke", "f": "cas", "value": [%s, 2]}
        {"process": 0, "type": "ok", "f": "cas", "value": false}
        """
            .formatted(expected));
    assertExit(
        code,
        """
        [{"Input": {"Op": "cas", "Value": [%s, 2]}, "Output": {"Ok": false}, "Call": 0, "Return": 1}]
        """
            .formatted(expected));
  }

  @ParameterizedTest
  @CsvSource({"2, 0", "0, 1"})
  void gets_whole_records(int revision, int code) throws IOException {
    assertExit(
        code,
        """
        [{"Input": {"Op": "put", "Value": "x", "Rev": 2}, "Call": 0, "Return": 1},
         {"Input": {"Op": "get"}, "Output": {"Value": "x", "Rev": %d}, "Call": 2, "Return": 3}]
        """
            .formatted(revision));
  }

  private static String ok(int process, String f) {
    return "{:type :invoke, :f :%2$s, :process %1$d}%n{:type :ok, :f :%2$s, :process %1$d}%n"
        .formatted(process, f);
  }

  private void assertExit(int code, String history, String... options) throws IOException {
    assumeTrue(LocalProgram.find("python3").isPresent());
    Path model = Files.writeString(folder.resolve("model.py"), MODEL);
    Path file = Files.writeString(folder.resolve("history"), history);
    Stream<String> words =
        Stream.of("check", file.toString(), "--model-program", "python3 " + model);

    TestCommandLine.Result result =
        TestCommandLine.withoutDocker()
            .run(Stream.concat(words, Stream.of(options)).toArray(String[]::new));

    assertEquals(code, result.code(), result.err() + result.out());
  }
}
