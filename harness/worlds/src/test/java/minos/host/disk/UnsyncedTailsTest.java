package minos.host.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A torn write after a power loss")
@DisplayNameGeneration(ReplaceUnderscores.class)
class UnsyncedTailsTest {

  @TempDir private Path folder = Path.of(".");

  /** Underscores stand for zeros. */
  private String torn(String before, String after) throws Exception {
    Path log = Files.writeString(folder.resolve("log"), before.replace('_', '\0'));
    UnsyncedTails tails = UnsyncedTails.snapshotOf(folder);
    Files.writeString(log, after.replace('_', '\0'));
    long unused = tails.restorePartly(folder);
    return Files.readString(log).replace('\0', '_');
  }

  @Test
  void keeps_whole_pages_but_not_all_of_the_lost_end() throws Exception {
    String synced = "s".repeat(4094);

    assertEquals(synced + "ab", torn(synced + "abc", synced));
    assertEquals(synced + "ab____", torn(synced + "abc___", synced + "______"));
    assertEquals("", torn("4711", ""));
  }

  @Test
  void leaves_a_file_alone_that_has_lost_nothing_or_not_only_its_end() throws Exception {
    assertEquals("synced;abc", torn("synced;abc", "synced;abc"));
    assertEquals("old;", torn("new;abc", "old;"));
  }
}
