package minos.node.replica;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import minos.kv.SnapshotDecoder;
import minos.kv.StateMachine;
import minos.node.storage.SnapshotFile;
import minos.node.storage.SnapshotStore;
import minos.node.storage.SnapshotStore.SnapshotWriteException;
import minos.raft.Effect;
import minos.raft.EntryId;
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
  /** A snapshot is fsynced in parts, since one large fsync would delay the log's fsyncs. */
  private static final long FSYNC_EVERY_BYTES = 1 << 20;

  /** An operation on the disk, which may take a while. */
  public interface Step {
    void run() throws IOException;
  }

  private final SnapshotStore store;
  private final RaftRules rules;
  private final Consumer<Step> diskExecutor;
  private final BiConsumer<NodeId, Message> send;
  private final Consumer<Consumer<Replica>> replicaExecutor;
  private Optional<SnapshotMetadata> snapshotInProgress = Optional.empty();
  private long bytesSinceFsync;

  /**
   * Creates the queue for a snapshot store.
   *
   * @param diskExecutor runs disk operations in order; this class queues only a few at a time
   * @param send sends a message, best effort; called on the disk executor
   * @param replicaExecutor runs a task on the replica's thread, and never drops it; called on the
   *     disk executor
   */
  public QueuedSnapshotOperations(
      SnapshotStore store,
      RaftRules rules,
      Consumer<Step> diskExecutor,
      BiConsumer<NodeId, Message> send,
      Consumer<Consumer<Replica>> replicaExecutor) {
    this.store = store;
    this.rules = rules;
    this.diskExecutor = diskExecutor;
    this.send = send;
    this.replicaExecutor = replicaExecutor;
  }

  /**
   * Restores the state machine of the newest snapshot; returns an empty one if there is no
   * snapshot.
   */
  public static StateMachine restoreNewest(SnapshotStore store, RaftRules rules)
      throws IOException {
    return store.newest().isPresent()
        ? restore(store.newest().get(), rules)
        : new StateMachine(rules);
  }

  /**
   * Queues a write for a snapshot that this server takes itself. A write error cancels the
   * snapshot.
   */
  private void queueWriteStep(Step step) {
    diskExecutor.accept(() -> {
      try {
        step.run();
      } catch (SnapshotWriteException e) {
        SnapshotMetadata metadata = snapshotInProgress.orElseThrow();
        store.abandon();
        report(new Event.SnapshotFailed(metadata, messageOf(e)));
      }
    });
  }

  private void report(Event.SnapshotEvent event) {
    replicaExecutor.accept(replica -> replica.onSnapshotEvent(event));
  }

  private static String messageOf(SnapshotWriteException e) {
    return String.valueOf(e.getMessage());
  }

  /**
   * Begins a local snapshot, canceling any unfinished one. Calls {@link Replica#continueSnapshot}
   * when ready for the first chunk.
   */
  public void begin(SnapshotMetadata metadata) {
    queueWriteStep(() -> {
      snapshotInProgress = Optional.of(metadata);
      bytesSinceFsync = 0;
      store.begin(metadata);
      replicaExecutor.accept(Replica::continueSnapshot);
    });
  }

  /** Writes the next chunk; then calls {@link Replica#continueSnapshot}. */
  public void append(byte[] chunk) {
    queueWriteStep(() -> {
      store.append(chunk);
      bytesSinceFsync += chunk.length;
      if (bytesSinceFsync >= FSYNC_EVERY_BYTES) {
        store.fsync();
        bytesSinceFsync = 0;
      }
      replicaExecutor.accept(Replica::continueSnapshot);
    });
  }

  /**
   * Makes the snapshot durable and reports {@link Event.SnapshotTaken}. A write error at any stage
   * reports {@link Event.SnapshotFailed} instead.
   */
  public void finish() {
    queueWriteStep(() -> {
      SnapshotMetadata metadata = store.finish();
      long bytes = store.newest().map(SnapshotFile::size).orElse(0L);
      report(new Event.SnapshotTaken(metadata, bytes));
    });
  }

  /** Discards an unfinished snapshot. */
  public void abandon() {
    diskExecutor.accept(store::abandon);
  }

  /** Reads a chunk and sends it; does nothing if the snapshot no longer exists. */
  public void sendChunk(Effect.SendChunk effect) {
    diskExecutor.accept(() -> {
      if (isNewest(effect.metadata())) {
        SnapshotFile file = store.newest().get();
        if (effect.offset() == 0) {
          file.verify(); // if it is damaged, fail here: followers would reject it again and again
        }
        send.accept(effect.to(), installRequest(effect, file));
      }
    });
  }

  private boolean isNewest(SnapshotMetadata metadata) {
    return store.newest().isPresent() && store.newest().get().metadata().equals(metadata);
  }

  /** The message with the requested chunk. */
  private static Message installRequest(Effect.SendChunk effect, SnapshotFile file)
      throws IOException {
    Payload bytes = new Payload(file.read(effect.offset(), effect.maxBytes()));
    boolean isLastChunk = effect.offset() + bytes.size() >= file.size();
    return new Message.InstallRequest(
        effect.term(),
        effect.metadata(),
        SnapshotChunk.of(effect.offset(), bytes, isLastChunk),
        effect.round());
  }

  /**
   * Stores a chunk; reports {@link Event.ChunkStored}, {@link Event.SnapshotReceived}, or {@link
   * Event.ChunksLost} if it cannot be written.
   */
  public void storeChunk(Effect.StoreChunk effect) {
    diskExecutor.accept(() -> {
      SnapshotMetadata metadata = effect.metadata();
      try {
        report(storeChunk(metadata, effect.chunk()));
      } catch (SnapshotWriteException e) {
        report(new Event.ChunksLost(metadata.last(), messageOf(e)));
      }
    });
  }

  private Event.SnapshotEvent storeChunk(SnapshotMetadata metadata, SnapshotChunk chunk)
      throws IOException {
    long nextOffset = store.storeChunk(chunk.offset(), chunk.bytes().bytes());
    EntryId lastIncluded = metadata.last();
    boolean isComplete = nextOffset == chunk.endOffset() && chunk.last();
    if (!isComplete) {
      return new Event.ChunkStored(lastIncluded, nextOffset);
    }
    boolean isValid = store.finishReceived(metadata);
    return isValid
        ? new Event.SnapshotReceived(metadata, /* bytes= */ nextOffset)
        : new Event.ChunkStored(lastIncluded, 0); // the leader must start over at offset 0
  }

  /** Loads the state machine of a durable snapshot; then calls {@link Replica#onSnapshotLoaded}. */
  public void load(SnapshotMetadata metadata) {
    diskExecutor.accept(() -> {
      if (isNewest(metadata)) {
        StateMachine machine = restore(store.newest().get(), rules);
        replicaExecutor.accept(replica -> replica.onSnapshotLoaded(metadata, machine));
      }
    });
  }

  private static StateMachine restore(SnapshotFile file, RaftRules rules) throws IOException {
    SnapshotDecoder decoder = new SnapshotDecoder(rules);
    file.readState(decoder::add);
    return decoder.finish();
  }
}
