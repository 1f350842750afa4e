package minos.raft;

import java.util.Optional;

/**
 * Decides which messages from non-members to ignore. The sender may be a new member that this
 * server's log does not show yet (Ongaro's dissertation, §4.2.2). But a removed or foreign server
 * must not depose a leader. So replies from non-members are dropped, and candidates are ignored
 * while a leader is alive (§4.2.3). A non-member's AppendEntries or InstallSnapshot may raise this
 * server's term; its ReadIndex or TimeoutNow may not.
 */
record NonMemberFilter(ServerState server, RaftRules rules) {

  /**
   * Whether to accept a reply: the sender must be a member, or a follower to which this leader
   * still replicates. Its incarnation (disk id) must match the recorded one, if any.
   */
  boolean acceptsReply(NodeId from, long incarnation) {
    Optional<FollowerProgress> follower =
        server.leaderState().flatMap(leadership -> leadership.progressOf(from));
    return (follower.isPresent() || isMember(from))
        && server.matchesIncarnation(from, incarnation)
        && follower
            .map(progress -> rules.isSameServer(progress.incarnation(), incarnation))
            .orElse(true);
  }

  private boolean isMember(NodeId id) {
    return server.membership().members().containsKey(id);
  }

  /** Whether to drop a request, as if the network had lost it. */
  boolean shouldIgnore(NodeId from, Message message) {
    return !isMember(from)
        && switch (message) {
          case Message.AppendRequest request -> isRivalLeader(from, request);
          case Message.InstallRequest request -> isRivalLeader(from, request);
          case Message.ReadIndexRequest request -> request.term() > server.term();
          case Message.TimeoutNow request -> request.term() > server.term();
          case Message.PreVoteRequest request -> false;
          case Message.VoteRequest request -> false;
          case Message.Response response -> false;
        };
  }

  /**
   * Whether a non-member claims to lead a term that already has a leader. (A member doing so would
   * violate Election Safety, §5.2 of the Raft paper.)
   */
  private boolean isRivalLeader(NodeId from, Message message) {
    Optional<NodeId> leader = server.leader();
    return message.term() == server.term() && leader.isPresent() && !leader.get().equals(from);
  }
}
