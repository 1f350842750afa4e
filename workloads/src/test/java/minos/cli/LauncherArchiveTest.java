package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import minos.time.Polling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisplayName("The launcher's archive of loaded classes")
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
class LauncherArchiveTest extends LauncherFixture {
  @Test
  void starts_with_the_loaded_classes_of_this_build_only() throws Exception {
    Path program = unpack();
    String minos = program.resolve("bin/minos").toString();
    Path classes = program.resolve("minos-25.0.1.jsa");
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
    Path classes = Files.writeString(program.resolve("minos-25.0.1.jsa"), "classes");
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
    assertTrue(said(start("", minos, "check", "--model", "set")).contains("-check.aot"));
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

  @Test
  void has_taken_the_lock_of_the_archive_before_Java_starts() throws Exception {
    Path program = unpackWithJdkThatMakes("AOTCacheOutput");
    script("bin/find", "sleep 0.5");
    isCi = false;

    said(start("", program.resolve("bin/minos").toString()));

    assertTrue(Files.exists(program.resolve("minos-25.0.1.aot.tmp/began")));
    finishTraining(program.resolve("minos-25.0.1.aot"));
  }

  /** Its training lasts until {@link #finishTraining}. */
  private Path unpackWithJdkThatMakes(String option) throws IOException {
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
    Path lock = Path.of(archive + ".tmp");
    assertTrue(
        Polling.until(Duration.ofSeconds(60), () -> Files.exists(archive) && !Files.exists(lock)));
  }
}
