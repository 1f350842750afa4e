package minos.raft;

import static minos.raft.FlawScenario.ANNA;
import static minos.raft.FlawScenario.BERT;
import static minos.raft.FlawScenario.LAST;
import static minos.raft.FlawScenario.append;
import static minos.raft.FlawScenario.orInvariant;
import static minos.raft.FlawScenario.server;

import java.util.Optional;
import java.util.stream.Stream;

/** Scenarios for flaws of log replication and commitment. */
final class ReplicationFlawScenarios {
  private ReplicationFlawScenarios() {}

  static Stream<FlawScenario> all() {
    return Stream.of(
        new FlawScenario("RP01", rules -> commit(SingleServer.leader(rules, ANNA, BERT)), 0L, 1L),
        new FlawScenario("RP02", ReplicationFlawScenarios::matchesAnotherTerm, false, true),
        new FlawScenario("RP03", ReplicationFlawScenarios::lastIndexAfterOldRequest, 5L, 1L),
        new FlawScenario("RP04", ReplicationFlawScenarios::takesAnAppendAtAnOlderTerm, true, false),
        new FlawScenario(
            "RP05", rules -> commit(toldToCommit(9, new EntryId(1, 2), rules)), 2L, 5L),
        new FlawScenario(
            "RP06",
            ReplicationFlawScenarios::commitAfterLowerOne,
            5L,
            "the commit index must not decrease"),
        new FlawScenario("RP08", ReplicationFlawScenarios::commitAfterOldAcknowledgement, 2L, 1L),
        new FlawScenario(
            "RP09",
            ReplicationFlawScenarios::probesAfterOldRefusal,
            0L,
            "a probe must begin after matchIndex"),
        new FlawScenario("RP11", ReplicationFlawScenarios::commitAfterRefusal, 0L, 1L),
        new FlawScenario("RP13", ReplicationFlawScenarios::probesAfterRefusal, 1L, 0L),
        new FlawScenario("RP16", ReplicationFlawScenarios::takesAppendOfThePast, false, true),
        new FlawScenario("ST01", ReplicationFlawScenarios::writeBeforeAcknowledgement, 1L, 0L),
        new FlawScenario("TM03", ReplicationFlawScenarios::writeBeforeHeartbeat, 0L, 2L),
        new FlawScenario("CM01", ReplicationFlawScenarios::commitOfAnOlderTerm, 0L, 1L),
        new FlawScenario("CM03", ReplicationFlawScenarios::commitBeforeOwnDisk, 0L, 1L),
        new FlawScenario("CM04", ReplicationFlawScenarios::commitAlone, 0L, 1L),
        new FlawScenario("CM08", ReplicationFlawScenarios::appliedWhenTwoAreCommitted, 2, 5),
        new FlawScenario("CM10", ReplicationFlawScenarios::commitBeforeTheEnd, 1L, 0L),
        new FlawScenario("CL07", ReplicationFlawScenarios::failuresReportedWhenDeposed, 0, 1));
  }

  private static long commit(SingleServer server) {
    return server.core().status().commitIndex();
  }

  private static Object matchesAnotherTerm(RaftRules rules) {
    SingleServer follower = server(rules);
    follower.receives(ANNA, append(3, new EntryId(3, 5), 0));
    return lastMatch(follower);
  }

  private static boolean lastMatch(SingleServer follower) {
    return ((Message.AppendReply) follower.sends().getLast().message()).matched();
  }

  private static Object lastIndexAfterOldRequest(RaftRules rules) {
    SingleServer follower = server(rules);
    follower.receives(ANNA, append(3, EntryId.NONE, 0, SingleServer.entry(1, 1)));
    return follower.core().status().log().lastIndex();
  }

  private static Object takesAnAppendAtAnOlderTerm(RaftRules rules) {
    SingleServer follower = server(rules);
    follower.receives(ANNA, append(3, new EntryId(1, 2), 0));
    return ((Message.AppendReply) follower.sentTo(ANNA).getLast()).matched();
  }

  private static SingleServer toldToCommit(long leaderCommit, EntryId previous, RaftRules rules) {
    SingleServer follower = server(rules);
    follower.receives(ANNA, append(3, previous, leaderCommit));
    return follower;
  }

