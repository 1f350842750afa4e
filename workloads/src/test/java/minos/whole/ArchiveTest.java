package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What {@code mvn package} made, for a user who did not install it. Needs no engine. */
@Tag("docker")
@EnabledOnOs(OS.LINUX)
@DisplayName("The archive")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchiveTest {
  private static final String SUITE =
      """
      suite: short
      matrix:
        - workload: register
          in: process
          faults: kill
          time: 5s
      """;

  private Path program = Path.of(".");
  private Path home = Path.of(".");
  private List<String> unpacked = List.of();
  private Installation installed = new Installation(program, home);

  /** Once, since the first start of an installation takes seconds. */
  @BeforeAll
  void unpack(@TempDir Path folder) throws Exception {
    installed = Installation.in(folder);
    program = installed.program();
    home = installed.home();
    unpacked = files(program);
  }

  @Test
  @Tag("nightly")
  void runs_for_a_user_who_cannot_write_to_it() throws Exception {

    Installation.Result version = installed.minos(home, "--version");
    Installation.Result run =
        installed.minos(home, "run", "--in", "sim", "--time", "5s", "--seed", "1");
    boolean isReported = Files.exists(home.resolve("results/latest/report.html"));
    Installation.Result check =
        installed.minos(home, "check", program + "/docs/tutorial/history.jsonl");
    Installation.Result suite = installed.minos(home, "suite", "regression", "--shard", "1/30");

    assertTrue(version.said().startsWith("minos " + version()), version.said());
    assertEquals(0, run.exit(), run.said());
    assertTrue(isReported, "no report.html");
    assertTrue(run.said().contains("repeat  " + program.resolve("bin/minos run")), run.said());
    assertEquals(1, check.exit(), check.said());
    assertEquals(0, suite.exit(), suite.said());
    assertTrue(Files.exists(home.resolve("results/latest/verdict.json")));
    assertEquals(unpacked, files(program));
  }

  @Test
  @Tag("nightly")
  void tests_the_example_store_by_a_suite() throws Exception {
    Path suite = Files.writeString(home.resolve("short.yaml"), SUITE);
    String store = program.resolve("docs/programs/store.yaml").toString();

    Installation.Result result =
        installed.minos(
            home,
            "suite",
            suite.toString(),
            "--system",
            "exec",
            "--program",
            store,
            "--nodes",
            "1",
            "--report",
            "report");

    assertEquals(0, result.exit(), result.said());
    assertTrue(Files.readString(home.resolve("report/index.html")).contains("register"));
    assertTrue(Files.readString(home.resolve("report/junit.xml")).contains("failures=\"0\""));
  }

  @Test
  void keeps_runs_in_a_temporary_folder_where_the_current_one_cannot_be_written() throws Exception {
    Installation.Result run =
        installed.minos(program, "run", "--in", "sim", "--time", "5s", "--seed", "1");
    Installation.Result latest = installed.minos(program, "results");

    assertEquals(0, run.exit(), run.said());
    String place = home.resolve("minos-results-").toString();
    assertTrue(run.said().contains("results go to " + place), run.said());
    assertTrue(latest.said().contains("1 run"), latest.said());
  }

  @Test
  void has_every_file_that_its_manual_links_to() throws IOException {
    Pattern relativeLink = Pattern.compile("]\\(([^)#:]+)[#)]");
    List<Path> missing = new ArrayList<>();
    try (Stream<Path> docs = Files.walk(program.resolve("docs"))) {
      for (Path page : Stream.concat(docs, Stream.of(program.resolve("README.md"))).toList()) {
        if (page.toString().endsWith(".md")) {
          relativeLink
              .matcher(Files.readString(page))
              .results()
              .map(link -> page.resolveSibling(link.group(1)))
              .filter(Files::notExists)
              .forEach(missing::add);
        }
      }
    }

    assertEquals(List.of(), missing);
  }

  @Test
  void has_every_library_that_it_needs_and_the_licence_of_each() throws Exception {
    String licences = Files.readString(program.resolve("licences/THIRD-PARTY.txt"));
    try (JarFile jar = new JarFile(program.resolve("minos.jar").toFile())) {
      String classPath = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      for (String library : classPath.split(" ", -1)) {
        String name = library.replaceFirst("lib/(.*?)-\\d.*", "$1");
        assertTrue(Files.exists(program.resolve(library)), library);
        assertTrue(
            name.startsWith("minos-") || licences.contains("\n" + name + " "),
            name + " is not in src/archive/THIRD-PARTY.txt");
      }
    }
  }

  @Test
  @Tag("nightly")
  @Tag("release")
  void has_a_sister_that_is_one_jar_with_all_commands_suites_and_the_image_of_the_nodes()
      throws Exception {
    Path jar =
        Files.copy(Installation.newest("minos-\\d[\\d.]*\\.jar"), home.resolve("minos-0.jar"));

    Installation.Result run =
        installed.java(jar, "run", "--in", "sim", "--time", "5s", "--seed", "1");
    Installation.Result suite = installed.java(jar, "suite", "smoke", "--list");
    Installation.Result flaws = installed.java(jar, "flaws");

    assertEquals(0, run.exit(), run.said());
    assertTrue(run.said().contains("repeat  java -jar " + jar + " run"), run.said());
    assertEquals(0, suite.exit(), suite.said());
    assertTrue(suite.said().contains(" run --system raft-kv --workload lock"), suite.said());
    assertEquals(0, flaws.exit(), flaws.said());
    try (JarFile content = new JarFile(jar.toFile())) {
      assertTrue(content.getEntry("minos/node/minos-node.jar") != null);
    }
  }

  private String version() {
    return program.getFileName().toString().replace("minos-", "");
  }

  private static List<String> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.map(Path::toString).sorted().toList();
    }
  }
}
