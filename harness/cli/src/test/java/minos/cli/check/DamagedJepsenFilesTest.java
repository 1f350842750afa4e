package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import minos.cli.TestCommandLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Of Jepsen's files")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DamagedJepsenFilesTest {
  @TempDir private Path folder = Path.of(".");

  @ParameterizedTest
  @CsvSource({"2, 1", "1, 254"})
  void an_unreadable_one_hides_no_violation_and_is_no_pass(int read, int code) throws IOException {
    Files.writeString(folder.resolve("a.edn"), "{:process 0}\n{:process 1}\n");
    Files.writeString(
        folder.resolve("b.edn"), CheckedText.edn("0 write 1; 0 read nil > ok " + read));

    assertEquals(code, TestCommandLine.withoutDocker().run("check", folder.toString()).code());
  }

  @Test
  void the_binary_one_is_refused_with_a_pointer() throws IOException {
    CheckedText.of(folder.resolve("test.jepsen"), null, "JEPSEN\0\0\0\1")
        .assertIs(254, "history.edn");
  }

  @Test
  void a_log_in_JSON_has_no_line_that_is_skipped_in_silence() throws IOException {
    String log =
        Files.readString(Path.of("src/test/resources/recorded/reported/log-as-json/jepsen.log"));

    CheckedText.of(folder.resolve("jepsen.log"), null, log.replaceFirst(":ok.*", ":o"))
        .assertIs(254, "jepsen.log:3:");
  }

  @Test
  void the_logs_of_nodes_are_no_histories_in_a_run_that_ended_early() throws IOException {
    Path node = Files.createDirectories(folder.resolve("20240101T100000.000Z/n1"));
    Files.writeString(node.resolve("db.log"), "cannot start\n");
    Files.writeString(
        node.resolveSibling("jepsen.log"), "WARN [main] jepsen.core: Test crashed!\n");

    assertEquals(2, TestCommandLine.withoutDocker().run("check", folder.toString()).code());
  }
}
