package minos.host.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The content of a disk")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DiskContentTest {
  @TempDir private Path folder = Path.of(".");

  private DiskContent with(String text) throws IOException {
    Files.writeString(Files.createDirectories(folder.resolve("wal")).resolve("0.log"), text);
    return DiskContent.scanFolder(folder);
  }

  @Test
  void counts_what_was_appended_and_what_of_it_was_lost() throws IOException {
    DiskContent start = with("h".repeat(512));
    DiskContent before = with("h".repeat(512) + "x".repeat(1_000));

    assertEquals(0, start.bytesWrittenSince(start));
    assertEquals(1_000, before.bytesWrittenSince(start));
    assertEquals(700, before.lostBytes(with("h".repeat(512) + "x".repeat(300)), start));
  }

  @Test
  void counts_writes_into_a_file_that_was_allocated_in_advance() throws IOException {
    DiskContent before = with("x".repeat(1_024) + "\0".repeat(9_000));

    assertEquals(1_024, before.bytesWrittenSince(DiskContent.EMPTY));
    assertEquals(
        512, before.lostBytes(with("x".repeat(512) + "\0".repeat(9_512)), DiskContent.EMPTY));
  }

  @Test
  void takes_an_overwritten_block_for_lost_only_if_it_is_as_at_the_start() throws IOException {
    DiskContent start = with("a".repeat(1_024));
    DiskContent before = with("b".repeat(1_024));

    assertEquals(512, before.lostBytes(with("a".repeat(512) + "c".repeat(512)), start));
  }
}
