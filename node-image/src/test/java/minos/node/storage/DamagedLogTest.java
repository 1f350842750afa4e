package minos.node.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.zip.CRC32C;
import minos.disk.Disk;
import minos.disk.FailingDisk;
import minos.disk.MemoryDisk;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.NodeId;
import minos.raft.Payload;
import minos.raft.RaftRules;
import minos.raft.RecoveredState;
import minos.raft.TermAndVote;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A log that was damaged")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DamagedLogTest {
  private static final NodeId SELF = new NodeId("n1");
  private static final TermAndVote VOTE = new TermAndVote(3, Optional.of(new NodeId("n2")));
  private static final int SEGMENT = 1 << 13;
  private static final List<Entry> LOG =
      List.of(entry(1), entry(2), entry(3), entry(4), entry(5), entry(6));

  private final List<String> notices = new ArrayList<>();

  @Test
  @Tag("computing")
  void by_one_changed_bit_is_never_taken_for_a_shorter_one() throws IOException {
    int damaged = 0;
    for (String name : ended().names()) {
      long size = ended().open(name).size();
      for (long at = 0; at < size; at++) {
        MemoryDisk disk = ended();
        new FailingDisk(disk).flip(name, at, 1 << (at % 8));
        damaged += judge(disk, name + " byte " + at);
      }
    }

    assertTrue(damaged > 500, damaged + " were found: the test has no teeth");
  }

  @Test
  @Tag("computing")
  void by_a_cut_is_never_taken_for_a_shorter_one() throws IOException {
    for (String name : ended().names()) {
      long size = ended().open(name).size();
      for (long end = 0; end < size; end++) {
        MemoryDisk disk = ended();
        disk.open(name).truncate(end);
        judge(disk, name + " cut at " + end);
      }
    }
  }

  /** Its length tells, where its last batches look as if they had never been written. */
  @Test
  void by_a_cut_is_known_by_its_length_without_an_orderly_end_too() throws IOException {
    String name = "log-0000000001";
    long size = oneSegment().open(name).size();
    for (long end = 0; end < size; end += 7) {
      MemoryDisk disk = oneSegment();
      disk.open(name).truncate(end);

      assertTrue(found(disk).damagedInTerm() > 0, "cut at " + end);
      int noticed = notices.size();
      assertTrue(found(disk).damagedInTerm() > 0, "cut at " + end);
      assertEquals(noticed, notices.size(), "put aside once only, cut at " + end);
    }
  }

  /** Also where a segment was begun in a hurry, before a spare was ready. */
  @Test
  void by_a_cut_is_known_in_every_segment() throws IOException {
    for (String name : killed().names()) {
      long size = name.startsWith("log-") ? killed().open(name).size() : 0;
      for (long end = 0; end < size; end += 7) {
        MemoryDisk disk = killed();
        disk.open(name).truncate(end);

        assertTrue(found(disk).damagedInTerm() > 0, name + " cut at " + end);
      }
    }
  }

  /** Of a server that was killed, with room for more. */
  private MemoryDisk oneSegment() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    DurableLog log =
        DurableLog.open(
            disk,
            new DurableLog.Settings(SELF, 7, 16 * SEGMENT, true, RaftRules.OF_THE_PAPER),
            notices::add);
    commit(log, Optional.of(VOTE), LOG.get(0));
    for (Entry entry : LOG.subList(1, LOG.size())) {
      commit(log, Optional.empty(), entry);
    }
    return disk;
  }

  @Test
  void by_the_loss_of_a_whole_file_is_never_taken_for_a_shorter_one() throws IOException {
    for (String name : ended().names()) {
      MemoryDisk disk = ended();
      disk.delete(name);
      judge(disk, name);
    }
  }

  /** Without an orderly end the last batch may be torn; every other one was promised for sure. */
  @Test
  void keeps_all_but_the_last_batch_when_it_had_no_orderly_end() throws IOException {
    for (String name : killed().names()) {
      long size = killed().open(name).size();
      for (long at = 0; at < size; at++) {
        MemoryDisk disk = killed();
        new FailingDisk(disk).flip(name, at, 1 << (at % 8));
        RecoveredState found = found(disk);
        int missing = LOG.size() - found.log().size();
        assertEquals(LOG.subList(0, found.log().size()), found.log(), name + " byte " + at);
        assertTrue(missing <= 1 || found.damagedInTerm() > 0, name + " byte " + at);
      }
    }
  }

  /**
   * @return 1 when damage was found
   */
  private int judge(MemoryDisk disk, String where) throws IOException {
    RecoveredState found;
    try {
      found = found(disk);
    } catch (LogCorruptedException e) {
      return 1;
    }
    int kept = found.log().size();
    assertEquals(LOG.subList(0, kept), found.log(), where);
    if (found.damagedInTerm() == 0) {
      assertEquals(new RecoveredState(VOTE, LOG), found, where);
      return 0;
    }
    assertEquals(3, found.damagedInTerm(), where);
    assertEquals(new TermAndVote(4, Optional.empty()), found.termAndVote(), where);
    assertTrue(notices.getLast().contains("renamed to damaged-in-term-3-*"), where);
    goesOn(disk, kept, where);
    return 1;
  }

  /** What is left takes new entries, and remembers the damage. */
  private void goesOn(MemoryDisk disk, int kept, String where) throws IOException {
    Entry next =
        new Entry(new EntryId(5, kept + 1), Entry.Kind.COMMAND, new Payload(new byte[] {9}));
    try (DurableLog log = open(disk, true)) {
      assertEquals(kept, log.takeRecovered().log().size(), where);
      commit(log, Optional.of(new TermAndVote(5, Optional.empty())), next);
    }
    RecoveredState again = found(disk);
    assertEquals(kept + 1, again.log().size(), where);
    assertEquals(next, again.log().getLast(), where);
    assertEquals(3, again.damagedInTerm(), where);
  }

  @Test
  void cannot_be_mended_by_a_server_that_is_alone() throws IOException {
    MemoryDisk disk = ended();
    new FailingDisk(disk).flip("log-0000000002", 600, 1);

    LogCorruptedException refused =
        assertThrows(LogCorruptedException.class, () -> open(disk, false));

    assertEquals(
        "log-0000000002: corrupted at offset 600 (wrong checksum before the end of batch 1);"
            + " restore this file from a copy, or start the server with a new name and an empty"
            + " folder",
        refused.getMessage());
  }

  /** Its checksum is right: a newer build wrote it, and reads it. */
  @Test
  void is_not_one_with_an_intact_record_of_unknown_kind() throws IOException {
    MemoryDisk disk = oneSegment();
    String name = "log-0000000001";
    int chain = 7; // of the first record: the epoch
    ByteBuffer segment = ByteBuffer.wrap(all(disk, name));
    int start = SegmentHeader.BYTES;
    int bytes = LogRecord.sizeBytes(LogRecord.payloadBytes(segment, start));
    segment.put(start + 15, (byte) 6).putInt(start + 4, chain);
    CRC32C crc = new CRC32C();
    crc.update(segment.array(), start, bytes);
    disk.open(name).write(0, segment.putInt(start + 4, (int) crc.getValue()).array());

    UnsupportedFormatException refused =
        assertThrows(UnsupportedFormatException.class, () -> open(disk, true));

    assertEquals(
        "log-0000000001: the record at offset 512 is of kind 6, which this build does not know;"
            + " start this server with the newer build that wrote the file",
        refused.getMessage());
    assertEquals(Set.of("ballot", name), disk.names());
  }

  @Test
  void is_kept_under_another_name() throws IOException {
    MemoryDisk disk = ended();
    new FailingDisk(disk).flip("log-0000000002", 600, 1);
    byte[] second = all(disk, "log-0000000002");
    byte[] third = all(disk, "log-0000000003");

    open(disk, true).close();

    assertTrue(Arrays.equals(second, all(disk, "damaged-in-term-3-log-0000000002")));
    assertTrue(Arrays.equals(third, all(disk, "damaged-in-term-3-log-0000000003")));
  }

  @Test
  void is_found_again_when_the_power_fails_while_it_is_put_aside() throws IOException {
    for (int goodBefore = 0; goodBefore < 12; goodBefore++) {
      MemoryDisk disk = ended();
      new FailingDisk(disk).flip("log-0000000002", 600, 1);
      for (FailingDisk.Operation operation : FailingDisk.Operation.values()) {
        FailingDisk faulty = new FailingDisk(disk);
        faulty.fail(operation, goodBefore, 1, "power");
        try {
          open(faulty, true).close();
        } catch (IOException e) {
          assertEquals("power", e.getMessage());
        }
      }

      RecoveredState found = found(disk);

      assertTrue(found.damagedInTerm() >= 3, "after " + goodBefore);
      assertTrue(found.termAndVote().term() > found.damagedInTerm());
      assertEquals(LOG.subList(0, found.log().size()), found.log());
    }
  }

  /** Of three segments, with an orderly end. */
  private MemoryDisk ended() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    write(disk).close();
    return disk;
  }

  private MemoryDisk killed() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    write(disk);
    return disk;
  }

  private DurableLog write(Disk disk) throws IOException {
    DurableLog log = open(disk, true);
    commit(log, Optional.of(VOTE), LOG.get(0), LOG.get(1));
    for (Entry entry : LOG.subList(2, LOG.size())) {
      commit(log, Optional.empty(), entry);
    }
    return log;
  }

  private static void commit(DurableLog log, Optional<TermAndVote> ballot, Entry... entries)
      throws IOException {
    log.stage(new Effect.Write(1, ballot, OptionalLong.empty(), List.of(entries)));
    log.commit();
  }

  private RecoveredState found(Disk disk) throws IOException {
    return open(disk, true).takeRecovered();
  }

  private DurableLog open(Disk disk, boolean hasPeers) throws IOException {
    return DurableLog.open(
        disk,
        new DurableLog.Settings(SELF, 7, SEGMENT, hasPeers, RaftRules.OF_THE_PAPER),
        notices::add);
  }

  private static byte[] all(Disk disk, String name) throws IOException {
    Disk.File file = disk.open(name);
    return file.read(0, Math.toIntExact(file.size()));
  }

  private static Entry entry(long index) {
    byte[] payload = new byte[60 + (int) index];
    Arrays.fill(payload, (byte) ('a' + index));
    return new Entry(new EntryId(3, index), Entry.Kind.COMMAND, new Payload(payload));
  }
}
