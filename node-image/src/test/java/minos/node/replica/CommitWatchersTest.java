package minos.node.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import minos.node.net.InboundHandler.WatchUpdate;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.Event;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.Payload;
import minos.raft.RaftConfig;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.raft.RecoveredState;
import minos.raft.SnapshotChunk;
import minos.raft.SnapshotMetadata;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

/** The log has entries 1 to 4; the first two are applied. */
@DisplayName("A watcher of committed entries")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CommitWatchersTest {
  private final List<WatchUpdate> heard = new ArrayList<>();
  private final Consumer<WatchUpdate> anna = heard::add;
  private final RaftCore core = core();
  private final CommitWatchers watchers = new CommitWatchers(core);

  @Test
  void receives_applied_entries_and_none_that_may_still_be_replaced() {
    watchers.onApplied(2);

    watchers.add(1, anna);

    assertEquals(List.of(List.of(1L, 2L)), indexes());
  }

  @Test
  void receives_entries_from_the_requested_index_on() {
    watchers.onApplied(3);

    watchers.add(2, anna);

    assertEquals(List.of(List.of(2L, 3L)), indexes());
  }

  @Test
  void waits_for_the_next_entry_and_is_notified_once() {
    watchers.onApplied(2);

    watchers.add(3, anna);
    List<WatchUpdate> before = List.copyOf(heard);
    watchers.onApplied(3);
    watchers.onApplied(4);

    assertEquals(List.of(), before);
    assertEquals(List.of(List.of(3L)), indexes());
  }

  @Test
  void waits_on_where_an_earlier_entry_is_applied() {
    watchers.onApplied(2);
    watchers.add(4, anna);

    watchers.onApplied(3);

    assertEquals(List.of(), heard);
  }

  @Test
  void receives_nothing_after_it_is_removed() {
    watchers.onApplied(2);
    watchers.add(3, anna);

    watchers.remove(anna);
    watchers.onApplied(3);

    assertEquals(List.of(), heard);
  }

  /** What is not there to be applied, nobody need wait for. */
  @Test
  void is_notified_at_once_when_a_snapshot_replaces_the_entry_that_it_waits_for() {
    RaftCore follower = new RaftCore(config(), RecoveredState.EMPTY, RaftRules.OF_THE_PAPER, 0);
    CommitWatchers onFollower = new CommitWatchers(follower);
    onFollower.add(3, anna);

    installs(follower, new EntryId(1, 5));
    List<WatchUpdate> before = List.copyOf(heard);
    onFollower.notifyWatchers();
    onFollower.add(5, anna);
    onFollower.add(6, anna);

    assertEquals(List.of(), before);
    assertEquals(List.of(new WatchUpdate.Compacted(6), new WatchUpdate.Compacted(6)), heard);
  }

  private static void installs(RaftCore follower, EntryId last) {
    NodeId leader = new NodeId("n2");
    SnapshotMetadata mark =
        new SnapshotMetadata(last, Membership.of(List.of(new NodeId("n1"), leader)));
    SnapshotChunk chunk = SnapshotChunk.of(0, new Payload(new byte[1]), true);
    Consumer<Effect> nobody = effect -> {};
    follower.step(
        new Event.Received(leader, new Message.InstallRequest(1, mark, chunk, 0)), nobody);
    follower.step(new Event.SnapshotReceived(mark, 1), nobody);
  }

  private List<List<Long>> indexes() {
    List<List<Long>> all = new ArrayList<>();
    for (WatchUpdate news : heard) {
      if (news instanceof WatchUpdate.Entries(List<Entry> entries)) {
        all.add(entries.stream().map(Entry::index).toList());
      }
    }
    return all;
  }

  private static RaftConfig config() {
    NodeId n1 = new NodeId("n1");
    return RaftConfig.of(n1, List.of(n1), 1);
  }

  private static RaftCore core() {
    RaftCore core = new RaftCore(config(), RecoveredState.EMPTY, RaftRules.OF_THE_PAPER, 0);
    List<Effect.Write> writes = new ArrayList<>();
    Consumer<Effect> disk =
        effect -> {
          if (effect instanceof Effect.Write write) {
            writes.add(write);
          }
        };
    core.step(new Event.Tick(core.nextDeadlineNanos()), disk);
    for (int i = 0; i < 5; i++) {
      core.step(new Event.Persisted(writes.getLast().number()), disk);
    }
    while (core.status().log().lastIndex() < 4) {
      core.step(
          new Event.Proposed(core.status().log().lastIndex(), new Payload(new byte[1])), disk);
    }
    return core;
  }
}
