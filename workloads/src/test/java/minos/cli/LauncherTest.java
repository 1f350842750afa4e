package minos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The launcher")
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
class LauncherTest extends LauncherFixture {
  @Test
  void builds_before_the_first_start_only() throws Exception {
    assertTrue(said(start()).contains(JAR + " run"));
    assertTrue(said(start()).contains(JAR + " run"));

    assertEquals(1, builds());
  }

  @Test
  void builds_without_lint_and_tests() throws Exception {
    said(start());

    String built = Files.readString(home.resolve("built"));
    assertEquals("-q -B -Dquick -Dmaven.test.skip=true package\n", built);
  }

  @Test
  void builds_again_when_a_source_has_changed() throws Exception {
    said(start());
    Files.setLastModifiedTime(
        home.resolve("workloads/src/main/Main.java"), FileTime.from(Instant.now().plusSeconds(60)));

    said(start());

    assertEquals(2, builds());
  }

  @Test
  void leaves_a_run_that_is_under_way_the_jar_that_it_reads() throws Exception {
    write(JAR, "old");
    Files.setLastModifiedTime(home.resolve(JAR), FileTime.from(Instant.now().minusSeconds(60)));
    script("bin/mvn", "echo new > " + JAR);

    try (InputStream running = Files.newInputStream(home.resolve(JAR))) {
      said(start());

      assertEquals("old", new String(running.readAllBytes(), UTF_8));
    }
    assertEquals("new\n", Files.readString(home.resolve(JAR)));
  }

  @Test
  void builds_once_for_all_that_start_at_the_same_time() throws Exception {
    List<Process> several = Stream.generate(this::start).limit(4).toList();

    for (Process each : several) {
      assertTrue(said(each).contains(JAR + " run"));
    }
    assertEquals(1, builds());
  }

  @Test
  void says_in_a_line_what_is_no_jdk() throws Exception {
    write("jdk/release", "JAVA_VERSION=\"24.0.2\"\n");

    Process old = start();

    assertEquals(
        "minos: MINOS_JAVA_HOME=" + home.resolve("jdk") + " is no JDK 25 or later\n", said(old));
    assertEquals(255, old.waitFor());
    assertFalse(Files.exists(home.resolve("built")));
  }

  @Test
  void takes_what_is_on_the_class_path_of_the_user() throws Exception {
    write("mine/Seats.class", "");
    write("jars/seats.jar", "");

    Process minos = start("mine::jars/*");

    assertTrue(said(minos).contains(JAR + ":mine::jars/* minos.cli.Main run"));
  }

  @Test
  void says_in_a_line_what_on_that_class_path_is_not_there() throws Exception {
    write("mine/Seats.class", "");

    Process minos = start("mine:yours");

    assertTrue(
        said(minos)
            .endsWith(
                "minos: MINOS_CP names yours, which is not there (seen from %s);"
                        .formatted(home.toRealPath())
                    + " correct it, or unset MINOS_CP\n"));
    assertEquals(254, minos.waitFor());
  }

  @Test
  void keeps_the_runs_of_a_clone_beside_itself_or_where_the_user_has_some() throws Exception {
    String beside = said(start());
    Files.createDirectory(home.resolve("results"));

    String here = said(start());

    assertTrue(beside.contains("-Dminos.results=" + home.toRealPath().resolve("results ")), beside);
    assertTrue(here.contains("-Dminos.results=results "), here);
  }

  @Test
  void unpacked_from_an_archive_builds_nothing_and_leaves_results_to_minos() throws Exception {
    Path program = unpack();

    String said = said(start("", program.resolve("bin/minos").toString()));

    assertTrue(said.contains("-jar " + program.toRealPath().resolve("minos.jar") + " run"), said);
    assertTrue(said.contains("-Dminos.suites=" + program.toRealPath().resolve("suites ")), said);
    assertFalse(said.contains("-Dminos.results"), said);
    assertFalse(Files.exists(home.resolve("built")));
  }

