package minos.docker.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The archive that an image is built from")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class BuildContextArchiveTest {
  @TempDir private Path temp;

  @Test
  void has_every_file_with_its_content_its_links_and_what_can_be_executed() throws IOException {
    String longName = "x".repeat(60) + "/" + "y".repeat(60);
    Path context = Files.createDirectory(temp.resolve("context"));
    Path program = write(context.resolve("runtime/bin/java"), "program");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    write(context.resolve(longName), "text");
    Files.createSymbolicLink(context.resolve("link"), Path.of("runtime/bin/java"));
    Path archive = temp.resolve("context.tar");

    BuildContextArchive.write(context, archive);

    assertEquals(
        List.of(
            "link -> runtime/bin/java",
            "runtime/",
            "runtime/bin/",
            "runtime/bin/java 755 program",
            "x".repeat(60) + "/",
            longName + " 644 text"),
        entries(archive));
  }

  private static Path write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private static List<String> entries(Path archive) throws IOException {
    List<String> entries = new ArrayList<>();
    try (InputStream in = Files.newInputStream(archive);
        TarArchiveInputStream tar = new TarArchiveInputStream(in)) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        String name = entry.getName();
        if (entry.isSymbolicLink()) {
          entries.add(name + " -> " + entry.getLinkName());
        } else if (entry.isDirectory()) {
          entries.add(name);
        } else {
          String text = new String(tar.readAllBytes(), StandardCharsets.UTF_8);
          entries.add("%s %o %s".formatted(name, entry.getMode() & 0777, text));
        }
      }
    }
    return entries;
  }
}
