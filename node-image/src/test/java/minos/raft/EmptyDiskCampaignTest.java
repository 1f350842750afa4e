package minos.raft;

import static minos.raft.FlawScenario.ANNA;
import static minos.raft.FlawScenario.BERT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A server whose disk may have been wiped")
@DisplayNameGeneration(ReplaceUnderscores.class)
class EmptyDiskCampaignTest {
  private static final long DRAWN = 77;

  private static SingleServer server(RecoveredState durable) {
    return new SingleServer(
        durable,
        RaftRules.OF_THE_PAPER,
        SingleServer.withIncarnation(SingleServer.config(ANNA, BERT), DRAWN));
  }

  private static SingleServer newborn() {
    return server(RecoveredState.EMPTY);
  }

  private static SingleServer withLog() {
    return server(new RecoveredState(new TermAndVote(1, Optional.empty()), SingleServer.log(1)));
  }

  @Test
  void campaigns_with_an_empty_log_only_if_everybody_would_vote_for_it() {
    SingleServer server = newborn();
    server.timesOut();

    server.receives(ANNA, new Message.PreVoteReply(0, true));
    Role afterOne = server.core().status().role();
    server.receives(BERT, new Message.PreVoteReply(0, true));

    assertEquals(Role.FOLLOWER, afterOne);
    assertEquals(Role.CANDIDATE, server.core().status().role());
  }

  @Test
  void leads_with_an_empty_log_only_if_everybody_votes_for_it() {
    SingleServer server = newborn();
    server.timesOut();
    List.of(ANNA, BERT).forEach(other -> server.receives(other, new Message.PreVoteReply(0, true)));
    server.persistAll();

    server.receives(ANNA, new Message.VoteReply(1, true));
    Role afterOne = server.core().status().role();
    server.receives(BERT, new Message.VoteReply(1, true));

    assertEquals(Role.CANDIDATE, afterOne);
    assertEquals(Role.LEADER, server.core().status().role());
  }

  /** Who remembers anything can then tell a founder from one that has lost its disk. */
  @Test
  void writes_the_initial_members_to_disk_first() throws Exception {
    SingleServer server = newborn();
    server.timesOut();
    List.of(ANNA, BERT).forEach(other -> server.receives(other, new Message.PreVoteReply(0, true)));
    server.persistAll();

    server.steps(new Event.Received(ANNA, 11, new Message.VoteReply(1, true)));
    server.steps(new Event.Received(BERT, 22, new Message.VoteReply(1, true)));

    Entry first = server.core().entries(1, Integer.MAX_VALUE).getFirst();
    Membership founders = MembershipCodec.decode(first.payload());
    assertEquals(
        List.of(11L, 22L, DRAWN),
        Stream.of(ANNA, BERT, new NodeId("me")).map(founders::incarnationOf).toList());
  }

  @Test
  void leads_with_a_majority_once_it_has_something_in_its_log() {
    SingleServer server = withLog();
    server.timesOut();

    server.receives(ANNA, new Message.PreVoteReply(1, true));
    server.persistAll();
    server.receives(ANNA, new Message.VoteReply(2, true));

    assertEquals(Role.LEADER, server.core().status().role());
  }

  @Test
  void counts_a_snapshot_without_a_log_as_data() {
    SnapshotMetadata mark =
        new SnapshotMetadata(
            new EntryId(1, 9), Membership.of(List.of(ANNA, BERT, new NodeId("me"))));
    RecoveredState durable = new RecoveredState(new TermAndVote(1, Optional.empty()), List.of());
    SingleServer server = server(durable.withSnapshot(Optional.of(mark), List.of()));
    server.timesOut();

    server.receives(ANNA, new Message.PreVoteReply(1, true));

    assertEquals(Role.CANDIDATE, server.core().status().role());
  }

  /** It may have voted in its second life: a term is no memory of what was committed. */
  @Test
  void does_not_count_a_term_as_data() {
    SingleServer server =
        server(new RecoveredState(new TermAndVote(7, Optional.empty()), List.of()));
    server.timesOut();

    server.receives(ANNA, new Message.PreVoteReply(7, true));

    assertEquals(Role.FOLLOWER, server.core().status().role());
  }

  @Test
  void votes_with_an_empty_log_for_a_candidate_that_has_data() {
    SingleServer server = newborn();
    server.passes(300);

    server.receives(ANNA, new Message.PreVoteRequest(0, new EntryId(1, 1)));

    assertEquals(List.of(new Message.PreVoteReply(0, true)), server.sentTo(ANNA).subList(0, 1));
  }

  @Test
  void does_not_vote_for_a_candidate_that_has_less_data() {
    SingleServer server = withLog();
    server.passes(300);

    server.receives(ANNA, new Message.PreVoteRequest(1, EntryId.NONE));

    assertEquals(List.of(new Message.PreVoteReply(1, false)), server.sentTo(ANNA).subList(0, 1));
  }
}
