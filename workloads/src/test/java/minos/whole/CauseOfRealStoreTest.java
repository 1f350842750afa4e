package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import minos.cli.EmbeddedCommandLine;
import minos.systems.InstalledInterpreter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A run of a server whose writes Minos follows")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class CauseOfRealStoreTest {
  private static final Path STORE =
      Path.of("src/test/programs/failing/record_forms.py").toAbsolutePath();

  @TempDir private Path folder = Path.of(".");

  @ParameterizedTest(name = "{0}, {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          plain      | no-sync       | 1 | n1 lost it in a power loss        | Minos saw no values
          split      | no-sync       | 1 | with 0 of 1 copies synced         | Minos saw no values
          plain      | none          | 1 | restarted, and answered without   | not seen
          compressed | none          | 1 | Minos saw no values in files      | not seen
          encrypted  | no-sync       | 1 | Minos saw no values in files      | not seen
          mapped     | none          | 1 | Minos saw no values in files      | not seen
          plain      | unsynced-meta | 2 | write meta.new, rename meta.new   | copies synced
          """)
  void says_only_what_it_saw(String form, String bug, int exitCode, String said, String notSaid)
      throws IOException {
    Path script =
        Files.writeString(
            folder.resolve("faults.json"),
            """
            {"faults": [{"fault": "power-loss-n1", "askedNanos": 900000000, "healedNanos": 1000000000}]}
            """);

    EmbeddedCommandLine.Result result = run(form, bug, "--fault-script=" + script);

    String text = result.text().replaceAll("\\s+", " ");
    assertEquals(exitCode, result.exitCode(), result::text);
    assertTrue(text.contains(said), result::text);
    assertFalse(text.contains(notSaid), result::text);
  }

  @ParameterizedTest
  @CsvSource({"short, 0", "16-bit, 1", "5-digit, 1"})
  void lets_a_store_refuse_large_numbers_but_not_alter_them(String form, int exitCode)
      throws IOException {
    EmbeddedCommandLine.Result result = run(form, "none", "--faults=none");

    assertEquals(exitCode, result.exitCode(), result::text);
  }

  private EmbeddedCommandLine.Result run(String form, String bug, String faults)
      throws IOException {
    Path store =
        Files.writeString(
            folder.resolve("store.yaml"),
            """
            command: %s %s {client} {data} %s %s
            ports: [client]
            read: {http: "GET http://127.0.0.1:{client}/{key}"}
            write: {http: "PUT http://127.0.0.1:{client}/{key}", body: "{value}", fail: 400}
            """
                .formatted(InstalledInterpreter.needed("python3"), STORE, form, bug));
    return EmbeddedCommandLine.execute(
        List.of(
            "run",
            "--program=" + store,
            "--nodes=1",
            "--time=1500ms",
            "--recovery=3s",
            "--keys=20",
            faults,
            "--results=" + folder.resolve("results")));
  }
}
