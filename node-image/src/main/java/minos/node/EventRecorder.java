package minos.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import minos.kv.Reply;
import minos.node.admin.ServerCounters;
import minos.node.events.EventFile;
import minos.node.events.NodeEvent;
import minos.node.events.NodeEvent.Kind;
import minos.node.replica.ReplicaListener;
import minos.raft.DiskSpace;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.Membership;
import minos.raft.NodeId;
import minos.raft.Role;
import minos.raft.TermAndVote;

/**
 * Records a real or simulated server's events as metrics and in the event log; some also go to the
 * console log. Thread-safe.
 *
 * <p>Commits are sampled: at most one per second is recorded, plus the latest commit before each
 * event of another kind. An entry counts as committed when it is applied.
 */
public final class EventRecorder implements ReplicaListener, Closeable {
  private static final long COMMIT_SAMPLE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final NodeId self;
  private final ServerCounters counters = new ServerCounters();
  private final LongSupplier clock;
  private final Consumer<String> log;
  private final Consumer<NodeEvent> eventSink;
  private Optional<EventFile> file = Optional.empty();
  private Role role = Role.FOLLOWER;
  private Optional<NodeId> leader = Optional.empty();
  private long term;
  private EntryId lastApplied = EntryId.NONE;
  private EntryId lastRecordedCommit = EntryId.NONE;
  private long lastRecordedCommitNanos = Long.MIN_VALUE;

  /**
   * Creates a recorder.
   *
   * @param clock a monotonic clock, in nanoseconds
   * @param events receives each event; must not block
   * @param log receives human-readable lines
   */
  public EventRecorder(
      NodeId self, LongSupplier clock, Consumer<NodeEvent> events, Consumer<String> log) {
    this.self = self;
    this.clock = clock;
    this.log = log;
    this.eventSink = counters.andThen(events);
  }

  /**
   * Creates the recorder for a real server.
   *
   * @param eventFile file for the event log, if any
   * @throws IOException with a one-line message for the user
   */
  static EventRecorder open(NodeId self, Optional<Path> eventFile, Consumer<String> log)
      throws IOException {
    if (eventFile.isEmpty()) {
      return new EventRecorder(self, System::nanoTime, /* events= */ event -> {}, log);
    }
    try {
      EventFile file = EventFile.open(eventFile.get(), self, log);
      EventRecorder recorder = new EventRecorder(self, System::nanoTime, file, log);
      recorder.file = Optional.of(file);
      return recorder;
    } catch (IOException e) {
      throw new IOException("--events " + eventFile.get() + ": cannot be written: " + e, e);
    }
  }

  ServerCounters counters() {
    return counters;
  }

  /** Records that the server has started. */
  public void recordStart() {
    record(Kind.STARTED, Map.of("version", NodeMain.version()));
  }

  /** Records an event with the current term and the index of the last applied entry. */
  synchronized void record(Kind kind, Map<String, Object> details) {
    record(kind, lastApplied, details);
  }

  private void record(Kind kind, EntryId entry, Map<String, Object> details) {
    flushCommitEvent();
    eventSink.accept(new NodeEvent(kind, term, entry.index(), details));
  }

  private void flushCommitEvent() {
    if (!lastApplied.equals(lastRecordedCommit)) {
      lastRecordedCommit = lastApplied;
      eventSink.accept(
          new NodeEvent(
              Kind.COMMITTED, term, lastApplied.index(), Map.of("entryTerm", lastApplied.term())));
    }
  }

  /** Records a change of the server's role, term or known leader. */
  public synchronized void roleChanged(Effect.RoleChanged change) {
    flushCommitEvent();
    if (role == Role.LEADER && change.role() != Role.LEADER) {
      record(Kind.STEPPED_DOWN, Map.of());
    } else if (leader.isPresent() && change.leader().isEmpty()) {
      record(Kind.LEADER_LOST, Map.of("leader", leader.get()));
    }
    boolean sameLeader = leader.equals(change.leader()) && term == change.term();
    role = change.role();
    leader = change.leader();
    term = change.term();
    switch (role) {
      case CANDIDATE -> record(Kind.ELECTION_STARTED, Map.of());
      case LEADER -> record(Kind.ELECTION_WON, Map.of());
      case FOLLOWER -> {
        if (leader.isPresent() && !sameLeader) {
          record(Kind.LEADER_KNOWN, Map.of("leader", leader.get()));
        }
      }
    }
    log.accept(
        "term %s: %s%s"
            .formatted(
                change.term(),
                change.role(),
                change.leader().map(leader -> ", leader " + leader).orElse(", no leader")));
  }

  /** Records a vote for another server and a log truncation, if this write contains them. */
  public synchronized void recordWrite(Effect.Write write) {
    Optional<NodeId> vote = write.termAndVote().flatMap(TermAndVote::votedFor);
    // Skip self-votes: ELECTION_STARTED already covers them.
    if (vote.isPresent() && !vote.get().equals(self)) {
      term = Math.max(term, write.termAndVote().orElseThrow().term());
      record(Kind.VOTED, Map.of("for", vote.get()));
    }
    write.truncateFrom().ifPresent(from -> record(Kind.LOG_TRUNCATED, Map.of("from", from)));
  }

  /** Records that the server has switched to a new membership. */
  public synchronized void membershipChanged(Membership membership) {
    record(Kind.MEMBERSHIP_CHANGED, Map.of("membership", membership));
    log.accept("members: " + membership);
  }

  @Override
  public synchronized void applied(Entry entry, Optional<Reply> reply) {
    lastApplied = entry.id();
    term = Math.max(term, entry.term());
    long now = clock.getAsLong();
    boolean isFirstCommit = lastRecordedCommitNanos == Long.MIN_VALUE;
    if (isFirstCommit || now - lastRecordedCommitNanos >= COMMIT_SAMPLE_INTERVAL_NANOS) {
      lastRecordedCommitNanos = now;
      flushCommitEvent();
    }
    if (reply.isPresent() && reply.get() instanceof Reply.SessionOpened(long session)) {
      record(Kind.SESSION_OPENED, Map.of("session", session));
    }
  }

  @Override
  public synchronized void sessionExpired(long session) {
    record(Kind.SESSION_EXPIRED, Map.of("session", session));
  }

  @Override
  public synchronized void snapshotTaken(EntryId last) {
    record(Kind.SNAPSHOT_TAKEN, last, Map.of());
  }

  @Override
  public synchronized void snapshotFailed(EntryId last, String why) {
    record(Kind.SNAPSHOT_GIVEN_UP, last, Map.of("why", why));
    log.accept("snapshot up to " + last.index() + " could not be written (" + why + ")");
  }

  @Override
  public synchronized void snapshotInstalled(EntryId last) {
    lastApplied = last;
    lastRecordedCommit = last;
    record(Kind.SNAPSHOT_INSTALLED, Map.of());
  }

  @Override
  public synchronized void spaceChanged(DiskSpace space) {
    Kind kind = space == DiskSpace.ENOUGH ? Kind.DISK_FREE : Kind.DISK_FULL;
    record(kind, Map.of("room", space.name().toLowerCase(Locale.ROOT)));
  }

  @Override
  public void close() {
    file.ifPresent(EventFile::close);
  }
}
