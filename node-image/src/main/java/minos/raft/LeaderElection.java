package minos.raft;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * Leader election: randomized timeouts (Raft paper, §5.2), the election restriction (§5.4.1),
 * Pre-Vote, and ignoring candidates while a leader is alive (dissertation §9.6, §4.2.3).
 */
final class LeaderElection {
  /** The write number for a message that waits for no disk write. */
  private static final long NO_WRITE = 0;

  /**
   * The phase of a campaign: Pre-Vote asks whether an election could be won (dissertation §9.6);
   * the election asks for votes.
   */
  private enum Phase {
    PRE_VOTE,
    ELECTION
  }

  private final ServerState server;
  private final RaftRules rules;
  private final SplittableRandom random;
  private final long timeoutMinNanos;
  private Optional<CampaignVotes> campaign = Optional.empty();
  private long electionDeadline;
  private long lastLeaderContactNanos;
  private boolean waitedAfterPause;

  LeaderElection(ServerState server) {
    this.server = server;
    this.rules = server.rules();
    // Mix in the name, so that servers with the same seed have different timeouts.
    this.random =
        new SplittableRandom(server.config().seed() * 31 + server.self().name().hashCode());
    this.timeoutMinNanos = server.config().timeouts().electionMin().toNanos();
    this.lastLeaderContactNanos = server.nowNanos();
    restartTimer();
  }

  long electionDeadline() {
    return electionDeadline;
  }

  void restartTimer() {
    electionDeadline = server.nowNanos() + rules.electionTimeoutNanos(timeoutMinNanos, random);
    Assertion.that(
        electionDeadline > server.nowNanos(), "an election timeout must be in the future");
  }

  /** Handles a message from the current term's leader. */
  void onLeaderMessage(NodeId leader) {
    if (rules.stopsOnViolation()) {
      Assertion.that(server.role() != Role.LEADER, "a term must not have two leaders (§5.2)");
      Assertion.that(
          server.leader().isEmpty() || server.leader().get().equals(leader),
          "a term must not have two leaders (§5.2)");
    }
    if (server.role() != Role.FOLLOWER || !server.leader().equals(Optional.of(leader))) {
      server.becomeFollower(server.term(), Optional.of(leader));
    }
    campaign = Optional.empty();
    lastLeaderContactNanos = server.nowNanos();
    waitedAfterPause = false;
    restartTimer();
  }

  /**
   * Starts a campaign if the election timeout has elapsed. After a process pause, waits one extra
   * timeout first.
   */
  void onTick() {
    long overdueNanos = server.nowNanos() - electionDeadline;
    if (overdueNanos < 0) {
      return;
    }
    if (!waitedAfterPause && rules.wasPaused(overdueNanos, timeoutMinNanos)) {
      waitedAfterPause = true;
      restartTimer();
      if (campaignIn(Phase.PRE_VOTE).isPresent()) {
        campaign = Optional.empty(); // pre-votes from before the pause are outdated
      }
    } else {
      waitedAfterPause = false;
      if (!mayCampaign()) {
        restartTimer();
      } else if (rules.usesPreVote()) {
        startPreVote();
      } else {
        startElection(/* byTransfer= */ false);
      }
    }
  }

  /**
   * Whether this server may start an election. A voter that is being removed still may: "it might
   * still be needed until the C-new entry is committed" (dissertation §4.2.2; C-new is the new
   * membership). A server whose disk was wiped (new incarnation) may not, because it has forgotten
   * its votes.
   */
  private boolean mayCampaign() {
    Membership membership = server.membership();
    boolean isLearner = membership.learners().contains(server.self());
    boolean isNonMember = !isLearner && !membership.isVoter(server.self());
    boolean isRemoved = isNonMember && server.isMembershipCommitted();
    return server.matchesIncarnation(server.self(), server.config().incarnation())
        && server.mayVote()
        && rules.mayCampaign(isLearner)
        && !isRemoved;
  }

