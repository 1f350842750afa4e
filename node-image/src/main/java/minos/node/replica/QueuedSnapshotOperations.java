package minos.node.replica;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import minos.kv.SnapshotDecoder;
import minos.kv.StateMachine;
import minos.node.storage.SnapshotFile;
import minos.node.storage.SnapshotStore;
import minos.node.storage.SnapshotWriteException;
import minos.raft.Effect;
import minos.raft.Event;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.Payload;
import minos.raft.RaftRules;
import minos.raft.SnapshotChunk;
import minos.raft.SnapshotMetadata;

/**
 * Queues a {@link Replica}'s operations on a {@link SnapshotStore} for another thread. Each call
 * returns at once; the replica's thread gets the result later.
 */
public final class QueuedSnapshotOperations {
  /**
   * The number of bytes after which a snapshot is fsynced: a larger fsync would delay those of the
   * log on the same disk.
   */
  private static final long FSYNC_EVERY_BYTES = 1 << 20;

  /** An operation on the disk, which may take a while. */
  public interface Step {
    void run() throws IOException;
  }

  private final SnapshotStore store;
  private final RaftRules rules;
  private final Consumer<Step> steps;
  private final BiConsumer<NodeId, Message> send;
  private final Consumer<Consumer<Replica>> tell;
  private Optional<SnapshotMetadata> taking = Optional.empty();
  private long bytesSinceFsync;

  /**
   * @param steps carries out each step, in order; only a few wait at a time
   * @param send sends a message, best effort; called in a step
   * @param tell runs a task on the replica's thread, soon and certainly; called in a step
   */
  public QueuedSnapshotOperations(
      SnapshotStore store,
      RaftRules rules,
      Consumer<Step> steps,
      BiConsumer<NodeId, Message> send,
      Consumer<Consumer<Replica>> tell) {
    this.store = store;
    this.rules = rules;
    this.steps = steps;
    this.send = send;
    this.tell = tell;
  }

  /**
   * Restores the state machine of the newest snapshot; returns an empty one if there is no
   * snapshot.
   */
  public static StateMachine machineOf(SnapshotStore store, RaftRules rules) throws IOException {
    return store.newest().isPresent()
        ? restore(store.newest().get(), rules)
        : new StateMachine(rules);
  }

  /**
   * Queues a step of writing the server's own snapshot, and cancels the snapshot if it cannot be
   * written.
   */
  private void take(Step step) {
    steps.accept(() -> {
      try {
        step.run();
      } catch (SnapshotWriteException e) {
        SnapshotMetadata mark = taking.orElseThrow();
        store.abandon();
        tell.accept(replica -> replica.onSnapshotEvent(new Event.SnapshotGivenUp(mark, why(e))));
      }
    });
  }

  private static String why(SnapshotWriteException e) {
    return String.valueOf(e.getMessage());
  }

  /**
   * Begins a snapshot of this server's state, and cancels an unfinished one; calls {@link
   * Replica#continueSnapshot} when the disk is ready for the first piece.
   */
  public void begin(SnapshotMetadata mark) {
    take(() -> {
      taking = Optional.of(mark);
      bytesSinceFsync = 0;
      store.begin(mark);
      tell.accept(Replica::continueSnapshot);
    });
  }

  /** Writes the next piece; then calls {@link Replica#continueSnapshot}. */
  public void append(byte[] piece) {
    take(() -> {
      store.append(piece);
      bytesSinceFsync += piece.length;
      if (bytesSinceFsync >= FSYNC_EVERY_BYTES) {
        store.fsync();
        bytesSinceFsync = 0;
      }
      tell.accept(Replica::continueSnapshot);
    });
  }

  /**
   * Makes the snapshot durable; reports {@link Event.SnapshotTaken}. If it cannot be written, this
   * or an earlier call reports {@link Event.SnapshotGivenUp}.
   */
  public void finish() {
    take(() -> {
      SnapshotMetadata mark = store.finish();
      long bytes = store.newest().map(SnapshotFile::size).orElse(0L);
      tell.accept(replica -> replica.onSnapshotEvent(new Event.SnapshotTaken(mark, bytes)));
    });
  }

  /** Discards an unfinished snapshot. */
  public void abandon() {
    steps.accept(store::abandon);
  }

  /** Reads a chunk and sends it; does nothing if the snapshot no longer exists. */
  public void send(Effect.SendChunk wanted) {
    steps.accept(() -> {
      if (store.newest().isPresent() && store.newest().get().mark().equals(wanted.mark())) {
        SnapshotFile file = store.newest().get();
        if (wanted.offset() == 0) {
          file.verify(); // followers would reject a damaged snapshot again and again
        }
        send.accept(wanted.to(), request(wanted, file));
      }
    });
  }

  /** The message with the requested chunk. */
  private static Message request(Effect.SendChunk wanted, SnapshotFile file) throws IOException {
    Payload bytes = new Payload(file.read(wanted.offset(), wanted.maxBytes()));
    boolean last = wanted.offset() + bytes.size() >= file.size();
    return new Message.InstallRequest(
        wanted.term(),
        wanted.mark(),
        SnapshotChunk.of(wanted.offset(), bytes, last),
        wanted.round());
  }

  /**
   * Stores a chunk; reports {@link Event.ChunkStored}, {@link Event.SnapshotReceived}, or {@link
   * Event.ChunksLost} if it cannot be written.
   */
  public void store(Effect.StoreChunk effect) {
    steps.accept(() -> {
      SnapshotMetadata mark = effect.mark();
      try {
        Event.OfSnapshot stored = store(mark, effect.chunk());
        tell.accept(replica -> replica.onSnapshotEvent(stored));
      } catch (SnapshotWriteException e) {
        tell.accept(replica -> replica.onSnapshotEvent(new Event.ChunksLost(mark.last(), why(e))));
      }
    });
  }

  private Event.OfSnapshot store(SnapshotMetadata mark, SnapshotChunk chunk) throws IOException {
    long next = store.receive(chunk.offset(), chunk.bytes().bytes());
    if (next != chunk.end() || !chunk.last()) {
      return new Event.ChunkStored(mark.last(), next);
    }
    return store.finishReceived(mark)
        ? new Event.SnapshotReceived(mark, next)
        : new Event.ChunkStored(mark.last(), 0);
  }

  /** Loads the state machine of a durable snapshot; then calls {@link Replica#loaded}. */
  public void load(SnapshotMetadata mark) {
    steps.accept(() -> {
      if (store.newest().isPresent() && store.newest().get().mark().equals(mark)) {
        StateMachine machine = restore(store.newest().get(), rules);
        tell.accept(replica -> replica.loaded(mark, machine));
      }
    });
  }

  private static StateMachine restore(SnapshotFile file, RaftRules rules) throws IOException {
    SnapshotDecoder restoring = new SnapshotDecoder(rules);
    file.readState(restoring::add);
    return restoring.machine();
  }
}
