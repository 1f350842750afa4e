package minos.raft;

import static minos.raft.FlawScenario.ANNA;
import static minos.raft.FlawScenario.BERT;
import static minos.raft.FlawScenario.LAST;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A server whose disk is full")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FullDiskHandlingTest {
  private static final Payload COMMAND = new Payload(new byte[1]);

  private final SingleServer leader = SingleServer.leader(RaftRules.OF_THE_PAPER, ANNA, BERT);

  @Test
  void refuses_commands_and_says_why() {
    fill(DiskSpace.LOW);

    leader.steps(new Event.Proposed(7, COMMAND));

    assertEquals(List.of(new Effect.NoSpace(7)), leader.of(Effect.NoSpace.class));
    assertEquals(1, leader.core().status().log().lastIndex());
  }

  @Test
  void refuses_also_the_commands_that_it_has_held_until_it_is_elected() {
    SingleServer server = new SingleServer(RecoveredState.EMPTY);
    server.steps(new Event.Proposed(7, COMMAND));
    server.steps(new Event.SpaceChanged(DiskSpace.LOW));
    server.takesOffice(ANNA, BERT);

    assertEquals(List.of(new Effect.NoSpace(7)), server.of(Effect.NoSpace.class));
    assertEquals(Role.LEADER, server.core().status().role());
    assertEquals(1, server.core().status().log().lastIndex(), "its no-op alone");
  }

  @Test
  void serves_reads() {
    fill(DiskSpace.NONE);

    leader.steps(new Event.ReadRequested(7));
    leader.receives(ANNA, new Message.AppendReply(1, true, 1, 1));

    assertEquals(List.of(new Effect.ServeRead(7, 1)), leader.of(Effect.ServeRead.class));
  }

  @Test
  void accepts_commands_again_when_there_is_space() {
    fill(DiskSpace.LOW);
    leader.steps(new Event.SpaceChanged(DiskSpace.ENOUGH));

    leader.steps(new Event.Proposed(7, COMMAND));

    assertEquals(List.of(), leader.of(Effect.NoSpace.class));
    assertEquals(2, leader.core().status().log().lastIndex());
  }

  @Test
  void transfers_leadership_to_each_up_to_date_follower_in_turn() {
    fill(DiskSpace.LOW);
    assertEquals(1, offersTo(ANNA));
    assertEquals(0, offersTo(BERT), "its log is behind");

    long begin = Duration.ofNanos(leader.nowNanos()).toMillis();
    leader.tickAt(begin + 400);
    leader.receives(ANNA, new Message.AppendReply(1, true, 1, 0));
    leader.receives(BERT, new Message.AppendReply(1, true, 1, 0));
    leader.tickAt(begin + 800);

    assertEquals(1, offersTo(BERT));
  }

  @Test
  void transfers_nothing_while_there_is_space() {
    leader.persistAll();
    leader.receives(ANNA, new Message.AppendReply(1, true, 1, 0));

    assertEquals(0, offersTo(ANNA));
  }

  @Test
  void follows_as_long_as_it_can() {
    SingleServer follower = FlawScenario.server(RaftRules.OF_THE_PAPER);
    follower.steps(new Event.SpaceChanged(DiskSpace.LOW));
    follower.receives(ANNA, FlawScenario.append(3, LAST, 0, SingleServer.entry(3, 6)));

    assertEquals(6, follower.core().status().log().lastIndex());
  }

  @Test
  void accepts_no_more_commands_from_its_leader_when_no_space_is_left() {
    SingleServer follower = FlawScenario.server(RaftRules.OF_THE_PAPER);
    follower.steps(new Event.SpaceChanged(DiskSpace.NONE));
    follower.receives(ANNA, FlawScenario.append(3, LAST, 0, SingleServer.entry(3, 6)));

    assertEquals(5, follower.core().status().log().lastIndex());
    assertEquals(List.of(), follower.sends());
    Entry opening = new Entry(new EntryId(3, 6), Entry.Kind.NO_OP, Payload.EMPTY);
    follower.receives(ANNA, FlawScenario.append(3, LAST, 0, opening));
    assertEquals(6, follower.core().status().log().lastIndex());
  }

  @Test
  void does_not_request_at_once_the_entries_that_it_had_no_space_for() {
    SingleServer follower = FlawScenario.server(RaftRules.OF_THE_PAPER);
    Entry change = new Entry(new EntryId(3, 7), Entry.Kind.MEMBERSHIP, Payload.EMPTY);
    follower.steps(new Event.SpaceChanged(DiskSpace.NONE));
    follower.receives(ANNA, FlawScenario.append(3, LAST, 0, SingleServer.entry(3, 6)));
    follower.receives(ANNA, FlawScenario.append(3, new EntryId(3, 6), 0, change));

    assertEquals(List.of(), follower.sends(), "or the leader sends them again as fast as it can");
    follower.receives(ANNA, FlawScenario.append(3, change.id(), 0));
    assertEquals(1, follower.sends().size(), "a heartbeat is answered, and tells what is missing");
  }

  @Test
  void does_not_accept_a_leadership_transfer() {
    SingleServer follower = FlawScenario.server(RaftRules.OF_THE_PAPER);
    follower.receives(ANNA, FlawScenario.append(3, LAST, 0));
    follower.steps(new Event.SpaceChanged(DiskSpace.LOW));

    follower.receives(ANNA, new Message.TimeoutNow(3));

    assertEquals(Role.FOLLOWER, follower.core().status().role());
    assertEquals(3, follower.core().status().term());
  }

  /** A leader whose first entry is committed, with ANNA's help. */
  private void fill(DiskSpace space) {
    leader.persistAll();
    leader.receives(ANNA, new Message.AppendReply(1, true, 1, 0));
    leader.steps(new Event.SpaceChanged(space));
  }

  private long offersTo(NodeId server) {
    return leader.sentTo(server).stream()
        .filter(message -> message instanceof Message.TimeoutNow)
        .count();
  }
}