  @ParameterizedTest
  @CsvSource({
    "run, false",
    "run --in sim, false",
    "run --in sim --time 30s --nodes 5 --rate 100 --runs 1, false",
    "run --in sim --runs 50, true",
    "run --system x --rate 5000, true",
    "suite store-gate --system x, false",
    "suite smoke, true",
    "suite stores.yaml, false",
    "suite nightly --list, false",
    "shrink latest, false",
    "trace latest, false",
    "check small, false",
    "check small --model register, false",
    "check --model register small, false",
    "check -, true",
    "convert large out.csv, false",
    "check small --check-budget=1h, true",
    "check small stores.yaml, true",
    "check large, true",
    "check opt, true"
  })
  void keeps_C2_for_what_may_take_long(String command, boolean hasC2) throws Exception {
    write("small", "x");
    write("stores.yaml", "defaults: {program: minos.yaml}");
    try (RandomAccessFile sparse = new RandomAccessFile(home.resolve("large").toFile(), "rw")) {
      sparse.setLength(250_000_000);
    }

    String said = said(start("", "sh", "-c", unpack().resolve("bin/minos") + " " + command));

    assertEquals(!hasC2, said.contains("TieredStopAtLevel"), said);
  }

  @Test
  void takes_the_runtime_of_the_archive_unless_the_user_names_another() throws Exception {
    Path program = unpack();
    write("opt/minos/runtime/release", "JAVA_VERSION=\"25\"\n");
    script("opt/minos/runtime/bin/java", "echo \"own java $*\"");
    ProcessBuilder unnamed = command("", program.resolve("bin/minos").toString());
    unnamed.environment().remove("MINOS_JAVA_HOME");

    assertTrue(said(unnamed.start()).startsWith("own java"));
    assertTrue(said(start("", program.resolve("bin/minos").toString())).startsWith("java"));
  }

  @Test
  void begins_the_commands_in_messages_as_the_user_did() throws Exception {
    Path program = unpack();
    Files.createSymbolicLink(home.resolve("bin/minos"), program.resolve("bin/minos"));

    String byPath = said(start("", program.resolve("bin/minos").toString()));
    String byName = said(start("", "env", "minos"));

    assertTrue(byPath.contains("-Dminos.command=" + program.resolve("bin/minos ")), byPath);
    assertTrue(byName.contains("-Dminos.command=minos "), byName);
  }

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
  void leaves_the_collector_to_a_user_who_names_one(String variable) throws Exception {
    String minos = unpack().resolve("bin/minos").toString();
    for (ProcessBuilder command : List.of(command("", minos), command("", minos, "--help"))) {
      command.environment().put(variable, "-Xmx1g -XX:+UseG1GC");

      String said = said(command.start());

      assertTrue(said.startsWith("java") && !said.contains("GC "), said);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-Xunknown", "-Xmx1k"})
  void exits_with_255_if_Java_refuses_the_jar_or_an_option(String option) throws Exception {
    ProcessBuilder command = command(".", unpack().resolve("bin/minos").toString());
    command.environment().put("MINOS_JAVA_HOME", System.getProperty("java.home"));
    command.environment().put("JAVA_TOOL_OPTIONS", option);

    Process minos = command.start();

    assertTrue(said(minos).contains("minos: Java cannot start"));
    assertEquals(255, minos.waitFor());
  }

  @ParameterizedTest
  @CsvSource({"check, 1, 255", "check, 101, 1", "check, 2, 2", "suite, 1, 255"})
  void exits_with_1_only_for_a_violation(String command, int ofJava, int ofLauncher)
      throws Exception {
    isCi = false;
    Path program = unpack();
    write("opt/minos/lib/library.jar", "");
    Files.write(program.resolve("minos-25.0.1.jsa"), HexFormat.of().parseHex("a8ab0bf0"));
    script("jdk/bin/java", "exit " + ofJava);

    assertEquals(ofLauncher, start("", program.resolve("bin/minos").toString(), command).waitFor());
  }

  @Test
  void passes_standard_input_on_to_a_check() throws Exception {
    script("jdk/bin/java", "cat");

    String minos = unpack().resolve("bin/minos").toString();

    assertEquals(
        "a history\n", said(start("", "sh", "-c", "echo a history | " + minos + " check -")));
  }

  @Test
  void asks_a_shim_on_the_path_where_its_jdk_is() throws Exception {
    script("bin/java", "echo '    java.home = " + home.resolve("jdk") + "' >&2");
    ProcessBuilder command = command("", unpack().resolve("bin/minos").toString());
    command.environment().keySet().removeAll(List.of("MINOS_JAVA_HOME", "JAVA_HOME"));

    assertTrue(said(command.start()).startsWith("java "));
  }
}
