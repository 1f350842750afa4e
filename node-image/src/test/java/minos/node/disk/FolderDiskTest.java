package minos.node.disk;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import minos.disk.Disk;
import minos.disk.DiskContract;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A folder as a disk")
class FolderDiskTest extends DiskContract {
  @TempDir private Path folder;

  @Override
  protected Disk disk() throws IOException {
    return new FolderDisk(folder.resolve("new"));
  }

  @Override
  protected Disk restarted() throws IOException {
    return disk();
  }

  @Test
  void locks_a_file_for_one_user_at_a_time() throws IOException {
    try (Disk.File first = disk().open("a")) {
      IOException refused = assertThrows(IOException.class, () -> disk().open("a"));

      assertTrue(String.valueOf(refused.getMessage()).contains("in use"), refused::getMessage);
      first.fsync();
    }
  }
}
