package minos.raft;

/**
 * Handles a full disk. A leader rejects commands but serves reads, and keeps trying to hand off
 * leadership. A follower accepts only entries that fit. Normal operation resumes once there is
 * space.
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
   * Whether a follower handles this request, rather than dropping it. With a full disk, the
   * follower takes only no-op and membership entries, which are small and may help free space. If
   * even those would leave a gap in its log, it drops the request silently: a rejection would make
   * the leader resend the missing entries endlessly.
   */
  boolean accepts(Message.AppendRequest request) {
    boolean isFull = server.diskSpace() == DiskSpace.NONE;
    if (!isFull || request.entries().isEmpty()) {
      return true;
    }
    boolean leavesGap = request.previous().index() > server.log().lastIndex();
    return !leavesGap
        && request.entries().stream().noneMatch(entry -> entry.kind() == Entry.Kind.COMMAND);
  }

  /**
   * While the disk is full or nearly full, offers leadership to one voter after another, since any
   * voter's disk may be full, too.
   */
  void offerLeadershipIfFull(LeaderState leadership) {
    if (!server.hasEnoughDiskSpace() && server.nowNanos() >= nextOfferNanos) {
      nextOfferNanos = server.nowNanos() + server.maxElectionTimeoutNanos();
      transfers.offerLeadership(leadership, offerCount++);
    }
  }
}
