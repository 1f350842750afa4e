package minos.process.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import minos.host.cluster.FileGlob;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Logs of servers that run as processes")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ServerLogCollectorTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void are_copied_with_their_folders() throws IOException {
    Path logs = Files.createDirectories(folder.resolve("logs/old"));
    Path log = Files.writeString(logs.resolve("a.log"), "started");
    Path unused = Files.writeString(logs.resolve("a.data"), "");

    ServerLogCollector.copy(
        List.of(new FileGlob(folder + "/logs/**.log"), new FileGlob(folder + "/none/*.log")),
        folder.resolve("copies"));

    assertEquals("started", Files.readString(folder.resolve("copies/old/a.log")));
    assertFalse(Files.exists(folder.resolve("copies/old/a.data")));
    assertEquals("started", Files.readString(log));
  }

  /** The server has renamed it since the folder was listed. */
  @Test
  void are_left_out_once_they_have_vanished() throws IOException {
    Path log = Files.writeString(folder.resolve("a.log"), "started");
    BasicFileAttributes listed = Files.readAttributes(log, BasicFileAttributes.class);
    Files.delete(log);

    ServerLogCollector collector =
        new ServerLogCollector(new FileGlob(folder + "/*.log"), folder.resolve("copies"));

    assertEquals(FileVisitResult.CONTINUE, collector.visitFile(log, listed));
  }
}
