package minos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import minos.time.Polling;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code minos}, in a home of its own, before a JDK and a Maven that only say so. */
@DisplayName("The launcher")
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
class LauncherTest {
  private static final String JAR = "workloads/target/minos.jar";

  @TempDir Path home;
  private boolean isCi = true;

  @BeforeEach
  void makeHome() throws IOException {
    Files.copy(Path.of("../minos"), home.resolve("minos"));
    write("pom.xml", "");
    write("workloads/pom.xml", "");
    write("workloads/src/main/Main.java", "");
    Files.copy(Path.of("build"), home.resolve("workloads/build"));
    write("jdk/release", "JAVA_VERSION=\"21.0.1\"\n");
    script("jdk/bin/java", "echo \"java $*\"");
    script("bin/mvn", "echo $* >> built", "sleep 0.2", "mkdir -p workloads/target", "touch " + JAR);
  }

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
    write("jdk/release", "JAVA_VERSION=\"17.0.15\"\n");

    Process old = start();

    assertEquals(
        "minos: MINOS_JAVA_HOME=" + home.resolve("jdk") + " is no JDK 21 or later\n", said(old));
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

  @Test
  void starts_with_the_loaded_classes_of_this_build_only() throws Exception {
    Path program = unpack();
    String minos = program.resolve("bin/minos").toString();
    Path classes = program.resolve("minos-21.0.1.jsa");
    Files.write(classes, new byte[] {(byte) 0xa8, (byte) 0xab, 0x0b, (byte) 0xf0});

    said(start("", minos));
    boolean kept = Files.exists(classes);
    FileTime age = Files.getLastModifiedTime(program.resolve("minos.jar"));
    write("opt/minos/minos.jar", "");
    Files.setLastModifiedTime(program.resolve("minos.jar"), age);
    said(start("", minos));

    assertTrue(kept);
    assertFalse(Files.exists(classes));
  }

  @Test
  void keeps_the_loaded_classes_with_the_tools_of_macOS_and_BusyBox() throws Exception {
    Path program = unpack();
    String minos = program.resolve("bin/minos").toString();
    Path classes = Files.writeString(program.resolve("minos-21.0.1.jsa"), "classes");
    script("bin/od", "echo '          f00baba8      '");
    script("bin/find", "exit 1");

    said(start("", minos));
    boolean kept = Files.exists(classes);
    Files.setLastModifiedTime(classes, FileTime.from(Instant.now().minusSeconds(60)));
    script("bin/stat", "case $2 in %Z) echo 2 ;; *) echo 1 ;; esac");
    said(start("", minos));

    assertTrue(kept);
    assertFalse(Files.exists(classes));
  }

  @Test
  void makes_an_AOT_cache_once_and_lets_no_command_wait_for_it() throws Exception {
    Path program = unpackWithJdkThatMakes("AOTCacheOutput");
    String minos = program.resolve("bin/minos").toString();
    ProcessBuilder withOwnOption = command("", minos);
    withOwnOption.environment().put("JAVA_TOOL_OPTIONS", "-Xshare:off");
    isCi = false;

    assertFalse(said(start("", minos)).contains("AOTCache"));
    assertFalse(said(start("", minos)).contains("AOTCache"));
    finishTraining(program.resolve("minos-25.0.1.aot"));
    String said = said(start("", minos));

    assertEquals(1, builds());
    assertTrue(Files.readString(home.resolve("built")).contains("-XX:-AOTRecordTraining"));
    assertTrue(said.contains("-XX:AOTCache=" + program.resolve("minos-25.0.1.aot")), said);
    assertFalse(said.matches("(?s).*[Ss]hare.*"), said);
    assertFalse(said(withOwnOption.start()).contains("AOTCache"));
    said(start("", minos, "check"));
    finishTraining(program.resolve("minos-25.0.1-check.aot"));
    assertTrue(said(start("", minos, "check")).contains("minos-25.0.1-check.aot"));
    assertTrue(said(start("", minos, "check", "--json")).contains("minos-25.0.1.aot"));
  }

