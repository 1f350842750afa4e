package minos.systems.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import minos.systems.image.HostJavaRuntime.BaseImage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("This machine's Java in the nodes' image")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HostJavaRuntimeTest {
  private static final BaseImage BOOKWORM = new BaseImage("x86_64", 36);

  @TempDir private Path folder;
  private Path home;

  @BeforeEach
  void java_built_for_glibc_2_38() throws IOException {
    home = folder.resolve("java");
    write("bin/java", "ELF GLIBC_2.17 GLIBC_2.34");
    write("lib/server/libjvm.so", "ELF GLIBC_2.2.5 GLIBC_2.38 GLIBC_2.9");
  }

  @Test
  void goes_alone_where_the_base_has_all_that_it_needs() throws IOException {
    assertEquals(
        new HostJavaRuntime(home, false),
        HostJavaRuntime.forBaseImage(new BaseImage("x86_64", 38), home, "Linux", "amd64"));
  }

  @Test
  void takes_its_C_library_along_where_the_base_has_an_older_one() throws IOException {
    assertEquals(
        new HostJavaRuntime(home, true),
        HostJavaRuntime.forBaseImage(BOOKWORM, home, "Linux", "amd64"));
  }

  @Test
  void is_of_no_use_if_it_is_a_Macs() {
    assertEquals(
        "the Java runtime in " + home + " is for Mac OS X", refusal("Mac OS X", "aarch64"));
  }

  @Test
  void is_of_no_use_to_an_engine_with_another_processor() {
    assertEquals(
        "the Java runtime in " + home + " is for aarch64, but Docker runs on x86_64",
        refusal("Linux", "aarch64"));
  }

  @Test
  void is_of_no_use_if_it_is_built_for_musl() throws IOException {
    write("bin/java", "ELF");
    write("lib/server/libjvm.so", "ELF libc.musl-x86_64.so.1");

    assertEquals("the Java runtime in " + home + " does not use glibc", refusal("Linux", "amd64"));
  }

  @Test
  void is_copied_whole_where_it_has_no_jlink() throws IOException {
    write("lib/modules", "all of them");
    write("lib/src.zip", "heavy");
    write("jmods/java.base.jmod", "heavy");

    new HostJavaRuntime(home, false).write(folder.resolve("root"));

    Path copy = folder.resolve("root/opt/java");
    assertEquals("all of them", Files.readString(copy.resolve("lib/modules")));
    assertTrue(Files.isExecutable(copy.resolve("bin/java")));
    assertFalse(Files.exists(copy.resolve("lib/src.zip")));
    assertFalse(Files.exists(copy.resolve("jmods")));
  }

  @Test
  void is_held_against_what_a_container_says_of_itself() {
    assertEquals(Optional.of(BOOKWORM), BaseImage.parse("x86_64\nglibc 2.36\n"));
    assertEquals(Optional.empty(), BaseImage.parse("x86_64\ngetconf: not found\n"));
  }

  private String refusal(String system, String processor) {
    return String.valueOf(
        assertThrows(
                IOException.class,
                () -> HostJavaRuntime.forBaseImage(BOOKWORM, home, system, processor))
            .getMessage());
  }

  private void write(String name, String text) throws IOException {
    Path file = home.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
