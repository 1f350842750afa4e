package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import minos.check.knossos.FakeKnossos;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Knossos' opinion on runs and suites")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class SecondOpinionTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void is_in_the_report_of_a_run_and_in_its_files_if_it_agrees() throws IOException {
    TestCommandLine.Result result = run(FakeKnossos.classPath());

    assertEquals(0, result.code(), result.out() + result.err());
    assertTrue(result.out().contains("checker Knossos agrees"), result.out());
    assertEquals("agrees", comparison());
    assertTrue(read("report.html").contains("Knossos agrees"));
    assertTrue(Files.readString(folder.resolve("junit.xml")).contains("knossos=agrees"));
  }

  @Test
  void never_lets_a_run_pass_if_it_differs() throws IOException {
    TestCommandLine.Result result = run(FakeKnossos.with("refuses"));

    assertEquals(2, result.code(), result.out() + result.err());
    assertTrue(
        result.out().contains("Minos and Knossos disagree, so one of them is wrong"), result.out());
    assertEquals("differs", comparison());
    assertTrue(Files.readString(folder.resolve("junit.xml")).contains("knossos=differs"));
  }

  @Test
  void makes_a_run_unknown_if_it_cannot_decide() throws IOException {
    TestCommandLine.Result result = run(FakeKnossos.with("hangs"), "--check-budget", "100ms");

    assertEquals(2, result.code(), result.out() + result.err());
    assertTrue(result.out().contains("checker Knossos could not confirm it"), result.out());
    assertEquals("undecided", comparison());
  }

  @Test
  void is_in_the_results_of_each_case_of_a_suite() throws IOException {
    Path suite =
        Files.writeString(
            folder.resolve("s.yaml"),
            "suite: s\nmatrix:\n  - {time: 1s, nodes: 3, faults: none, seed: 1..2}\n");

    TestCommandLine.Result result =
        minos("suite", suite.toString(), FakeKnossos.classPath(), List.of());

    assertEquals(0, result.code(), result.out() + result.err());
    String xml = Files.readString(folder.resolve("junit.xml"));
    assertEquals(2, xml.split("knossos=agrees", -1).length - 1, xml);
  }

  @Test
  void is_missing_before_anything_runs() {
    TestCommandLine.Result result = run("nowhere.jar");

    assertEquals(254, result.code());
    assertEquals(1, result.err().lines().count(), result.err());
    assertTrue(result.err().contains("doctor --fix"), result.err());
    assertFalse(Files.exists(folder.resolve("results/latest")));
  }

  private TestCommandLine.Result run(String classPath, String... more) {
    List<String> options = new ArrayList<>(List.of("--in", "sim", "--time", "1s", "--seed", "1"));
    options.addAll(List.of("--faults", "none"));
    options.addAll(List.of(more));
    return minos("run", "", classPath, options);
  }

  private TestCommandLine.Result minos(
      String command, String file, String classPath, List<String> options) {
    List<String> words = new ArrayList<>(List.of(command));
    if (!file.isEmpty()) {
      words.add(file);
    }
    words.addAll(List.of("--checker", "both", "--knossos-cp", classPath));
    words.addAll(List.of("--results", folder.resolve("results").toString()));
    words.addAll(List.of("--junit-xml", folder.resolve("junit.xml").toString()));
    words.addAll(options);
    return TestCommandLine.withoutDocker().run(words.toArray(String[]::new));
  }

  private String comparison() throws IOException {
    String json = read("verdict.json");
    return json.replaceFirst("(?s).*\"comparison\"\\s*:\\s*\"(\\w+)\".*", "$1");
  }

  private String read(String name) throws IOException {
    return Files.readString(folder.resolve("results/latest").resolve(name));
  }
}
