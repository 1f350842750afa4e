package minos.raft.cluster;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;
import minos.bytes.MalformedBytesException;
import minos.invariant.PropertyViolationError;
import minos.kv.SnapshotDecoder;
import minos.kv.SnapshotEncoder;
import minos.kv.StateMachine;
import minos.raft.Effect;
import minos.raft.Event;
import minos.raft.Message;
import minos.raft.Payload;
import minos.raft.RaftRules;
import minos.raft.SnapshotChunk;
import minos.raft.SnapshotMetadata;

/**
 * The snapshots of a simulated server: written in small pieces, sent and received in chunks, and
 * loaded.
 */
final class RandomClusterSnapshots {
  /** So small that the state changes often while a snapshot is written. */
  private static final int SLICE_BYTES = 24;

  private final RandomClusterServer server;
  private final RaftRules rules;
  private Optional<SnapshotEncoder> copy = Optional.empty();
  private ByteArrayOutputStream taken = new ByteArrayOutputStream();
  private final Deque<Effect.StoreChunk> arriving = new ArrayDeque<>();
  private ByteArrayOutputStream collected = new ByteArrayOutputStream();

  RandomClusterSnapshots(RandomClusterServer server, RaftRules rules) {
    this.server = server;
    this.rules = rules;
  }

  void crash() {
    arriving.clear();
    copy = Optional.empty();
    collected = new ByteArrayOutputStream();
  }

  void take(SnapshotMetadata mark, StateMachine machine) {
    SnapshotEncoder begun = machine.beginSnapshot();
    copy = Optional.of(begun);
    taken = new ByteArrayOutputStream();
    server.later(() -> slice(mark, begun));
  }

  void abandon() {
    copy = Optional.empty();
  }

  private void slice(SnapshotMetadata mark, SnapshotEncoder begun) {
    if (copy.filter(current -> current == begun).isEmpty()) {
      return;
    }
    Optional<byte[]> piece = begun.nextChunk(SLICE_BYTES);
    if (piece.isPresent()) {
      taken.writeBytes(piece.get());
      server.later(() -> slice(mark, begun));
    } else {
      copy = Optional.empty();
      RandomClusterDisk.Snapshot whole = new RandomClusterDisk.Snapshot(mark, taken.toByteArray());
      flush(whole, new Event.SnapshotTaken(mark, whole.bytes().length));
    }
  }

  private void flush(RandomClusterDisk.Snapshot whole, Event then) {
    server.disk().submit(whole);
    server.later(() -> {
      server.disk().flush(whole);
      server.step(then);
    });
  }

  /** The message with the requested chunk, if the snapshot is still the newest. */
  Optional<Message> request(Effect.SendChunk wanted) {
    return server
        .disk()
        .snapshot()
        .filter(known -> known.mark().equals(wanted.metadata()))
        .map(known -> {
          int from = (int) Math.min(wanted.offset(), known.bytes().length);
          int to = Math.min(from + wanted.maxBytes(), known.bytes().length);
          Payload bytes = new Payload(Arrays.copyOfRange(known.bytes(), from, to));
          SnapshotChunk chunk =
              SnapshotChunk.of(wanted.offset(), bytes, to == known.bytes().length);
          return new Message.InstallRequest(
              wanted.term(), wanted.metadata(), chunk, wanted.round());
        });
  }

  /** Stores a chunk; called in the order of the effects. */
  void store(Effect.StoreChunk effect) {
    arriving.addLast(effect);
    server.later(() -> storeNext(arriving.removeFirst()));
  }

  private void storeNext(Effect.StoreChunk effect) {
    SnapshotChunk chunk = effect.chunk();
    if (chunk.offset() == 0) {
      collected = new ByteArrayOutputStream();
    }
    if (collected.size() == chunk.offset()) {
      collected.writeBytes(chunk.bytes().bytes());
    }
    if (collected.size() != chunk.endOffset() || !chunk.last()) {
      server.step(new Event.ChunkStored(effect.metadata().last(), collected.size()));
      return;
    }
    byte[] whole = collected.toByteArray();
    flush(
        new RandomClusterDisk.Snapshot(effect.metadata(), whole),
        new Event.SnapshotReceived(effect.metadata(), whole.length));
  }

  /** The state of the newest snapshot; an empty one without a snapshot. */
  StateMachine load() {
    if (server.disk().snapshot().isEmpty()) {
      return new StateMachine(rules);
    }
    try {
      SnapshotDecoder restoring = new SnapshotDecoder(rules);
      restoring.add(server.disk().snapshot().get().bytes());
      return restoring.finish();
    } catch (MalformedBytesException e) {
      throw new PropertyViolationError("Snapshots", e.getMessage());
    }
  }
}
