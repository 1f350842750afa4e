package minos.raft;

import static minos.raft.FlawScenario.ANNA;
import static minos.raft.FlawScenario.BERT;
import static minos.raft.FlawScenario.CARL;
import static minos.raft.FlawScenario.DORA;
import static minos.raft.FlawScenario.LAST;
import static minos.raft.FlawScenario.append;
import static minos.raft.FlawScenario.server;

import java.util.Optional;
import java.util.stream.Stream;

/** Scenarios for flaws of elections and terms. */
final class VotingFlawScenarios {
  private VotingFlawScenarios() {}

  static Stream<FlawScenario> all() {
    return Stream.of(
        new FlawScenario("EL01", VotingFlawScenarios::writeBeforeVote, 2L, 0L),
        new FlawScenario("EL03", VotingFlawScenarios::voteForBertAfterAnnaLeads, false, true),
        new FlawScenario("EL04", VotingFlawScenarios::voteForBertAfterAnna, false, true),
        new FlawScenario("EL06", rules -> voteFor(new EntryId(1, 4), rules), false, true),
        new FlawScenario("EL07", rules -> voteFor(new EntryId(1, 9), rules), false, true),
        new FlawScenario("EL08", rules -> voteFor(LAST, rules), true, false),
        new FlawScenario(
            "EL09", VotingFlawScenarios::roleWithTwoOfFour, Role.FOLLOWER, Role.CANDIDATE),
        new FlawScenario(
            "EL10", VotingFlawScenarios::roleWithAnnasVoteTwice, Role.CANDIDATE, Role.LEADER),
        new FlawScenario(
            "EL12", VotingFlawScenarios::roleAfterBertLeads, Role.FOLLOWER, Role.CANDIDATE),
        new FlawScenario("EL13", VotingFlawScenarios::timeoutsDiffer, true, false),
        new FlawScenario("EL14", VotingFlawScenarios::termAfterTimeout, 3L, 4L),
        new FlawScenario("EL16", VotingFlawScenarios::termAfterRivalOfTheLeader, 3L, 4L),
        new FlawScenario("EL17", VotingFlawScenarios::roleAfterSilence, Role.FOLLOWER, Role.LEADER),
        new FlawScenario("EL18", VotingFlawScenarios::commitAfterSilence, 0L, 1L),
        new FlawScenario(
            "EL19", VotingFlawScenarios::roleAfterNewerReply, Role.FOLLOWER, Role.LEADER),
        new FlawScenario("EL20", VotingFlawScenarios::speaksInTheTermThatDeposedIt, false, true),
        new FlawScenario("RD11", VotingFlawScenarios::inquiriesAfterTheClockWasSet, 0L, 1L),
        new FlawScenario("TM02", VotingFlawScenarios::inquiriesAfterAPause, 0L, 1L),
        new FlawScenario("TM01", VotingFlawScenarios::deniedVoteLeavesTheDeadline, true, false));
  }

  private static Object speaksInTheTermThatDeposedIt(RaftRules rules) {
    SingleServer leader = SingleServer.leader(rules, ANNA, BERT);
    leader.receives(BERT, new Message.AppendReply(2, false, 0, 0));
    return leader.sentTo(ANNA).stream()
        .anyMatch(message -> message instanceof Message.AppendRequest && message.term() == 2);
  }

  /** Within 40 ms after its leader spoke, somebody sets the clock, twice by ten minutes. */
  private static Object inquiriesAfterTheClockWasSet(RaftRules rules) {
    SingleServer follower = server(rules);
    long minutes = 600_000_000_000L;
    follower.receives(ANNA, append(3, LAST, 0));
    for (int i = 1; i <= 2; i++) {
      long monotonic = i * 20_000_000L;
      follower.steps(new Event.Tick(rules.timeNanos(monotonic, i * minutes)));
    }
    return inquiries(follower);
  }

  private static Object inquiriesAfterAPause(RaftRules rules) {
    SingleServer follower = server(rules);
    follower.receives(ANNA, append(3, LAST, 0));
    follower.tickAt(5_000);
    return inquiries(follower);
  }

  private static long inquiries(SingleServer server) {
    return server.sentTo(ANNA).stream().filter(Message.PreVoteRequest.class::isInstance).count();
  }

  private static Object writeBeforeVote(RaftRules rules) {
    SingleServer voter = server(rules);
    voter.receives(ANNA, new Message.VoteRequest(4, LAST, false));
    return voter.sends().getLast().afterWrite();
  }

