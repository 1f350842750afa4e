package minos.raft;

import java.util.Optional;

/**
 * Decides which messages to ignore because they come from servers outside the cluster. Some must be
 * accepted: this server's log may lack the entry that added the sender (dissertation §4.2.2). But a
 * removed or foreign server must not depose a leader. So candidates are ignored while a leader is
 * alive (§4.2.3), replies count only from members, and of the other requests only a leader's can
 * bring a newer term.
 */
record NonMemberFilter(ServerState server, RaftRules rules) {

  /**
   * Whether to accept a reply: its sender must be a member or follower, and its incarnation must be
   * the known one, if any.
   */
  boolean acceptsReply(NodeId from, long incarnation) {
    Optional<FollowerProgress> follower =
        server.leaderState().flatMap(leadership -> leadership.progressOf(from));
    return (follower.isPresent() || isMember(from))
        && server.isKnownIncarnation(from, incarnation)
        && follower.map(known -> rules.isSameServer(known.incarnation(), incarnation)).orElse(true);
  }

  private boolean isMember(NodeId id) {
    return server.membership().members().containsKey(id);
  }

  /** Whether to drop a request, as if the network had lost it. */
  boolean ignores(NodeId from, Message message) {
    return !isMember(from)
        && switch (message) {
          case Message.AppendRequest request -> claimsLeadersTerm(from, request);
          case Message.InstallRequest request -> claimsLeadersTerm(from, request);
          case Message.ReadIndexRequest request -> request.term() > server.term();
          case Message.TimeoutNow request -> request.term() > server.term();
          case Message.PreVoteRequest request -> false;
          case Message.VoteRequest request -> false;
          case Message.Response response -> false;
        };
  }

  /**
   * Whether a non-member claims to lead the term of a known leader. From a member, that would
   * violate the protocol (§5.2).
   */
  private boolean claimsLeadersTerm(NodeId from, Message message) {
    Optional<NodeId> leader = server.leader();
    return message.term() == server.term() && leader.isPresent() && !leader.get().equals(from);
  }
}