  private void startPreVote() {
    server.becomeFollower(server.term(), /* newLeader= */ Optional.empty());
    CampaignVotes preVote = new CampaignVotes(Phase.PRE_VOTE, server.term(), rules);
    campaign = Optional.of(preVote);
    restartTimer();
    sendToVoters(
        new Message.PreVoteRequest(server.term(), server.log().last()), /* afterWrite= */ NO_WRITE);
    startElectionIfPreVoteWon(preVote);
  }

  private void startElectionIfPreVoteWon(CampaignVotes preVote) {
    if (hasEnoughVotes(preVote, /* selfVotes= */ 1)) {
      startElection(/* byTransfer= */ false);
    }
  }

  /**
   * Whether these votes are enough to win. Where disks may be wiped, a candidate with an empty log
   * needs all votes; see {@link MembershipRules#isMajorityEnough}.
   */
  private boolean hasEnoughVotes(CampaignVotes tally, int selfVotes) {
    ToIntFunction<NodeId> votes =
        voter -> voter.equals(server.self()) ? selfVotes : tally.votesOf(voter);
    boolean hasLogEntries = server.log().lastIndex() > 0;
    boolean majoritySuffices =
        !server.config().checksIncarnations() || rules.isMajorityEnough(hasLogEntries);
    return server.quorum().winsElection(votes) && (majoritySuffices || isUnanimous(votes));
  }

  private boolean isUnanimous(ToIntFunction<NodeId> votes) {
    return server.membership().voters().stream().allMatch(voter -> votes.applyAsInt(voter) > 0);
  }

  /** Starts an election. The candidate's self-vote must be durable before RequestVote is sent. */
  private void startElection(boolean byTransfer) {
    server.becomeCandidate();
    campaign = Optional.of(new CampaignVotes(Phase.ELECTION, server.term(), rules));
    restartTimer();
    sendToVoters(
        new Message.VoteRequest(server.term(), server.log().last(), byTransfer),
        awaitedVoteWrite());
  }

  /** The number of the disk write that holds this server's vote; NO_WRITE once it is durable. */
  private long awaitedVoteWrite() {
    return rules.voteLeavesAfter(server.unsyncedWrites().pendingVoteWrite());
  }

  private void sendToVoters(Message message, long afterWrite) {
    for (NodeId member : server.membership().all()) {
      if (server.membership().isVoter(member) && !member.equals(server.self())) {
        server.emit(new Effect.Send(member, message, afterWrite));
      }
    }
  }

  /** Whether this candidate has won; it must then become leader at once. */
  boolean hasWon() {
    if (server.role() != Role.CANDIDATE) {
      return false;
    }
    Optional<CampaignVotes> election = campaignIn(Phase.ELECTION);
    Assertion.that(election.isPresent(), "a candidate must have an election in its term");
    boolean isSelfVoteDurable = awaitedVoteWrite() == NO_WRITE;
    int selfVotes = isSelfVoteDurable ? 1 : 0;
    return hasEnoughVotes(election.get(), selfVotes);
  }

  /** Records the incarnations (disk ids) of the servers that elected this leader. */
  void recordVoterIncarnations(LeaderState leadership) {
    for (var voter : campaignIn(Phase.ELECTION).orElseThrow().incarnations().entrySet()) {
      leadership
          .progressOf(voter.getKey())
          .ifPresent(progress -> progress.setIncarnation(voter.getValue()));
    }
  }

  private Optional<CampaignVotes> campaignIn(Phase phase) {
    return campaign.filter(votes -> votes.isFor(phase, server.term()));
  }

  /**
   * Whether to ignore a vote request because the leader is alive. Leadership transfers are exempt.
   */
  boolean shouldIgnore(NodeId from, Message message) {
    return switch (message) {
      case Message.VoteRequest request -> {
        // With leases, even a vote in the current term could elect a rival to the lease holder.
        boolean threatensLeader = request.term() > server.term() || usesLeases();
        boolean isTransfer = request.byTransfer() && server.membership().isVoter(from);
        yield threatensLeader && !isTransfer && rules.ignoresCandidates(hasLiveLeader());
      }
      case Message.PreVoteRequest request -> rules.ignoresCandidates(hasLiveLeader());
      case Message.Response response -> false;
      case Message.AppendRequest request -> false;
      case Message.InstallRequest request -> false;
      case Message.ReadIndexRequest request -> false;
      case Message.TimeoutNow request -> false;
    };
  }

