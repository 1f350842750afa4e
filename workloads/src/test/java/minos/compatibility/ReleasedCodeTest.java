package minos.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import minos.check.proof.Certificate;
import minos.cli.EmbeddedCommandLine;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the programs and files in {@code src/test/released}. */
@DisplayName("Code written for an earlier version")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class ReleasedCodeTest {
  @TempDir private static Path classes = Path.of(".");
  private static ReleasedCode code = new ReleasedCode(classes);

  @TempDir private Path folder = Path.of(".");

  @BeforeAll
  static void compile() throws IOException {
    code = ReleasedCode.compile(classes);
  }

  @Test
  void runs_as_a_workload() throws Exception {
    ReleasedCode.Result run =
        code.minos(
            folder, "run", "--in", "sim", "--workload", "hot-key", "--time", "10s", "--seed", "1");

    assertEquals(0, run.exitCode(), run::output);
  }

  @Test
  void checks_histories_as_a_model() throws Exception {
    Path jar = jar("Maximum.class", "META-INF/services/minos.model.Model");

    assertEquals(0, check(jar, 3));
    assertEquals(1, check(jar, 2));
  }

  @Test
  void is_listed_as_a_system_under_test() throws Exception {
    ReleasedCode.Result list = code.minos(folder, "list");

    assertEquals(0, list.exitCode(), list::output);
    assertTrue(list.output().contains("my-store"), list::output);
  }

  /** The suite has every key that there was, and names a store description that has every key. */
  @Test
  void may_be_a_suite() {
    String suite = ReleasedCode.SOURCES.resolve("suite.yaml").toString();

    EmbeddedCommandLine.Result list =
        EmbeddedCommandLine.execute(List.of("suite", suite, "--list"));

    assertEquals(0, list.exitCode(), list::text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"NamesOfVersion4", "NamesOfVersion5"})
  void reads_proofs_roles_and_profiles(String program) throws Exception {
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
      Object result =
          loader
              .loadClass(program)
              .getMethod("describe", Certificate.class)
              .invoke(null, new Certificate.InProse("cycle", List.of(), "T1 and T2"));

      assertEquals(
          List.of(
              "cycle: T1 and T2",
              "[n1, n2] true",
              "[panic] BY_KEY sequential",
              "restart; after 'fsync wal'; hold 5 ms; kill"),
          result);
    }
  }

  private int check(Path jar, int read) throws IOException {
    Path history =
        Files.write(
            folder.resolve("history.jsonl"),
            List.of(
                "{\"process\":0,\"type\":\"invoke\",\"f\":\"raise\",\"value\":3}",
                "{\"process\":0,\"type\":\"ok\",\"f\":\"raise\",\"value\":3}",
                "{\"process\":1,\"type\":\"invoke\",\"f\":\"read\"}",
                "{\"process\":1,\"type\":\"ok\",\"f\":\"read\",\"value\":" + read + "}"));
    return EmbeddedCommandLine.execute(
            List.of("check", "--model-jar", "" + jar, "--model", "maximum", "" + history))
        .exitCode();
  }

  private Path jar(String... entries) throws IOException {
    Path jar = folder.resolve("maximum.jar");
    try (OutputStream file = Files.newOutputStream(jar);
        JarOutputStream out = new JarOutputStream(file)) {
      for (String entry : entries) {
        out.putNextEntry(new JarEntry(entry));
        Files.copy(classes.resolve(entry), out);
      }
    }
    return jar;
  }
}
