package minos.raft;

import static minos.raft.FlawScenario.ANNA;
import static minos.raft.FlawScenario.BERT;
import static minos.raft.FlawScenario.append;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

/** These rules are broken by no flaw of the catalogue, but may be by one from a jar. */
@DisplayName("Whoever plants a bug of their own can break the rule")
@DisplayNameGeneration(ReplaceUnderscores.class)
class OwnRulesTest {
  private static final CompactionSettings AT_ONCE = new CompactionSettings(1, 0, 4);

  private static void assertBreaks(
      RaftRules broken, Function<RaftRules, Object> observed, Object correct, Object flawed) {
    assertEquals(correct, observed.apply(RaftRules.OF_THE_PAPER), "as the paper says");
    assertEquals(flawed, observed.apply(broken), "with the bug");
  }

  @Test
  void that_a_lease_begins_when_the_heartbeat_was_sent() {
    RaftRules broken =
        new RaftRules() {
          @Override
          public long leaseBeginsAt(long sentNanos, long answeredNanos) {
            return answeredNanos;
          }
        };

    assertBreaks(broken, OwnRulesTest::readsServedAfterTheLease, 0, 1);
  }

  /**
   * The lease lasts 200 ms; the answer took 20 ms, and the read comes 210 ms after the heartbeat.
   */
  private static Object readsServedAfterTheLease(RaftRules rules) {
    SingleServer leader = SingleServer.leaderWithLease(0.5, rules, ANNA, BERT);
    leader.persistAll();
    leader.receives(ANNA, new Message.AppendReply(1, true, 1, 0));
    leader.passes(50);
    leader.passes(20);
    leader.receives(BERT, new Message.AppendReply(1, true, 1, 1));
    leader.passes(190);
    leader.steps(new Event.ReadRequested(7));
    return leader.of(Effect.ServeRead.class).size();
  }

  @Test
  void that_entries_which_replace_others_are_written_before_they_are_acknowledged() {
    RaftRules broken =
        new RaftRules() {
          @Override
          public long writtenAfterReplacing(long written, long from) {
            return written;
          }
        };

    assertBreaks(broken, OwnRulesTest::waitsForTheDisk, true, false);
  }

  private static Object waitsForTheDisk(RaftRules rules) {
    SingleServer follower = FlawScenario.server(rules);
    follower.receives(ANNA, append(3, new EntryId(1, 2), 0, SingleServer.entry(3, 3)));
    return follower.sends().getLast().afterWrite() > 0;
  }

  @Test
  void that_a_snapshot_replaces_the_log_only_up_to_its_own_end() {
    RaftRules broken =
        new RaftRules() {
          @Override
          public long removesLogUpTo(long covered, long lastApplied) {
            return lastApplied;
          }
        };

    assertBreaks(broken, OwnRulesTest::firstIndexAfterSnapshot, 4L, 6L);
  }

  /** The snapshot ends at index 3; two more entries are applied while it is written. */
  private static Object firstIndexAfterSnapshot(RaftRules rules) {
    SingleServer follower =
        new SingleServer(
            new RecoveredState(
                new TermAndVote(3, Optional.empty()), SingleServer.log(1, 1, 2, 2, 2)),
            rules,
            SingleServer.config(ANNA, BERT).with(AT_ONCE));
    follower.receives(ANNA, append(3, FlawScenario.LAST, 3));
    SnapshotMetadata taken = follower.of(Effect.TakeSnapshot.class).getLast().metadata();
    follower.receives(ANNA, append(3, FlawScenario.LAST, 5));
    follower.steps(new Event.SnapshotTaken(taken, 10));
    return follower.core().firstIndex();
  }

  @Test
  void that_chunks_of_a_snapshot_are_stored_in_order() {
    RaftRules broken =
        new RaftRules() {
          @Override
          public boolean isNextChunk(long offset, long expected, boolean intact) {
            return intact;
          }
        };

    assertBreaks(broken, OwnRulesTest::chunksStoredOutOfOrder, 0, 1);
  }

  private static Object chunksStoredOutOfOrder(RaftRules rules) {
    SingleServer follower = new SingleServer(RecoveredState.EMPTY, rules, ANNA, BERT);
    SnapshotMetadata mark =
        new SnapshotMetadata(new EntryId(1, 9), Membership.of(List.of(ANNA, BERT)));
    SnapshotChunk second = SnapshotChunk.of(4, new Payload(new byte[4]), true);
    follower.receives(ANNA, new Message.InstallRequest(1, mark, second, 0));
    return follower.of(Effect.StoreChunk.class).size();
  }

  @Test
  void that_a_vote_counts_only_in_its_own_term() {
    RaftRules broken =
        new RaftRules() {
          @Override
          public boolean isVoteInTerm(long voteTerm, long currentTerm) {
            return true;
          }
        };

    assertBreaks(broken, OwnRulesTest::roleAfterAnOldVote, Role.CANDIDATE, Role.LEADER);
  }

  private static Object roleAfterAnOldVote(RaftRules rules) {
    SingleServer candidate = FlawScenario.server(rules);
    candidate.timesOut();
    candidate.receives(ANNA, new Message.PreVoteReply(3, true));
    candidate.persistAll();
    candidate.receives(ANNA, new Message.VoteReply(3, true));
    return candidate.core().status().role();
  }

  @Test
  void that_only_the_leader_may_ask_a_server_to_campaign() {
    RaftRules broken =
        new RaftRules() {
          @Override
          public boolean campaignsWhenAsked(
              long requestTerm, long currentTerm, boolean fromLeader) {
            return true;
          }
        };

    assertBreaks(broken, OwnRulesTest::roleAfterAnOldRequest, Role.FOLLOWER, Role.CANDIDATE);
  }

  private static Object roleAfterAnOldRequest(RaftRules rules) {
    SingleServer follower = FlawScenario.server(rules);
    follower.receives(ANNA, append(3, FlawScenario.LAST, 0));
    follower.receives(BERT, new Message.TimeoutNow(2));
    return follower.core().status().role();
  }
}
