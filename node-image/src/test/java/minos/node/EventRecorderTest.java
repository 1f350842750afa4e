package minos.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import minos.kv.Reply;
import minos.node.events.NodeEvent.Kind;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.NodeId;
import minos.raft.Payload;
import minos.raft.Role;
import minos.raft.TermAndVote;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The event log of a server")
@DisplayNameGeneration(ReplaceUnderscores.class)
class EventRecorderTest {
  private static final NodeId N1 = new NodeId("n1");
  private static final NodeId N2 = new NodeId("n2");
  private static final NodeId N3 = new NodeId("n3");
  private static final long SECOND = 1_000_000_000L;

  private final List<String> told = new ArrayList<>();
  private long now;
  private final EventRecorder recorder =
      new EventRecorder(
          N1,
          () -> now,
          event ->
              told.add(
                  event.kind().label()
                      + " "
                      + event.term()
                      + " "
                      + event.index()
                      + (event.details().isEmpty() ? "" : " " + event.details())),
          line -> {});

  @Test
  void reports_an_election_won_and_a_leader_deposed() {
    changed(Role.CANDIDATE, 1, Optional.empty());
    changed(Role.LEADER, 1, Optional.of(N1));
    changed(Role.FOLLOWER, 2, Optional.empty());
    changed(Role.FOLLOWER, 2, Optional.of(N2));
    changed(Role.FOLLOWER, 2, Optional.of(N2));
    changed(Role.FOLLOWER, 3, Optional.of(N3));
    changed(Role.CANDIDATE, 4, Optional.empty());

    assertEquals(
        List.of(
            "election-started 1 0",
            "election-won 1 0",
            "stepped-down 1 0",
            "leader-known 2 0 {leader=n2}",
            "leader-known 3 0 {leader=n3}",
            "leader-lost 3 0 {leader=n3}",
            "election-started 4 0"),
        told);
  }

  @Test
  void reports_votes_for_others_only() {
    recorder.recordWrite(
        new Effect.Write(
            1, Optional.of(new TermAndVote(3, Optional.of(N1))), OptionalLong.empty(), List.of()));
    recorder.recordWrite(
        new Effect.Write(
            1, Optional.of(new TermAndVote(4, Optional.empty())), OptionalLong.empty(), List.of()));
    recorder.recordWrite(
        new Effect.Write(
            1, Optional.of(new TermAndVote(4, Optional.of(N2))), OptionalLong.empty(), List.of()));

    assertEquals(List.of("voted 4 0 {for=n2}"), told);
  }

  @Test
  void reports_one_commit_a_second_and_the_last_one_before_any_other_event() {
    for (int i = 1; i <= 10; i++) {
      apply(entry(i), i * SECOND / 4);
    }
    changed(Role.CANDIDATE, 2, Optional.empty());
    changed(Role.CANDIDATE, 3, Optional.empty());

    assertEquals(
        List.of(
            "committed 1 1 {entryTerm=1}",
            "committed 1 5 {entryTerm=1}",
            "committed 1 9 {entryTerm=1}",
            "committed 1 10 {entryTerm=1}",
            "election-started 2 10",
            "election-started 3 10"),
        told);
  }

  @Test
  void reports_from_where_a_conflicting_log_is_removed() {
    apply(entry(1), 0);
    recorder.recordWrite(new Effect.Write(1, Optional.empty(), OptionalLong.of(3), List.of()));

    assertEquals(List.of("committed 1 1 {entryTerm=1}", "log-truncated 1 1 {from=3}"), told);
  }

  @Test
  void reports_sessions_and_snapshots_in_order() {
    apply(entry(1), 0);
    recorder.applied(entry(2), Optional.of(new Reply.SessionOpened(2)));
    recorder.snapshotTaken(new EntryId(1, 1));
    recorder.snapshotInstalled(new EntryId(1, 9));
    recorder.record(Kind.STOPPED, Map.of());

    assertEquals(
        List.of(
            "committed 1 1 {entryTerm=1}",
            "committed 1 2 {entryTerm=1}",
            "session-opened 1 2 {session=2}",
            "snapshot-taken 1 1",
            "snapshot-installed 1 9",
            "stopped 1 9"),
        told);
  }

  private void changed(Role role, long term, Optional<NodeId> leader) {
    recorder.roleChanged(new Effect.RoleChanged(role, term, leader));
  }

  private static Entry entry(long index) {
    return new Entry(new EntryId(1, index), Entry.Kind.COMMAND, new Payload(new byte[0]));
  }

  private void apply(Entry entry, long nanos) {
    now = nanos;
    recorder.applied(entry, Optional.empty());
  }
}
