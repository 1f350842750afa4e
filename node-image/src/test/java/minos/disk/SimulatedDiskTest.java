package minos.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import minos.node.storage.DurableLog;
import minos.node.storage.LogSegments;
import minos.node.storage.ServerStorage;
import minos.node.storage.TermAndVoteFile;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.NodeId;
import minos.raft.Payload;
import minos.raft.RaftRules;
import minos.raft.TermAndVote;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A simulated disk")
class SimulatedDiskTest extends DiskContract {
  private static final NodeId N1 = new NodeId("n1");
  private static final DurableLog.Settings SETTINGS =
      new DurableLog.Settings(N1, 1, 1 << 12, true, RaftRules.OF_THE_PAPER);
  private static final byte[] DATA = {1, 2, 3};

  private final SimulatedDisk disk = new SimulatedDisk(ServerStorage::roleOf, point -> {});

  /** With forces that take their time, as those of a server that runs. */
  @Override
  protected Disk disk() {
    disk.beginDeferringFsyncs();
    return disk;
  }

  @Override
  protected Disk restarted() throws IOException {
    disk.finishPendingFsync();
    disk.losePower(new SplittableRandom(1));
    disk.resetForNewProcess();
    return disk;
  }

  @Test
  void can_lose_writes_until_their_fsync_has_ended() throws IOException {
    int lost = 0;
    for (int seed = 0; seed < 50; seed++) {
      SimulatedDisk each = new SimulatedDisk(ServerStorage::roleOf, point -> {});
      each.beginDeferringFsyncs();
      Disk.File file = each.open("f");
      file.write(0, DATA);
      file.fsync();

      each.losePower(new SplittableRandom(seed));
      lost += each.open("f").size() == 0 ? 1 : 0;
    }

    assertTrue(lost > 5, lost + " of 50");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void keeps_what_it_has_fsynced(long seed) throws IOException {
    disk.beginDeferringFsyncs();
    Disk.File file = disk.open("f");
    disk.fsyncFolder();
    file.write(0, DATA);
    file.fsync();
    disk.finishPendingFsync();

    disk.losePower(new SplittableRandom(seed));

    assertArrayEquals(DATA, disk.open("f").read(0, 3));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void keeps_what_was_fsynced_before_the_fsync_at_which_the_process_ends(long seed)
      throws IOException {
    SimulatedDisk dying =
        new SimulatedDisk(
            ServerStorage::roleOf,
            point -> {
              throw new IllegalStateException(point.label());
            });
    Disk.File ballots = dying.open(TermAndVoteFile.FILE);
    Disk.File log = dying.open(LogSegments.fileName(1));
    dying.fsyncFolder();
    dying.beginDeferringFsyncs();
    dying.executeFaultCommand("crash before-log-force");
    ballots.write(0, DATA);
    ballots.fsync();
    log.write(0, DATA);

    assertThrows(IllegalStateException.class, log::fsync);
    dying.losePower(new SplittableRandom(seed));

    assertArrayEquals(DATA, dying.open(TermAndVoteFile.FILE).read(0, 3));
  }

  @Test
  void keeps_what_was_written_when_only_the_process_ends() throws IOException {
    disk.beginDeferringFsyncs();
    Disk.File file = disk.open("f");
    file.write(0, DATA);
    file.fsync();

    disk.resetForNewProcess();

    assertArrayEquals(DATA, disk.open("f").read(0, 3));
  }

  @Test
  void fails_an_fsync_at_once_and_loses_its_writes() throws IOException {
    disk.beginDeferringFsyncs();
    Disk.File file = disk.open("f");
    disk.fsyncFolder();
    file.write(0, DATA);
    file.fsync();
    disk.finishPendingFsync();
    SabotagedDisk.Report ignored = disk.executeFaultCommand("fail");
    file.write(3, DATA);

    assertThrows(IOException.class, file::fsync);

    assertArrayEquals(DATA, file.read(0, (int) file.size()));
    assertDoesNotThrow(disk::finishPendingFsync);
  }

  @Test
  void drops_the_fsyncs_that_an_earlier_process_requested() throws IOException {
    disk.beginDeferringFsyncs();
    Disk.File file = disk.open("f");
    file.write(0, DATA);
    file.fsync();

    disk.losePower(new SplittableRandom(1));
    disk.resetForNewProcess();
    disk.beginDeferringFsyncs();

    assertDoesNotThrow(disk::finishPendingFsync);
  }

  /** Else it would count as durable what the operating system alone has, and vote twice. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void never_loses_what_a_restarted_server_has_found_on_it(long seed) throws IOException {
    TermAndVote vote = new TermAndVote(7, Optional.of(N1));
    DurableLog first = reopened();
    disk.beginDeferringFsyncs();
    first.stage(new Effect.Write(1, Optional.of(vote), OptionalLong.empty(), List.of()));
    first.commit();

    TermAndVote found = reopened().takeRecovered().termAndVote();
    disk.losePower(new SplittableRandom(seed));

    assertEquals(vote, found);
    assertEquals(vote, reopened().takeRecovered().termAndVote());
  }

  /** A real process would wait for the force there, and has not written anything more. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void holds_nothing_later_where_its_process_ends_before_an_fsync(long seed) throws IOException {
    SimulatedDisk each =
        new SimulatedDisk(
            ServerStorage::roleOf,
            point -> {
              throw new IllegalStateException(point.label());
            });
    DurableLog log = DurableLog.open(each, SETTINGS, line -> {});
    each.beginDeferringFsyncs();
    SabotagedDisk.Report ignored = each.executeFaultCommand("crash before-ballot-force");
    Entry entry = new Entry(new EntryId(7, 1), Entry.Kind.COMMAND, new Payload(DATA));
    log.stage(
        new Effect.Write(
            1,
            Optional.of(new TermAndVote(7, Optional.of(N1))),
            OptionalLong.empty(),
            List.of(entry)));

    assertThrows(IllegalStateException.class, log::commit);
    each.losePower(new SplittableRandom(seed));
    each.resetForNewProcess();

    assertEquals(List.of(), DurableLog.open(each, SETTINGS, line -> {}).takeRecovered().log());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void has_fsynced_the_earlier_writes_where_a_later_fsync_has_ended(long seed) throws IOException {
    disk.beginDeferringFsyncs();
    Disk.File first = disk.open("f");
    Disk.File second = disk.open("g");
    disk.fsyncFolder();
    first.write(0, DATA);
    first.fsync();

    disk.withInstantFsyncs(second::fsync);
    disk.losePower(new SplittableRandom(seed));

    assertArrayEquals(DATA, disk.open("f").read(0, 3));
  }

  private DurableLog reopened() throws IOException {
    disk.resetForNewProcess();
    return DurableLog.open(disk, SETTINGS, line -> {});
  }
}
