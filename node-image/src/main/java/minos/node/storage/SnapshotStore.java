package minos.node.storage;

import java.io.IOException;
import java.util.Optional;
import minos.disk.Disk;
import minos.raft.SnapshotMetadata;
import minos.raft.StorageRules;

/**
 * Stores a server's newest snapshot. A snapshot is written to a temporary file, fsynced and read
 * back before it replaces the last one, so a wrong checksum in the final file means that it was
 * damaged later. Only one thread at a time may use it.
 */
public final class SnapshotStore implements AutoCloseable {
  /** The name of the file with the newest snapshot. */
  public static final String FILE = "raft.snapshot";

  /** The name of the file to which the server's own next snapshot is written. */
  public static final String TAKEN = "raft.snapshot.taken";

  /** The name of the file to which a leader's snapshot is written. */
  public static final String RECEIVED = "raft.snapshot.received";

  private final Disk disk;
  private final StorageRules rules;
  private Optional<SnapshotFile> newest = Optional.empty();
  private Optional<SnapshotWriter> taking = Optional.empty();
  private Optional<SnapshotMetadata> takingMark = Optional.empty();
  private Optional<SnapshotWriter> receiving = Optional.empty();

  private SnapshotStore(Disk disk, StorageRules rules) {
    this.disk = disk;
    this.rules = rules;
  }

  /**
   * Opens the newest snapshot, if there is one, and removes unfinished ones.
   *
   * @throws SnapshotCorruptedException if it is damaged; nothing is open then
   */
  public static SnapshotStore open(Disk disk, StorageRules rules) throws IOException {
    SnapshotStore store = new SnapshotStore(disk, rules);
    disk.delete(TAKEN);
    disk.delete(RECEIVED);
    if (disk.names().contains(FILE)) {
      store.newest = Optional.of(verified(disk, FILE));
    }
    disk.fsyncFolder();
    return store;
  }

  private static SnapshotFile verified(Disk disk, String name) throws IOException {
    SnapshotFile file = SnapshotFile.open(disk, name);
    try {
      file.verify();
      return file;
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  /** The newest durable snapshot. */
  public Optional<SnapshotFile> newest() {
    return newest;
  }

  /**
   * Begins a snapshot of this server's own state; replaces an unfinished one.
   *
   * @throws SnapshotWriteException if it cannot be written, like {@link #append} and {@link
   *     #finish}; then call {@link #abandon}
   */
  public void begin(SnapshotMetadata mark) throws IOException {
    abandon();
    SnapshotWriter writer = new SnapshotWriter(fresh(TAKEN));
    taking = Optional.of(writer);
    takingMark = Optional.of(mark);
    writer.header(mark);
  }

  public void append(byte[] piece) throws IOException {
    taking.orElseThrow().append(piece);
  }

  /** Makes the appended data durable, so that {@link #finish} takes less time. */
  public void fsync() throws IOException {
    fsync(taking.orElseThrow());
  }

  private void fsync(SnapshotWriter writer) throws IOException {
    if (rules.fsyncsSnapshots()) {
      writer.fsync();
    }
  }

  /**
   * Completes the snapshot and makes it durable.
   *
   * @return its metadata
   */
  public SnapshotMetadata finish() throws IOException {
    SnapshotWriter writer = taking.orElseThrow();
    writer.trailer();
    fsync(writer);
    writer.close();
    try {
      verified(disk, TAKEN).close();
    } catch (SnapshotCorruptedException e) {
      throw new SnapshotWriteException(e);
    }
    taking = Optional.empty();
    keep(TAKEN);
    return takingMark.orElseThrow();
  }

  /** Discards an unfinished snapshot. */
  public void abandon() throws IOException {
    if (taking.isPresent()) {
      taking.get().close();
      taking = Optional.empty();
      disk.delete(TAKEN);
    }
  }

  /**
   * Stores a chunk of a leader's snapshot.
   *
   * @param offset 0 to start again, otherwise the end of the chunk before
   * @return offset of the next chunk
   * @throws SnapshotWriteException if it cannot be written; all chunks are discarded then
   */
  public long receive(long offset, byte[] part) throws IOException {
    if (offset == 0) {
      dropReceived();
      receiving = Optional.of(new SnapshotWriter(fresh(RECEIVED)));
    }
    if (receiving.isEmpty() || receiving.get().size() != offset) {
      return receiving.map(SnapshotWriter::size).orElse(0L);
    }
    try {
      receiving.get().append(part);
    } catch (SnapshotWriteException e) {
      dropReceived();
      throw e;
    }
    return receiving.get().size();
  }

  /**
   * Completes a received snapshot.
   *
   * @return false if it is damaged; all chunks are discarded then
   */
  public boolean finishReceived(SnapshotMetadata mark) throws IOException {
    SnapshotWriter writer = receiving.orElseThrow();
    receiving = Optional.empty();
    fsync(writer);
    writer.close(); // a file can be open only once
    boolean right = isOf(mark);
    if (right) {
      keep(RECEIVED);
    } else {
      disk.delete(RECEIVED);
    }
    return right;
  }

  private boolean isOf(SnapshotMetadata mark) throws IOException {
    try (SnapshotFile file = verified(disk, RECEIVED)) {
      return file.mark().equals(mark);
    } catch (SnapshotCorruptedException | UnsupportedFormatException e) {
      return false;
    }
  }

  private void dropReceived() throws IOException {
    if (receiving.isPresent()) {
      receiving.get().close();
      receiving = Optional.empty();
      disk.delete(RECEIVED);
    }
  }

  private Disk.File fresh(String name) throws SnapshotWriteException {
    try {
      disk.delete(name);
      return disk.open(name);
    } catch (IOException e) {
      throw new SnapshotWriteException(e);
    }
  }

  /** Gives a snapshot its final name, or deletes it if the existing one is at least as new. */
  private void keep(String name) throws IOException {
    SnapshotFile fresh = SnapshotFile.open(disk, name);
    long index = fresh.mark().index();
    fresh.close(); // a file can be open only once
    if (newest.isPresent() && !rules.replacesSnapshot(newest.get().mark().index(), index)) {
      disk.delete(name);
      return;
    }
    if (newest.isPresent()) {
      newest.get().close();
    }
    disk.rename(name, FILE);
    disk.fsyncFolder();
    newest = Optional.of(SnapshotFile.open(disk, FILE));
  }

  @Override
  public void close() throws IOException {
    if (newest.isPresent()) {
      newest.get().close();
    }
    abandon();
    dropReceived();
  }
}
