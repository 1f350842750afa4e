package minos.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import minos.node.storage.ServerStorage;
import minos.node.storage.SnapshotStore;
import minos.node.storage.TermAndVoteFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("A disk whose faults a test controls")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class SabotagedDiskTest extends DiskContract {
  private final MemoryDisk memory = new MemoryDisk();
  private final VolatileDisk cache = new VolatileDisk(memory);
  private final List<Long> waits = new ArrayList<>();
  private final SabotagedDisk disk =
      new SabotagedDisk(
          cache,
          "volatile",
          ServerStorage::roleOf,
          point -> {
            throw new Ended(point.label());
          },
          waits::add);

  private static final class Ended extends RuntimeException {
    private static final long serialVersionUID = 1;

    Ended(String point) {
      super(point);
    }
  }

  @Override
  protected Disk disk() {
    return disk;
  }

  @Override
  protected Disk restarted() {
    return new VolatileDisk(memory);
  }

  /** What a server does in its life, in the order in which it does it. */
  private void live() throws IOException {
    try (Disk.File ballot = disk.open(TermAndVoteFile.FILE)) {
      ballot.write(0, bytes("vote"));
      ballot.fsync();
    }
    disk.fsyncFolder();
    try (Disk.File log = disk.open("log-0000000001")) {
      log.write(0, bytes("entry"));
      log.fsync();
    }
    disk.fsyncFolder();
    snapshot(SnapshotStore.LOCAL_TEMP_FILE);
    snapshot(SnapshotStore.RECEIVED_TEMP_FILE);
  }

  private void snapshot(String name) throws IOException {
    try (Disk.File file = disk.open(name)) {
      file.write(0, bytes("state"));
      file.fsync();
    }
    disk.rename(name, SnapshotStore.FILE);
    disk.fsyncFolder();
  }

  @ParameterizedTest
  @EnumSource(DiskCrashPoint.class)
  void ends_the_server_once_at_the_point_that_was_named(DiskCrashPoint point) throws IOException {
    disk.execute("crash " + point.label());

    Ended ended = assertThrows(Ended.class, this::live);

    assertEquals(point.label(), ended.getMessage());
    assertEquals("", disk.execute("report").armed());
    live(); // not a second time
  }

  @Test
  void has_written_nothing_durably_before_an_fsync_and_everything_after_it() throws IOException {
    disk.execute("crash before-ballot-force");
    assertThrows(Ended.class, this::live);
    assertTrue(memory.names().isEmpty() || memory.open(TermAndVoteFile.FILE).size() == 0);

    disk.execute("crash before-log-force");
    assertThrows(Ended.class, this::live);

    assertEquals(4, memory.open(TermAndVoteFile.FILE).size());
    assertTrue(memory.open("log-0000000001").size() == 0);
    disk.execute("crash after-log-force");
    assertThrows(Ended.class, this::live);
    disk.fsyncFolder();
    assertEquals(5, memory.open("log-0000000001").size());
  }

  @Test
  void crashes_nowhere_once_its_crash_point_is_cleared() throws IOException {
    disk.execute("crash before-log-force");
    disk.execute("none");

    live();

    assertEquals("", disk.execute("report").armed());
  }

  @Test
  void delays_each_fsync() throws IOException {
    disk.execute("slow 200");
    live();
    disk.execute("none");
    live();

    assertEquals(List.of(200_000_000L, 200_000_000L, 200_000_000L, 200_000_000L), waits);
    assertEquals(4, disk.execute("report").slowed());
  }

  @Test
  void lets_no_file_grow_when_it_is_full() throws IOException {
    Disk.File file = disk.open("a");
    file.write(0, bytes("abcd"));
    disk.execute("full");

    file.write(0, bytes("ABCD"));
    IOException full = assertThrows(IOException.class, () -> file.write(4, bytes("e")));
    SabotagedDisk.Report seen = disk.execute("none");
    file.write(4, bytes("e"));

    assertEquals("No space left on device", full.getMessage());
    assertEquals(1, seen.failed());
  }

  @Test
  void takes_the_rest_of_a_page_when_it_is_full() throws IOException {
    Disk.File file = disk.open("a");
    file.write(0, bytes("a".repeat(4090)));
    disk.execute("full");

    assertThrows(IOException.class, () -> file.write(4090, bytes("0123456789")));

    assertEquals(4096, file.size());
  }

  @Test
  void fails_one_fsync_when_it_is_broken() throws IOException {
    Disk.File file = disk.open("a");
    disk.execute("fail");

    IOException broken = assertThrows(IOException.class, file::fsync);
    file.fsync();

    assertEquals("Input/output error", broken.getMessage());
    assertEquals(1, disk.execute("report").failed());
  }

  @Test
  void says_what_it_can_be_told() {
    for (String order : List.of("", "burn", "crash", "crash here", "slow", "slow -1", "slow x")) {
      IllegalArgumentException refused =
          assertThrows(IllegalArgumentException.class, () -> disk.execute(order), order);
      assertEquals(1, String.valueOf(refused.getMessage()).lines().count());
    }
  }

  @Test
  void reports_what_it_is_and_does() {
    disk.execute("slow 20");
    disk.execute("full");

    assertEquals(
        new SabotagedDisk.Report("volatile", "in-install", 20, true, 0, 0),
        disk.execute("crash in-install"));
  }
}
