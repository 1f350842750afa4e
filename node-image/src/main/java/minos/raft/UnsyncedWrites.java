package minos.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Numbers the writes of votes and log entries, and tracks those that are not durable yet. Votes,
 * acks and the leader's own matchIndex must wait for them.
 */
final class UnsyncedWrites {
  /** A pending write, and the last of its entries that has not been truncated. */
  private record PendingAppend(long writeNumber, long lastIndex) {}

  private final StorageRules rules;
  private final Deque<PendingAppend> pendingAppends = new ArrayDeque<>();
  private long lastIssuedWrite;
  private long lastDurableWrite;
  private long lastVoteWrite;
  private long durableIndex;

  /**
   * Starts without pending writes.
   *
   * @param durableIndex the last index of the log on disk at startup
   */
  UnsyncedWrites(long durableIndex, StorageRules rules) {
    this.rules = rules;
    this.durableIndex = durableIndex;
  }

  Effect.Write issueVoteWrite(TermAndVote termAndVote) {
    lastIssuedWrite++;
    lastVoteWrite = lastIssuedWrite;
    return new Effect.Write(
        lastIssuedWrite,
        Optional.of(termAndVote),
        /* truncateFrom= */ OptionalLong.empty(),
        /* append= */ List.of());
  }

  /**
   * Creates a write to the log.
   *
   * @param truncateFrom first index to remove, if any
   */
  Effect.Write issueLogWrite(OptionalLong truncateFrom, List<Entry> entries) {
    Assertion.that(!entries.isEmpty(), "a write to the log must contain entries");
    lastIssuedWrite++;
    truncateFrom.ifPresent(this::invalidateFrom);
    pendingAppends.addLast(new PendingAppend(lastIssuedWrite, entries.getLast().index()));
    return new Effect.Write(
        lastIssuedWrite, /* termAndVote= */ Optional.empty(), truncateFrom, entries);
  }

  /**
   * Stops counting entries from this index on as durable or pending, because they were replaced.
   */
  private void invalidateFrom(long index) {
    // Unless a bug was planted in the rules, writtenAfterReplacing caps an index at index - 1.
    durableIndex = rules.writtenAfterReplacing(durableIndex, index);
    // Rotate once through the queue, and cap the last index of each pending write.
    int count = pendingAppends.size();
    for (int i = 0; i < count; i++) {
      PendingAppend next = pendingAppends.removeFirst();
      long lastKeptIndex = rules.writtenAfterReplacing(next.lastIndex(), index);
      pendingAppends.addLast(new PendingAppend(next.writeNumber(), lastKeptIndex));
    }
  }

  /**
   * Forgets all pending writes, because a durable snapshot up to this index has replaced the log.
   */
  void resetTo(long index) {
    pendingAppends.clear();
    durableIndex = index;
  }

  /**
   * Records that all writes up to this number are durable; has no effect if the number is smaller
   * than before.
   */
  void onPersisted(long writeNumber) {
    Assertion.atMost(
        writeNumber, lastIssuedWrite, "the disk reported a write that was never requested");
    lastDurableWrite = Math.max(lastDurableWrite, writeNumber);
    while (!pendingAppends.isEmpty()
        && pendingAppends.getFirst().writeNumber() <= lastDurableWrite) {
      durableIndex = Math.max(durableIndex, pendingAppends.removeFirst().lastIndex());
    }
  }

  /** The last index up to which the current log is durable. */
  long durableIndex() {
    return durableIndex;
  }

  /** The number of the write that contains the current term and vote; 0 if they are durable. */
  long pendingVoteWrite() {
    return lastVoteWrite > lastDurableWrite ? lastVoteWrite : 0;
  }

  /** The number of the write that makes this index durable; 0 if it is durable already. */
  long pendingLogWrite(long index) {
    if (index <= durableIndex) {
      return 0;
    }
    for (PendingAppend appended : pendingAppends) {
      if (appended.lastIndex() >= index) {
        return appended.writeNumber();
      }
    }
    throw new InvariantViolationException("no pending write contains log index " + index);
  }
}
