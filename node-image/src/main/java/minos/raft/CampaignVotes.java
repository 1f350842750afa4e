package minos.raft;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The votes received in one Pre-Vote or election.
 *
 * @param term the server's current term: the old term in a Pre-Vote, the new term in an election
 * @param votes how often each voter's vote was counted; more than once only with a planted bug
 * @param incarnations each voter's incarnation (disk id)
 */
record CampaignVotes(
    Phase phase,
    long term,
    RaftRules rules,
    SortedMap<NodeId, Integer> votes,
    SortedMap<NodeId, Long> incarnations) {
  /**
   * The phase of a campaign: Pre-Vote asks whether an election could be won (dissertation §9.6);
   * the election asks for votes.
   */
  enum Phase {
    PRE_VOTE,
    ELECTION
  }

  CampaignVotes(Phase phase, long term, RaftRules rules) {
    this(phase, term, rules, new TreeMap<>(), new TreeMap<>());
  }

  boolean isFor(Phase expectedPhase, long expectedTerm) {
    return phase == expectedPhase && term == expectedTerm;
  }

  /**
   * Records a vote.
   *
   * @param incarnation the incarnation that the voter sent with its reply
   */
  void add(NodeId voter, long incarnation) {
    incarnations.put(voter, incarnation);
    boolean countedBefore = votes.containsKey(voter);
    if (rules.countsVote(countedBefore)) {
      votes.merge(voter, 1, Integer::sum);
    }
  }

  /** The number of votes counted for a voter; at most 1 under correct rules. */
  int votesOf(NodeId voter) {
    return votes.getOrDefault(voter, 0);
  }
}
