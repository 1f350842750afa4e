package minos.raft;

/**
 * Handles requests and elections on a server whose disk is full. A leader rejects commands, serves
 * reads, and keeps trying to transfer leadership to a voter that may have space; a follower accepts
 * entries that fit. Normal operation resumes once there is space.
 */
final class FullDiskHandling {
  private final ServerState server;
  private final RaftRules rules;
  private final LeadershipTransfer transfers;
  private long nextOfferNanos;
  private int offerCount;

  FullDiskHandling(ServerState server, LeadershipTransfer transfers) {
    this.server = server;
    this.rules = server.rules();
    this.transfers = transfers;
  }

  void onSpaceChange(DiskSpace space) {
    if (rules.stopsWritesWhenFull()) {
      server.setDiskSpace(space);
      nextOfferNanos = server.nowNanos();
    }
  }

  /**
   * Whether a follower accepts this request. With a full disk it accepts no commands, only small
   * entries (no-ops, memberships), which may help to free space. If earlier commands are missing,
   * it ignores the request: a rejection would make the leader resend them again and again.
   */
  boolean accepts(Message.AppendRequest request) {
    return server.diskSpace() != DiskSpace.NONE
        || request.entries().isEmpty()
        || (request.previous().index() <= server.log().lastIndex()
            && request.entries().stream().noneMatch(entry -> entry.kind() == Entry.Kind.COMMAND));
  }

  /**
   * While the disk is full, offers leadership to the voters round-robin, since their disks may be
   * full, too.
   */
  void offerLeadership(LeaderState leadership) {
    if (!server.hasDiskSpace() && server.nowNanos() >= nextOfferNanos) {
      nextOfferNanos = server.nowNanos() + server.maxElectionTimeoutNanos();
      transfers.offerLeadership(leadership, offerCount++);
    }
  }
}
