package minos.node.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import minos.disk.FailingDisk;
import minos.disk.MemoryDisk;
import minos.disk.VolatileDisk;
import minos.node.disk.FolderDisk;
import minos.node.storage.SnapshotStore.SnapshotWriteException;
import minos.raft.EntryId;
import minos.raft.Membership;
import minos.raft.NodeId;
import minos.raft.RaftRules;
import minos.raft.SnapshotMetadata;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A store of snapshots")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SnapshotStoreTest {
  private final VolatileDisk disk = new VolatileDisk(new MemoryDisk());

  private static SnapshotMetadata mark(long index) {
    return new SnapshotMetadata(new EntryId(2, index), Membership.of(List.of(new NodeId("n1"))));
  }

  private static byte[] state(long index) {
    byte[] state = new byte[3000];
    new SplittableRandom(index).nextBytes(state);
    return state;
  }

  private static void write(SnapshotStore store, long index) throws IOException {
    store.begin(mark(index));
    store.append(state(index));
    assertEquals(mark(index), store.finish());
  }

  private static byte[] stateIn(SnapshotStore store) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    store.newest().orElseThrow().readState(out::writeBytes);
    return out.toByteArray();
  }

  private static byte[] file(SnapshotStore store) throws IOException {
    SnapshotFile file = store.newest().orElseThrow();
    return file.read(0, (int) file.size());
  }

  private static Optional<SnapshotMetadata> newest(SnapshotStore store) {
    return store.newest().map(SnapshotFile::metadata);
  }

  /** "As well as any prior snapshot" (§7): one is enough. */
  @Test
  void keeps_the_newest_and_nothing_else() throws IOException {
    SnapshotStore store = SnapshotStore.open(disk, RaftRules.OF_THE_PAPER);
    write(store, 5);
    write(store, 9);
    write(store, 7);

    SnapshotStore reopened = SnapshotStore.open(disk, RaftRules.OF_THE_PAPER);

    assertEquals(Optional.of(mark(9)), newest(reopened));
    assertArrayEquals(state(9), stateIn(reopened));
    assertEquals(1, disk.names().size());
  }

  @Test
  void after_a_power_failure_holds_what_was_finished_whole() throws IOException {
    for (long seed = 1; seed <= 200; seed++) {
      VolatileDisk volatileDisk = new VolatileDisk(new MemoryDisk());
      SnapshotStore store = SnapshotStore.open(volatileDisk, RaftRules.OF_THE_PAPER);
      write(store, 5);
      store.begin(mark(9));
      store.append(state(9));
      volatileDisk.crash(new SplittableRandom(seed));

      SnapshotStore reopened = SnapshotStore.open(volatileDisk, RaftRules.OF_THE_PAPER);

      assertEquals(Optional.of(mark(5)), newest(reopened));
      assertArrayEquals(state(5), stateIn(reopened));
    }
  }

  @Test
  void may_hold_nothing_after_a_power_failure_if_a_bug_leaves_out_the_fsync() throws IOException {
    RaftRules broken =
        new RaftRules() {
          @Override
          public boolean fsyncsSnapshots() {
            return false;
          }
        };
    int lost = 0;
    for (long seed = 1; seed <= 20; seed++) {
      VolatileDisk volatileDisk = new VolatileDisk(new MemoryDisk());
      write(SnapshotStore.open(volatileDisk, broken), 5);
      volatileDisk.crash(new SplittableRandom(seed));
      try {
        SnapshotStore.open(volatileDisk, broken);
      } catch (SnapshotCorruptedException e) {
        lost++;
      }
    }

    assertTrue(lost > 0);
  }

  @Test
  void returns_to_an_older_snapshot_if_a_bug_lets_it_replace_the_newest() throws IOException {
    RaftRules broken =
        new RaftRules() {
          @Override
          public boolean replacesSnapshot(long newestIndex, long index) {
            return true;
          }
        };
    SnapshotStore store = SnapshotStore.open(disk, broken);
    write(store, 9);
    write(store, 7);

    assertEquals(Optional.of(mark(7)), newest(store));
  }

  @Test
  void receives_a_snapshot_in_chunks(@TempDir Path folder) throws IOException {
    SnapshotStore sender =
        SnapshotStore.open(new FolderDisk(folder.resolve("sender")), RaftRules.OF_THE_PAPER);
    write(sender, 3);
    write(sender, 5);
    byte[] file = file(sender);
    SnapshotStore store =
        SnapshotStore.open(new FolderDisk(folder.resolve("receiver")), RaftRules.OF_THE_PAPER);
    write(store, 2);

    for (int from = 0; from < file.length; from += 100) {
      byte[] part = sender.newest().orElseThrow().read(from, 100);
      assertEquals(from + part.length, store.storeChunk(from, part));
    }
    boolean right = store.finishReceived(mark(5));

    assertTrue(right);
    assertArrayEquals(state(5), stateIn(store));
    assertArrayEquals(file, file(store), "to the byte");
  }

  @Test
  void says_where_the_next_chunk_must_begin() throws IOException {
    SnapshotStore store = SnapshotStore.open(disk, RaftRules.OF_THE_PAPER);

    assertEquals(0, store.storeChunk(100, new byte[100]), "nothing is there yet");
    assertEquals(100, store.storeChunk(0, new byte[100]));
    assertEquals(100, store.storeChunk(300, new byte[100]), "there is a gap");
    assertEquals(60, store.storeChunk(0, new byte[60]), "begun anew");
  }

  @Test
  void discards_a_received_snapshot_that_is_damaged_or_not_the_announced_one() throws IOException {
    SnapshotStore sender = SnapshotStore.open(new MemoryDisk(), RaftRules.OF_THE_PAPER);
    write(sender, 5);
    SnapshotStore store = SnapshotStore.open(disk, RaftRules.OF_THE_PAPER);
    write(store, 3);
    byte[] damaged = file(sender);
    damaged[1000] ^= 1;

    store.storeChunk(0, damaged);
    boolean damagedIsRight = store.finishReceived(mark(5));
    store.storeChunk(0, file(sender));
    boolean anotherIsRight = store.finishReceived(mark(6));

    assertFalse(damagedIsRight);
    assertFalse(anotherIsRight, "it is not what it was said to be");
    assertEquals(Optional.of(mark(3)), newest(store));
  }

  @Test
  void never_opens_a_damaged_snapshot_and_knows_its_last_entry_unless_the_header_is_damaged()
      throws IOException {
    MemoryDisk one = new MemoryDisk();
    write(SnapshotStore.open(one, RaftRules.OF_THE_PAPER), 5);
    long size = one.open(SnapshotStore.FILE).size();
    int known = 0;
    for (long at = 0; at < size; at++) {
      new FailingDisk(one).flip(SnapshotStore.FILE, at, 1 << (at % 8));

      SnapshotCorruptedException why =
          assertThrows(
              SnapshotCorruptedException.class,
              () -> SnapshotStore.open(one, RaftRules.OF_THE_PAPER),
              "byte " + at);

      new FailingDisk(one).flip(SnapshotStore.FILE, at, 1 << (at % 8));
      assertTrue(String.valueOf(why.getMessage()).startsWith("raft.snapshot: corrupted"), "" + why);
      assertEquals(mark(5), why.metadata().orElse(mark(5)), "byte " + at);
      known += why.metadata().isPresent() ? 1 : 0;
    }

    assertTrue(known > 2900 && known < size, known + " of " + size);
  }

  @Test
  void keeps_the_previous_one_until_the_next_can_be_read_back() throws IOException {
    FailingDisk faulty = new FailingDisk(disk);
    SnapshotStore store = SnapshotStore.open(faulty, RaftRules.OF_THE_PAPER);
    write(store, 5);
    store.begin(mark(9));
    store.append(state(9));
    faulty.flip("raft.snapshot.taken", 1000, 1);

    assertThrows(SnapshotWriteException.class, store::finish);
    store.abandon();

    assertEquals(Optional.of(mark(5)), newest(SnapshotStore.open(disk, RaftRules.OF_THE_PAPER)));
    write(store, 9);
    assertEquals(Optional.of(mark(9)), newest(SnapshotStore.open(disk, RaftRules.OF_THE_PAPER)));
  }

  @Test
  void keeps_the_previous_one_when_the_disk_is_full() throws IOException {
    FailingDisk full = new FailingDisk(disk);
    SnapshotStore store = SnapshotStore.open(full, RaftRules.OF_THE_PAPER);
    write(store, 5);
    full.limitTo(5000);
    store.begin(mark(9));

    SnapshotWriteException why =
        assertThrows(SnapshotWriteException.class, () -> store.append(state(9)));
    store.abandon();

    assertEquals("No space left on device", why.getMessage());
    assertEquals(Optional.of(mark(5)), newest(store));
    assertEquals(1, disk.names().size());
  }

  @Test
  void receives_a_snapshot_from_the_beginning_after_the_disk_was_full() throws IOException {
    FailingDisk full = new FailingDisk(disk);
    SnapshotStore store = SnapshotStore.open(full, RaftRules.OF_THE_PAPER);
    full.limitTo(150);
    assertEquals(100, store.storeChunk(0, new byte[100]));

    assertThrows(SnapshotWriteException.class, () -> store.storeChunk(100, new byte[100]));

    assertEquals(0, store.storeChunk(200, new byte[100]));
    assertEquals(100, store.storeChunk(0, new byte[100]));
  }
}