  private static Object commitAfterLowerOne(RaftRules rules) {
    SingleServer follower = toldToCommit(5, LAST, rules);
    return orInvariant(() -> {
      follower.receives(ANNA, append(3, LAST, 1));
      return commit(follower);
    });
  }

  private static SingleServer leaderOfTwoEntries(RaftRules rules) {
    SingleServer leader = SingleServer.leader(rules, ANNA, BERT);
    leader.steps(new Event.Proposed(42, new Payload(new byte[1])));
    leader.persistAll();
    return leader;
  }

  private static Object commitAfterOldAcknowledgement(RaftRules rules) {
    SingleServer leader = SingleServer.leader(rules, ANNA, BERT);
    leader.steps(new Event.Proposed(42, new Payload(new byte[1])));
    leader.receives(ANNA, new Message.AppendReply(1, true, 2, 0));
    leader.receives(ANNA, new Message.AppendReply(1, true, 1, 0));
    leader.persistAll();
    return commit(leader);
  }

  private static Object probesAfterOldRefusal(RaftRules rules) {
    SingleServer leader = leaderOfTwoEntries(rules);
    leader.receives(ANNA, new Message.AppendReply(1, true, 2, 0));
    leader.forgetEffects();
    return orInvariant(() -> {
      leader.receives(ANNA, new Message.AppendReply(1, false, 0, 0));
      return (long) leader.sentTo(ANNA).size();
    });
  }

  private static Object commitAfterRefusal(RaftRules rules) {
    SingleServer leader = SingleServer.leader(rules, ANNA, BERT);
    leader.persistAll();
    leader.receives(ANNA, new Message.AppendReply(1, false, 1, 0));
    return commit(leader);
  }

  private static Object probesAfterRefusal(RaftRules rules) {
    SingleServer leader = leaderOfTwoEntries(rules);
    leader.forgetEffects();
    leader.receives(ANNA, new Message.AppendReply(1, false, 0, 0));
    return (long) leader.sentTo(ANNA).size();
  }

  private static Object takesAppendOfThePast(RaftRules rules) {
    SingleServer follower = server(rules);
    follower.receives(ANNA, append(2, LAST, 0));
    return lastMatch(follower);
  }

  private static Object writeBeforeAcknowledgement(RaftRules rules) {
    SingleServer follower = server(rules);
    follower.receives(ANNA, append(3, LAST, 0, SingleServer.entry(3, 6)));
    return follower.sends().getLast().afterWrite();
  }

  private static Object writeBeforeHeartbeat(RaftRules rules) {
    SingleServer leader = SingleServer.leader(rules, ANNA, BERT);
    leader.timesOut();
    return leader.sends().getLast().afterWrite();
  }

  private static Object commitOfAnOlderTerm(RaftRules rules) {
    SingleServer leader =
        new SingleServer(
            new RecoveredState(new TermAndVote(1, Optional.empty()), SingleServer.log(1)),
            rules,
            ANNA,
            BERT);
    leader.timesOut();
    leader.receives(ANNA, new Message.PreVoteReply(1, true));
    leader.persistAll();
    leader.receives(ANNA, new Message.VoteReply(2, true));
    leader.receives(ANNA, new Message.AppendReply(2, true, 1, 0));
    return commit(leader);
  }

  private static Object commitBeforeOwnDisk(RaftRules rules) {
    SingleServer leader = SingleServer.leader(rules, ANNA, BERT);
    leader.receives(ANNA, new Message.AppendReply(1, true, 1, 0));
    return commit(leader);
  }

  private static Object commitAlone(RaftRules rules) {
    SingleServer leader = SingleServer.leader(rules, ANNA, BERT);
    leader.persistAll();
    return commit(leader);
  }

  private static Object appliedWhenTwoAreCommitted(RaftRules rules) {
    return toldToCommit(2, LAST, rules).of(Effect.Apply.class).size();
  }

  private static Object commitBeforeTheEnd(RaftRules rules) {
    SingleServer leader = leaderOfTwoEntries(rules);
    leader.receives(ANNA, new Message.AppendReply(1, true, 1, 0));
    return commit(leader);
  }

  private static Object failuresReportedWhenDeposed(RaftRules rules) {
    SingleServer leader = leaderOfTwoEntries(rules);
    leader.receives(BERT, append(2, EntryId.NONE, 0));
    return leader.of(Effect.Reject.class).size();
  }
}
