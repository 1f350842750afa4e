package minos.raft;

import java.util.List;

/** A message between servers, with the sender's term. Figure numbers refer to the Raft paper. */
public sealed interface Message {
  long term();

  /** The answer to a request. */
  sealed interface Response extends Message {}

  /**
   * Asks whether the receiver would vote for the sender in the next term (Pre-Vote, dissertation
   * §9.6).
   *
   * @param term current term of the sender, not the next one
   */
  record PreVoteRequest(long term, EntryId lastEntry) implements Message {}

  /** The reply to a Pre-Vote; not binding. */
  record PreVoteReply(long term, boolean granted) implements Response {}

  /**
   * RequestVote (figure 2).
   *
   * @param byTransfer whether this is a leadership transfer, which voters honor despite a live
   *     leader (dissertation §4.2.3)
   */
  record VoteRequest(long term, EntryId lastEntry, boolean byTransfer) implements Message {}

  record VoteReply(long term, boolean granted) implements Response {}

  /**
   * AppendEntries (figure 2), also the heartbeat.
   *
   * @param previous the entry before {@code entries}
   * @param commitIndex the leader's commit index
   * @param round the number of the leader's newest heartbeat round; the reply echoes it, which
   *     confirms reads (see {@link LinearizableReads})
   */
  record AppendRequest(
      long term, EntryId previous, List<Entry> entries, long commitIndex, long round)
      implements Message {}

  /**
   * The reply to AppendEntries.
   *
   * @param matched whether the logs agree up to {@code index}
   * @param index on success, the request's last index, even if the follower's log is longer. On
   *     failure, the highest index that may match
   * @param round echoed from the request
   */
  record AppendReply(long term, boolean matched, long index, long round) implements Response {}

  /**
   * InstallSnapshot (figure 13): one chunk of a snapshot, for a follower that needs entries that
   * the leader has compacted.
   *
   * @param mark the snapshot's last included entry and membership
   * @param round as in {@link AppendRequest}
   */
  record InstallRequest(long term, SnapshotMetadata mark, SnapshotChunk chunk, long round)
      implements Message {}

  /**
   * Asks for the next chunk of a snapshot. A follower that needs no more chunks sends a successful
   * {@link AppendReply} for the snapshot's last index instead.
   *
   * @param snapshot the last entry of the snapshot
   * @param nextOffset the offset of the next chunk
   * @param round echoed from the request; 0 if unsolicited
   */
  record InstallReply(long term, EntryId snapshot, long nextOffset, long round)
      implements Response {}

  /**
   * A follower asks the leader for a read index, to answer reads itself (dissertation §6.4).
   *
   * @param id the request id; unique across the sender's restarts, but reused for retries
   */
  record ReadIndexRequest(long term, long id) implements Message {}

  /**
   * The answer with a read index.
   *
   * @param granted whether the sender has confirmed its leadership since the request
   * @param index the read index, which covers every operation that was answered before the request
   */
  record ReadIndexReply(long term, long id, boolean granted, long index) implements Response {}

  /** Asks the receiver to start an election at once (leadership transfer, dissertation §3.10). */
  record TimeoutNow(long term) implements Message {}
}