  @Test
  void takes_the_older_archive_if_the_JDK_makes_no_AOT_cache() throws Exception {
    Path program = unpackWithJdkThatMakes("ArchiveClassesAtExit");
    isCi = false;
    said(start("", program.resolve("bin/minos").toString()));
    finishTraining(program.resolve("minos-25.0.1.jsa"));

    String said = said(start("", program.resolve("bin/minos").toString()));

    assertTrue(said.contains("minos-25.0.1.jsa") && !said.contains("AOTCache"), said);
  }

  /** Its training lasts until {@link #finishTraining}. */
  private Path unpackWithJdkThatMakes(String option) throws IOException {
    write("jdk/release", "JAVA_VERSION=\"25.0.1\"\n");
    script(
        "jdk/bin/java",
        "for word; do case $word in -XX:" + option + "=*)",
        "while [ -e minos ] && [ ! -e finish ]; do sleep 0.05; done",
        "printf '\\242\\253\\013\\360' > \"${word#*=}\"; echo \"$*\" >> built ;; esac; done",
        "echo \"java $*\"");
    return unpack().toRealPath();
  }

  private void finishTraining(Path archive) throws IOException {
    write("finish", "");
    assertTrue(Polling.until(Duration.ofSeconds(60), () -> Files.exists(archive)));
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
    "check small, false",
    "check small --model register, false",
    "check small --check-budget=1h, true",
    "check small large, true",
    "check large, true",
    "check opt, true"
  })
  void keeps_C2_for_what_may_take_long(String command, boolean hasC2) throws Exception {
    write("small", "x");
    write("large", "x".repeat(3_000_000));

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

  @Test
  void tries_the_start_only_if_something_is_unusual() throws Exception {
    isCi = false;
    Path program = unpack();
    String minos = program.resolve("bin/minos").toString();
    write("opt/minos/lib/library.jar", "");
    Files.write(program.resolve("minos-21.0.1.jsa"), HexFormat.of().parseHex("a8ab0bf0"));
    script("jdk/bin/java", "exit 1");

    assertEquals(1, start("", minos).waitFor(), "a violation");
    assertEquals(255, start("", "env", "CI=true", minos).waitFor());
    assertEquals(255, start("", "env", "_JAVA_OPTIONS=-Xmx1k", minos).waitFor());
    assertEquals(255, start("", "sh", "-c", "ulimit -d 500000; " + minos).waitFor());
    write("opt/minos/lib/library.jar", "damaged");
    write("opt/minos/minos-21.0.1.jsa.tmp/began", "");
    assertEquals(255, start("", minos).waitFor());
  }

  private Path unpack() throws IOException {
    write("opt/minos/minos.jar", "");
    Path launcher = home.resolve("opt/minos/bin/minos");
    Files.createDirectory(launcher.getParent());
    Files.copy(Path.of("../minos"), launcher);
    return home.resolve("opt/minos");
  }

  private Process start() {
    return start("");
  }

  private Process start(String classPath) {
    return start(classPath, "sh", "minos");
  }

  private Process start(String classPath, String... minos) {
    try {
      return command(classPath, minos).start();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private ProcessBuilder command(String classPath, String... minos) {
    List<String> words = new ArrayList<>(List.of(minos));
    words.add("run");
    ProcessBuilder command = new ProcessBuilder(words).directory(home.toFile());
    command.environment().keySet().removeIf(name -> name.matches("CI|.*JAVA.*_OPTIONS"));
    // Otherwise each start would leave a process that makes the archive of classes.
    command.environment().put("CI", isCi ? "true" : "");
    command.environment().put("MINOS_CP", classPath);
    command.environment().put("MINOS_JAVA_HOME", home.resolve("jdk").toString());
    command.environment().merge("PATH", home.resolve("bin") + ":", (path, bin) -> bin + path);
    return command.redirectErrorStream(true);
  }

  private static String said(Process process) throws IOException {
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }

  private long builds() throws IOException {
    return Files.readAllLines(home.resolve("built")).size();
  }

  private void script(String name, String... lines) throws IOException {
    write(name, "#!/bin/sh\n" + String.join("\n", lines) + "\n");
    assertTrue(home.resolve(name).toFile().setExecutable(true));
  }

  private void write(String name, String content) throws IOException {
    Files.createDirectories(home.resolve(name).getParent());
    Files.writeString(home.resolve(name), content);
  }
}
