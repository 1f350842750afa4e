package minos.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import minos.kv.Reply;
import minos.node.admin.ServerCounters;
import minos.node.events.EventFile;
import minos.node.events.NodeEvent;
import minos.node.events.NodeEvent.Kind;
import minos.node.events.NodeEventEmitter;
import minos.node.replica.ReplicaListener;
import minos.raft.DiskSpace;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.Membership;
import minos.raft.NodeId;

/**
 * Records a server's events: as metrics, in the event log, and partly as log lines for operators.
 * Used for real and simulated servers, by any thread.
 */
public final class EventRecorder implements ReplicaListener, AutoCloseable {
  private final ServerCounters meters = new ServerCounters();
  private final LongSupplier clock;
  private final Consumer<String> log;
  private final Optional<EventFile> file;
  private final NodeEventEmitter emitter;

  /**
   * @param clock monotonic, in nanoseconds
   * @param events takes each event; must not block
   * @param log takes lines for people
   */
  public EventRecorder(
      NodeId self, LongSupplier clock, Consumer<NodeEvent> events, Consumer<String> log) {
    this(self, clock, events, log, Optional.empty());
  }

  private EventRecorder(
      NodeId self,
      LongSupplier clock,
      Consumer<NodeEvent> events,
      Consumer<String> log,
      Optional<EventFile> file) {
    this.clock = clock;
    this.log = log;
    this.file = file;
    this.emitter = new NodeEventEmitter(self, meters.andThen(events));
  }

  /**
   * Creates the recorder of a real server, not a simulated one.
   *
   * @param events file for the event log, if any
   * @throws IOException with one line for the user
   */
  static EventRecorder open(NodeId self, Optional<Path> events, Consumer<String> log)
      throws IOException {
    if (events.isEmpty()) {
      return new EventRecorder(self, System::nanoTime, event -> {}, log);
    }
    try {
      EventFile file = EventFile.open(events.get(), self, log);
      return new EventRecorder(self, System::nanoTime, file, log, Optional.of(file));
    } catch (IOException e) {
      throw new IOException("--events " + events.get() + ": cannot be written: " + e, e);
    }
  }

  ServerCounters meters() {
    return meters;
  }

  /** Records that the server has started. */
  public void started() {
    tell(Kind.STARTED, Map.of("version", NodeMain.version()));
  }

  synchronized void tell(Kind kind, Map<String, Object> details) {
    emitter.tell(kind, details);
  }

  /** Records a change of the server's role, term or known leader. */
  public synchronized void changed(Effect.Transition change) {
    emitter.changed(change);
    log.accept(
        "term %s: %s%s"
            .formatted(
                change.term(),
                change.role(),
                change.leader().map(leader -> ", leader " + leader).orElse(", no leader")));
  }

  /** Records the vote for another server and the conflict of logs that this write has, if any. */
  public synchronized void persisting(Effect.Write write) {
    write.ballot().ifPresent(emitter::remembered);
    write.truncateFrom().ifPresent(emitter::logTruncated);
  }

  /** Records that the server uses another membership from now on. */
  public synchronized void reconfigured(Membership membership) {
    emitter.membershipChanged(membership);
    log.accept("members: " + membership);
  }

  @Override
  public synchronized void applied(Entry entry, Optional<Reply> reply) {
    emitter.applied(entry, clock.getAsLong());
    if (reply.isPresent() && reply.get() instanceof Reply.SessionOpened(long session)) {
      emitter.sessionOpened(session);
    }
  }

  @Override
  public synchronized void sessionExpired(long session) {
    emitter.sessionExpired(session);
  }

  @Override
  public synchronized void snapshotTaken(EntryId last) {
    emitter.snapshotTaken(last);
  }

  @Override
  public synchronized void snapshotGivenUp(EntryId last, String why) {
    emitter.snapshotGivenUp(last, why);
    log.accept("snapshot up to " + last.index() + " could not be written (" + why + ")");
  }

  @Override
  public synchronized void snapshotInstalled(EntryId last) {
    emitter.snapshotInstalled(last);
  }

  @Override
  public synchronized void spaceChanged(DiskSpace now) {
    emitter.tell(
        switch (now) {
          case ENOUGH -> Kind.DISK_FREE;
          case LOW, NONE -> Kind.DISK_FULL;
        },
        Map.of("room", now.name().toLowerCase(Locale.ROOT)));
  }

  @Override
  public void close() {
    file.ifPresent(EventFile::close);
  }
}
