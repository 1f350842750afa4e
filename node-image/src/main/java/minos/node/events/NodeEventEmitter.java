package minos.node.events;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minos.node.events.NodeEvent.Kind;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.Membership;
import minos.raft.NodeId;
import minos.raft.Role;
import minos.raft.TermAndVote;

/**
 * Derives a server's events (election won, leader lost, committed) from the effects of its Raft
 * core. Commits are frequent, so at most one per second is emitted, and the last one before any
 * other event.
 */
public final class NodeEventEmitter {
  private static final long COMMIT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final NodeId self;
  private final Consumer<NodeEvent> out;
  private Role role = Role.FOLLOWER;
  private Optional<NodeId> leader = Optional.empty();
  private long term;
  private EntryId applied = EntryId.NONE;
  private EntryId lastEmitted = EntryId.NONE;
  private long lastEmittedNanos = Long.MIN_VALUE;

  /**
   * @param out must not block
   */
  public NodeEventEmitter(NodeId self, Consumer<NodeEvent> out) {
    this.self = self;
    this.out = out;
  }

  /** Emits a change of the server's role, term or known leader. */
  public void changed(Effect.Transition change) {
    emitCommit();
    if (role == Role.LEADER && change.role() != Role.LEADER) {
      tell(Kind.STEPPED_DOWN, Map.of());
    } else if (leader.isPresent() && change.leader().isEmpty()) {
      tell(Kind.LEADER_LOST, Map.of("leader", leader.get()));
    }
    boolean sameLeader = leader.equals(change.leader()) && term == change.term();
    role = change.role();
    leader = change.leader();
    term = change.term();
    switch (role) {
      case CANDIDATE -> tell(Kind.ELECTION_STARTED, Map.of());
      case LEADER -> tell(Kind.ELECTION_WON, Map.of());
      case FOLLOWER -> {
        if (leader.isPresent() && !sameLeader) {
          tell(Kind.LEADER_KNOWN, Map.of("leader", leader.get()));
        }
      }
    }
  }

  /**
   * Emits that the server has voted. A vote for itself is not emitted, since it belongs to an
   * election.
   */
  public void remembered(TermAndVote ballot) {
    ballot
        .votedFor()
        .filter(candidate -> !candidate.equals(self))
        .ifPresent(candidate -> {
          term = Math.max(term, ballot.term());
          tell(Kind.VOTED, Map.of("for", candidate));
        });
  }

  /**
   * Emits that the server removes entries of its log that the leader does not have.
   *
   * @param from index of the first one
   */
  public void logTruncated(long from) {
    tell(Kind.LOG_TRUNCATED, Map.of("from", from));
  }

  /**
   * Emits that an entry was applied.
   *
   * @param nowNanos monotonic
   */
  public void applied(Entry entry, long nowNanos) {
    applied = entry.id();
    term = Math.max(term, entry.term());
    if (lastEmittedNanos == Long.MIN_VALUE || nowNanos - lastEmittedNanos >= COMMIT_NANOS) {
      lastEmittedNanos = nowNanos;
      emitCommit();
    }
  }

  public void membershipChanged(Membership membership) {
    tell(Kind.MEMBERSHIP_CHANGED, Map.of("membership", membership));
  }

  /** Emits that the last applied entry has opened a client's session. */
  public void sessionOpened(long session) {
    tell(Kind.SESSION_OPENED, Map.of("session", session));
  }

  public void sessionExpired(long session) {
    tell(Kind.SESSION_EXPIRED, Map.of("session", session));
  }

  /** Emits that a snapshot of all entries up to this one is durable. */
  public void snapshotTaken(EntryId last) {
    emitFor(last, Kind.SNAPSHOT_TAKEN, Map.of());
  }

  /** Emits that a snapshot of all entries up to this one could not be written. */
  public void snapshotGivenUp(EntryId last, String why) {
    emitFor(last, Kind.SNAPSHOT_GIVEN_UP, Map.of("why", why));
  }

  private void emitFor(EntryId entry, Kind kind, Map<String, Object> details) {
    emitCommit();
    out.accept(new NodeEvent(kind, term, entry.index(), details));
  }

  /** Emits that a leader's snapshot has replaced the state. */
  public void snapshotInstalled(EntryId last) {
    applied = last;
    lastEmitted = last;
    tell(Kind.SNAPSHOT_INSTALLED, Map.of());
  }

  /** Emits an event of this kind, with the current term and the index of the last applied entry. */
  public void tell(Kind kind, Map<String, Object> details) {
    emitCommit();
    out.accept(new NodeEvent(kind, term, applied.index(), details));
  }

  private void emitCommit() {
    if (!applied.equals(lastEmitted)) {
      lastEmitted = applied;
      out.accept(
          new NodeEvent(
              Kind.COMMITTED, term, applied.index(), Map.of("entryTerm", applied.term())));
    }
  }
}