  /**
   * Whether this server leads, or has heard from a leader within the minimum election timeout. A
   * restart or a newer term makes a server forget its leader. With leases, the old leader still
   * counts as alive until that timeout ends.
   */
  private boolean hasLiveLeader() {
    boolean heardLately = server.nowNanos() - lastLeaderContactNanos < timeoutMinNanos;
    return server.role() == Role.LEADER
        || (heardLately && (server.leader().isPresent() || usesLeases()));
  }

  private boolean usesLeases() {
    return server.config().leaseDrift().isPresent();
  }

  void onPreVoteRequest(NodeId candidate, Message.PreVoteRequest request) {
    boolean granted =
        !rules.isStale(request.term(), server.term())
            && server.mayVote()
            && rules.isUpToDate(request.lastEntry(), server.log().last());
    server.send(candidate, new Message.PreVoteReply(server.term(), granted));
  }

  void onPreVoteReply(NodeId voter, long incarnation, Message.PreVoteReply reply) {
    if (reply.granted() && reply.term() == server.term() && server.role() == Role.FOLLOWER) {
      campaignIn(Phase.PRE_VOTE)
          .ifPresent(preVote -> {
            preVote.add(voter, incarnation);
            startElectionIfPreVoteWon(preVote);
          });
    }
  }

  /**
   * "The target server starts a new election (incrementing its term and becoming a candidate)"
   * (dissertation §3.10), without a Pre-Vote, since the leader itself asked for it.
   */
  void onTimeoutNow(NodeId leader, Message.TimeoutNow request) {
    boolean fromLeader = server.leader().equals(Optional.of(leader));
    if (rules.campaignsWhenAsked(request.term(), server.term(), fromLeader)
        && server.role() == Role.FOLLOWER
        && server.hasEnoughDiskSpace()
        && mayCampaign()) {
      startElection(/* byTransfer= */ true);
    }
  }

  /**
   * Grants or denies a vote. Learners vote too, since they may have been promoted without knowing
   * it yet. The candidate decides whether the vote counts.
   */
  void onVoteRequest(NodeId candidate, Message.VoteRequest request) {
    boolean granted =
        !rules.isStale(request.term(), server.term())
            && server.role() == Role.FOLLOWER
            && server.mayVote()
            && rules.mayVoteFor(candidate, server.termAndVote())
            && rules.isUpToDate(request.lastEntry(), server.log().last());
    if (granted) {
      server.vote(candidate);
    }
    if (rules.restartsTimerAfterVote(granted)) {
      restartTimer();
    }
    long afterWrite = granted ? awaitedVoteWrite() : NO_WRITE;
    server.emit(
        new Effect.Send(candidate, new Message.VoteReply(server.term(), granted), afterWrite));
  }

  void onVoteReply(NodeId voter, long incarnation, Message.VoteReply reply) {
    if (reply.granted()
        && server.role() == Role.CANDIDATE
        && rules.isVoteInTerm(reply.term(), server.term())) {
      campaignIn(Phase.ELECTION).ifPresent(election -> election.add(voter, incarnation));
    }
  }

  /**
   * The votes received in one Pre-Vote or election.
   *
   * @param term the server's current term: the old term in a Pre-Vote, the new term in an election
   * @param votes how often each voter's vote was counted; more than once only with a planted bug
   * @param incarnations each voter's incarnation (disk id)
   */
  private record CampaignVotes(
      Phase phase,
      long term,
      RaftRules rules,
      SortedMap<NodeId, Integer> votes,
      SortedMap<NodeId, Long> incarnations) {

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
}
