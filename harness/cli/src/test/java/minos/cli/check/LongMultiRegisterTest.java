package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import minos.check.hard.HardTransactionGenerator;
import minos.cli.TestCommandLine;
import minos.history.write.JsonLines;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A long history of a multi-register")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LongMultiRegisterTest {
  @TempDir Path folder;

  @ParameterizedTest(name = "reads from the beginning of a transaction: {0}, options {2}: {1}")
  @CsvSource({
    "false, 0, --model multi-register",
    "true,  1, --model multi-register",
    "false, 0, --model multi-register --consistency linearizable",
    "false, 0, ''",
  })
  void is_decided_whoever_names_the_model(boolean readsEarly, int code, String options)
      throws IOException {
    List<String> lines =
        HardTransactionGenerator.of(
                HardTransactionGenerator.Kind.REGISTERS, 3_000, 20, readsEarly, 1)
            .history()
            .ops()
            .stream()
            .map(JsonLines::line)
            .toList();
    Path file = Files.write(folder.resolve("txn.jsonl"), lines);

    TestCommandLine.Result result =
        TestCommandLine.withoutDocker().run(("check " + options + " " + file).split(" +"));

    assertEquals(code, result.code(), result.out() + result.err());
  }
}
