package minos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code .ci/release}, in a repository of its own whose build always fails. */
@EnabledOnOs(OS.LINUX)
@DisplayName("A release")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ReleaseTest {
  private static final String BUILT = "the build begins\n";

  @TempDir private Path home = Path.of(".");

  /** What the script came to. */
  private record Result(int exit, String said) {}

  @BeforeEach
  void make_a_repository() throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/bin/git")), "no git");
    Files.createDirectories(home.resolve(".ci"));
    Files.copy(Path.of("../../.ci/release"), home.resolve(".ci/release"));
    String tools = Files.readString(Path.of("../../.ci/tools"));
    write(".ci/tools", tools.replace("/usr/lib/jvm", home.resolve("jvm").toString()));
    writeJdk("default", "25.0.1");
    write("pom.xml", "<project>\n  <version>1.2.3</version>\n</project>\n");
    write("CHANGELOG.md", "# Changelog\n\n## 1.2.3 - 2026-12-31\n\n- new\n\n## 1.2.2\n");
    write("bin/mvn", "#!/bin/sh\nprintf '" + BUILT.replace("\n", "\\n") + "'\nexit 7\n");
    assertTrue(home.resolve("bin/mvn").toFile().setExecutable(true));
    run("git", "init", "-q");
    commit();
  }

  @Test
  void is_built_where_everything_is_ready() throws Exception {
    assertEquals(new Result(7, BUILT), run(".ci/release"));
  }

  @Test
  void is_refused_with_changes_that_are_not_committed() throws Exception {
    write("new.txt", "");

    assertRefused("files are changed or new (git status); commit them first");
  }

  @Test
  void is_refused_under_a_version_that_the_notes_do_not_have() throws Exception {
    write("CHANGELOG.md", "# Changelog\n\n## 1.2.3 (unreleased)\n");
    commit();

    Result result = run(".ci/release");

    assertEquals(1, result.exit());
    assertTrue(
        result
            .said()
            .startsWith("release: the top section of CHANGELOG.md is '1.2.3 (unreleased)'"),
        result.said());
  }

  @Test
  void is_refused_under_a_version_that_was_released() throws Exception {
    run("git", "tag", "v1.2.3");

    assertRefused("there is a tag v1.2.3 already; raise the version in every pom.xml");
  }

  @Test
  void is_built_with_warnings_as_a_draft() throws Exception {
    write("new.txt", "");

    assertEquals(
        new Result(
            7,
            "release: warning: files are changed or new (git status); commit them first\n" + BUILT),
        run(".ci/release", "--draft"));
  }

  @Test
  void is_refused_before_the_build_without_a_JDK_25() throws Exception {
    writeJdk("default", "24.0.2");
    commit();

    assertRefused(home.resolve("default") + " is no JDK 25 or later; set JAVA_HOME to one");
  }

  @Test
  void is_built_with_another_JDK_if_the_default_is_too_old() throws Exception {
    writeJdk("default", "24.0.2");
    writeJdk("jvm/new", "25");
    write("bin/mvn", "#!/bin/sh\necho $JAVA_HOME\nexit 7\n");
    commit();

    assertEquals(new Result(7, home.resolve("jvm/new") + "\n"), run(".ci/release"));
  }

  private void writeJdk(String folder, String version) throws IOException {
    write(folder + "/release", "JAVA_VERSION=\"" + version + "\"\n");
    write(folder + "/bin/javac", "");
    assertTrue(home.resolve(folder + "/bin/javac").toFile().setExecutable(true));
  }

  private void assertRefused(String why) throws Exception {
    assertEquals(new Result(1, "release: " + why + "\n"), run(".ci/release"));
  }

  private void commit() throws Exception {
    run("git", "add", "-A");
    Result result =
        run("git", "-c", "user.name=t", "-c", "user.email=t@localhost", "commit", "-qm", "all");
    assertEquals(0, result.exit(), result.said());
  }

  private Result run(String... command) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(List.of(command)).directory(home.toFile()).redirectErrorStream(true);
    builder.environment().merge("PATH", home.resolve("bin") + ":", (path, bin) -> bin + path);
    builder.environment().put("JAVA_HOME", home.resolve("default").toString());
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    Process process = builder.start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.waitFor(), said);
  }

  private void write(String name, String content) throws IOException {
    Files.createDirectories(home.resolve(name).getParent());
    Files.writeString(home.resolve(name), content);
  }
}