  private static Object voteForBertAfterAnnaLeads(RaftRules rules) {
    RecoveredState votedForAnna =
        new RecoveredState(new TermAndVote(3, Optional.of(ANNA)), SingleServer.log(1, 1, 2, 2, 2));
    SingleServer voter = new SingleServer(votedForAnna, rules, ANNA, BERT);
    voter.receives(ANNA, append(3, LAST, 0));
    voter.receives(BERT, new Message.VoteRequest(3, LAST, false));
    return lastVote(voter);
  }

  private static Object voteForBertAfterAnna(RaftRules rules) {
    SingleServer voter = server(rules);
    voter.receives(ANNA, new Message.VoteRequest(4, LAST, false));
    voter.receives(BERT, new Message.VoteRequest(4, LAST, false));
    return lastVote(voter);
  }

  private static Object voteFor(EntryId lastEntry, RaftRules rules) {
    SingleServer voter = server(rules);
    voter.receives(ANNA, new Message.VoteRequest(4, lastEntry, false));
    return lastVote(voter);
  }

  private static boolean lastVote(SingleServer voter) {
    return ((Message.VoteReply) voter.sends().getLast().message()).granted();
  }

  private static Object roleWithTwoOfFour(RaftRules rules) {
    SingleServer candidate = new SingleServer(RecoveredState.EMPTY, rules, ANNA, BERT, CARL);
    candidate.timesOut();
    candidate.receives(ANNA, new Message.PreVoteReply(0, true));
    return candidate.core().status().role();
  }

  private static Object roleWithAnnasVoteTwice(RaftRules rules) {
    SingleServer candidate = new SingleServer(RecoveredState.EMPTY, rules, ANNA, BERT, CARL, DORA);
    candidate.timesOut();
    candidate.receives(ANNA, new Message.PreVoteReply(0, true));
    candidate.receives(BERT, new Message.PreVoteReply(0, true));
    candidate.persistAll();
    candidate.receives(ANNA, new Message.VoteReply(1, true));
    candidate.receives(ANNA, new Message.VoteReply(1, true));
    return candidate.core().status().role();
  }

  private static Object roleAfterBertLeads(RaftRules rules) {
    SingleServer candidate = server(rules);
    candidate.timesOut();
    candidate.receives(ANNA, new Message.PreVoteReply(3, true));
    candidate.receives(BERT, append(4, LAST, 0));
    return candidate.core().status().role();
  }

  private static Object timeoutsDiffer(RaftRules rules) {
    SingleServer server = server(rules);
    for (int i = 0; i < 20; i++) {
      server.timesOut();
    }
    return server.timeouts().stream().distinct().count() > 10;
  }

  private static Object termAfterTimeout(RaftRules rules) {
    SingleServer server = server(rules);
    server.timesOut();
    return server.core().status().term();
  }

  private static Object termAfterRivalOfTheLeader(RaftRules rules) {
    SingleServer voter = server(rules);
    voter.receives(BERT, append(3, LAST, 0));
    voter.receives(ANNA, new Message.VoteRequest(4, LAST, false));
    return voter.core().status().term();
  }

  private static Object roleAfterSilence(RaftRules rules) {
    return unheardSenders(rules).core().status().role();
  }

  private static Object commitAfterSilence(RaftRules rules) {
    return unheardSenders(rules).core().status().commitIndex();
  }

  /** A leader whose followers have been silent for a second. */
  private static SingleServer unheardSenders(RaftRules rules) {
    SingleServer leader = SingleServer.leader(rules, ANNA, BERT);
    leader.persistAll();
    long elected = leader.nowNanos();
    while (leader.nowNanos() - elected < 1_000_000_000L) {
      leader.timesOut();
    }
    return leader;
  }

  private static Object roleAfterNewerReply(RaftRules rules) {
    SingleServer leader = SingleServer.leader(rules, ANNA, BERT);
    leader.receives(ANNA, new Message.AppendReply(2, false, 0, 0));
    return leader.core().status().role();
  }

  private static Object deniedVoteLeavesTheDeadline(RaftRules rules) {
    SingleServer voter = server(rules);
    long deadline = voter.core().nextDeadlineNanos();
    voter.tickAt(200);
    voter.receives(ANNA, new Message.VoteRequest(4, new EntryId(1, 1), false));
    return voter.core().nextDeadlineNanos() == deadline;
  }
}
