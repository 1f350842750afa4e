package minos.systems.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("What the image is built from")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class ImageBuildContextTest {
  @TempDir private Path folder;

  @Test
  void has_a_name_that_stays_while_nothing_changes() throws IOException {
    String fingerprint = ImageBuildContext.fingerprint();

    assertTrue(fingerprint.matches("[0-9a-f]{64}"), fingerprint);
    assertEquals(fingerprint, ImageBuildContext.fingerprint());
  }

  @Test
  @Tag("docker") // jlink takes seconds
  void is_a_folder_with_dockerfile_jar_and_a_runtime_that_runs_it() throws Exception {
    Files.createDirectories(folder.resolve("runtime/left over"));

    ImageBuildContext.write(folder, new HostJavaRuntime(jdkWithoutOtherPrograms(), true));

    assertTrue(Files.readString(folder.resolve("Dockerfile")).contains("FROM ${BASE}"));
    Process help =
        new ProcessBuilder("runtime/opt/java/bin/java", "-jar", "minos-node.jar", "--help")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(help.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, help.waitFor(), said);
    assertTrue(said.contains("--election-timeout-ms"), said);
    try (Stream<Path> libraries = Files.walk(folder.resolve("runtime/usr/lib"))) {
      Set<String> names =
          libraries.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
      assertTrue(names.containsAll(Set.of("libc.so.6", "libresolv.so.2")), names::toString);
    }
  }

  /** The one of this process, with a jlink that finds no program on the path, such as objcopy. */
  private Path jdkWithoutOtherPrograms() throws IOException {
    Path jlink = Path.of(System.getProperty("java.home"), "bin/jlink");
    Path home = folder.resolve("jdk");
    Path wrapper = Files.createDirectories(home.resolve("bin")).resolve("jlink");
    Files.writeString(wrapper, "#!/bin/sh\nPATH=/nowhere exec " + jlink + " \"$@\"\n");
    Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwxr-xr-x"));
    return home;
  }

  @Test
  void has_one_jar_with_the_server_and_all_that_it_needs() throws IOException {
    ImageBuildContext.write(folder, new ImageJavaRuntime.FromImage("some-jdk:21"));

    try (JarFile jar = new JarFile(folder.resolve("minos-node.jar").toFile())) {
      assertNotNull(jar.getEntry("minos/node/NodeMain.class"));
      assertNotNull(jar.getEntry("minos/disk/Disk.class"));
      assertNotNull(jar.getEntry("tools/jackson/core/json/JsonFactory.class"));
    }
  }

  @Test
  void needs_no_Java_of_this_machine_if_another_image_has_one() throws IOException {
    ImageBuildContext.write(folder, new ImageJavaRuntime.FromImage("some-jdk:21"));

    String dockerfile = Files.readString(folder.resolve("Dockerfile"));
    assertTrue(dockerfile.contains("\nFROM some-jdk:21 AS jdk\nRUN \"$JAVA_HOME/bin/jlink\""));
    assertTrue(dockerfile.contains("\nCOPY --from=jdk /runtime /\n"));
    assertFalse(dockerfile.contains("COPY runtime"), dockerfile);
    assertFalse(Files.exists(folder.resolve("runtime")));
  }
}
