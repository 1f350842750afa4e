package minos.raft;

/**
 * Handles requests and elections on a server whose disk is full. A leader takes no commands, serves
 * reads, and keeps trying to transfer leadership to a voter that may have space; a follower accepts
 * what fits. Everything resumes by itself once there is space.
 */
final class FullDiskHandling {
  private final ServerState server;
  private final RaftRules rules;
  private final LeadershipTransfer transfers;
  private long nextOfferNanos;
  private int offers;

  FullDiskHandling(ServerState server, LeadershipTransfer transfers) {
    this.server = server;
    this.rules = server.rules();
    this.transfers = transfers;
  }

  void onChange(DiskSpace space) {
    if (rules.stopsWritesWhenFull()) {
      server.setSpace(space);
      nextOfferNanos = server.nowNanos();
    }
  }

  /**
   * Whether a follower accepts this request; if its disk is full, it accepts no commands. It
   * accepts small entries (no-ops, memberships), since these may be what frees space. But if
   * earlier commands are missing, it ignores the request: a rejection would make the leader send
   * those commands again and again.
   */
  boolean accepts(Message.AppendRequest request) {
    return server.space() != DiskSpace.NONE
        || request.entries().isEmpty()
        || (request.previous().index() <= server.log().lastIndex()
            && request.entries().stream().noneMatch(entry -> entry.kind() == Entry.Kind.COMMAND));
  }

  /**
   * While the disk is full, offers the leadership to one voter after the other, since each may have
   * no space either.
   */
  void offerLeadership(LeaderState leadership) {
    if (!server.hasDiskSpace() && server.nowNanos() >= nextOfferNanos) {
      nextOfferNanos = server.nowNanos() + server.maxElectionTimeoutNanos();
      transfers.offerLeadership(leadership, offers++);
    }
  }
}
