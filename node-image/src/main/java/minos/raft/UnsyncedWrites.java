package minos.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The writes that are not durable yet, each with the votes and entries that it contains. Votes,
 * acknowledgements and the leader's own matchIndex count only after their write is durable.
 */
final class UnsyncedWrites {
  /** A pending write, and the last index of the current log that it holds. */
  private record Appended(long write, long lastIndex) {}

  private final StorageRules rules;
  private final Deque<Appended> underWay = new ArrayDeque<>();
  private long issued;
  private long persisted;
  private long ballotWrite;
  private long durableIndex;

  /**
   * @param durableIndex last index of the log on disk at the start
   */
  UnsyncedWrites(long durableIndex, StorageRules rules) {
    this.rules = rules;
    this.durableIndex = durableIndex;
  }

  Effect.Write ballot(TermAndVote ballot) {
    ballotWrite = ++issued;
    return new Effect.Write(issued, Optional.of(ballot), OptionalLong.empty(), List.of());
  }

  /**
   * Creates a write to the log.
   *
   * @param truncateFrom first index to remove, if any
   */
  Effect.Write log(OptionalLong truncateFrom, List<Entry> append) {
    Assertion.that(!append.isEmpty(), "a write to the log must contain entries");
    issued++;
    truncateFrom.ifPresent(this::forgetFrom);
    underWay.addLast(new Appended(issued, append.getLast().index()));
    return new Effect.Write(issued, Optional.empty(), truncateFrom, append);
  }

  /**
   * Stops counting entries from this index on as durable or pending, because they were replaced.
   */
  private void forgetFrom(long index) {
    durableIndex = rules.writtenAfterReplacing(durableIndex, index);
    int count = underWay.size();
    for (int i = 0; i < count; i++) {
      Appended next = underWay.removeFirst();
      underWay.addLast(
          new Appended(next.write(), rules.writtenAfterReplacing(next.lastIndex(), index)));
    }
  }

  /**
   * Forgets all pending writes, because a durable snapshot up to this index has replaced the log.
   */
  void resetTo(long index) {
    underWay.clear();
    durableIndex = index;
  }

  /**
   * Records that all writes up to this number are durable; has no effect if the number is smaller
   * than before.
   */
  void onPersisted(long write) {
    Assertion.atMost(write, issued, "the disk reported a write that was never requested");
    persisted = Math.max(persisted, write);
    while (!underWay.isEmpty() && underWay.getFirst().write() <= persisted) {
      durableIndex = Math.max(durableIndex, underWay.removeFirst().lastIndex());
    }
  }

  /** The last index up to which the current log is durable. */
  long durableIndex() {
    return durableIndex;
  }

  /** The write that contains the current term and vote; 0 if they are durable. */
  long pendingForBallot() {
    return ballotWrite > persisted ? ballotWrite : 0;
  }

  /** The write that contains the log up to this index; 0 if it is durable. */
  long pendingForLog(long index) {
    if (index <= durableIndex) {
      return 0;
    }
    for (Appended appended : underWay) {
      if (appended.lastIndex() >= index) {
        return appended.write();
      }
    }
    throw new InvariantViolationException("no pending write contains log index " + index);
  }
}
