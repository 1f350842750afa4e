package minos.node.storage;

import java.io.IOException;
import java.util.Optional;
import minos.disk.Disk;
import minos.raft.SnapshotMetadata;
import minos.raft.StorageRules;

/**
 * Stores a server's newest snapshot. Each snapshot is written to a temporary file, fsynced,
 * verified and then renamed. A bad checksum in the final file therefore means later damage. Not
 * thread-safe.
 */
public final class SnapshotStore implements AutoCloseable {
  /** The name of the file with the newest snapshot. */
  public static final String FILE = "raft.snapshot";

  /** The name of the file to which the server's own next snapshot is written. */
  public static final String LOCAL_TEMP_FILE = "raft.snapshot.taken";

  /** The name of the file to which a leader's snapshot is written. */
  public static final String RECEIVED_TEMP_FILE = "raft.snapshot.received";

  private final Disk disk;
  private final StorageRules rules;
  private Optional<SnapshotFile> newest = Optional.empty();
  private Optional<SnapshotWriter> localWriter = Optional.empty();
  private Optional<SnapshotMetadata> localMetadata = Optional.empty();
  private Optional<SnapshotWriter> receivedWriter = Optional.empty();

  private SnapshotStore(Disk disk, StorageRules rules) {
    this.disk = disk;
    this.rules = rules;
  }

  /**
   * Opens the newest snapshot, if any, and deletes unfinished ones.
   *
   * @throws SnapshotCorruptedException if the snapshot is damaged; no file stays open
   */
  public static SnapshotStore open(Disk disk, StorageRules rules) throws IOException {
    SnapshotStore store = new SnapshotStore(disk, rules);
    disk.delete(LOCAL_TEMP_FILE);
    disk.delete(RECEIVED_TEMP_FILE);
    if (disk.names().contains(FILE)) {
      store.newest = Optional.of(openVerified(disk, FILE));
    }
    disk.fsyncFolder();
    return store;
  }

  private static SnapshotFile openVerified(Disk disk, String name) throws IOException {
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
   * Begins the server's own (local) snapshot, discarding an unfinished one.
   *
   * @throws SnapshotWriteException if a write fails, here or in {@link #append} or {@link #finish};
   *     then call {@link #abandon}
   */
  public void begin(SnapshotMetadata metadata) throws IOException {
    abandon();
    SnapshotWriter writer = new SnapshotWriter(recreate(LOCAL_TEMP_FILE));
    localWriter = Optional.of(writer);
    localMetadata = Optional.of(metadata);
    writer.writeHeader(metadata);
  }

  public void append(byte[] chunk) throws IOException {
    localWriter.orElseThrow().append(chunk);
  }

  /** Makes the appended data durable, so that {@link #finish} takes less time. */
  public void fsync() throws IOException {
    fsync(localWriter.orElseThrow());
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
    SnapshotWriter writer = localWriter.orElseThrow();
    writer.writeTrailer();
    fsync(writer);
    writer.close();
    try {
      openVerified(disk, LOCAL_TEMP_FILE).close();
    } catch (SnapshotCorruptedException e) {
      throw new SnapshotWriteException(e);
    }
    localWriter = Optional.empty();
    promoteIfNewer(LOCAL_TEMP_FILE);
    return localMetadata.orElseThrow();
  }

  /** Discards an unfinished snapshot. */
  public void abandon() throws IOException {
    if (localWriter.isPresent()) {
      localWriter.get().close();
      localWriter = Optional.empty();
      disk.delete(LOCAL_TEMP_FILE);
    }
  }

  /**
   * Stores a chunk of a leader's snapshot.
   *
   * @param offset 0 to restart, otherwise the end of the previous chunk
   * @return the offset of the next expected chunk; a chunk at an unexpected offset is ignored
   * @throws SnapshotWriteException if the write fails; all chunks are then discarded
   */
  public long storeChunk(long offset, byte[] chunk) throws IOException {
    if (offset == 0) {
      discardReceived();
      receivedWriter = Optional.of(new SnapshotWriter(recreate(RECEIVED_TEMP_FILE)));
    }
    if (receivedWriter.isEmpty() || receivedWriter.get().size() != offset) {
      return receivedWriter.map(SnapshotWriter::size).orElse(0L);
    }
    try {
      receivedWriter.get().append(chunk);
    } catch (SnapshotWriteException e) {
      discardReceived();
      throw e;
    }
    return receivedWriter.get().size();
  }

  /**
   * Completes a received snapshot.
   *
   * @return false if it is damaged; all chunks are discarded then
   */
  public boolean finishReceived(SnapshotMetadata metadata) throws IOException {
    SnapshotWriter writer = receivedWriter.orElseThrow();
    receivedWriter = Optional.empty();
    fsync(writer);
    writer.close(); // close before reopening: the disk allows one handle per file
    boolean isValid = receivedFileMatches(metadata);
    if (isValid) {
      promoteIfNewer(RECEIVED_TEMP_FILE);
    } else {
      disk.delete(RECEIVED_TEMP_FILE);
    }
    return isValid;
  }

  private boolean receivedFileMatches(SnapshotMetadata metadata) throws IOException {
    try (SnapshotFile file = openVerified(disk, RECEIVED_TEMP_FILE)) {
      return file.metadata().equals(metadata);
    } catch (SnapshotCorruptedException | UnsupportedFormatException e) {
      return false;
    }
  }

  private void discardReceived() throws IOException {
    if (receivedWriter.isPresent()) {
      receivedWriter.get().close();
      receivedWriter = Optional.empty();
      disk.delete(RECEIVED_TEMP_FILE);
    }
  }

  private Disk.File recreate(String name) throws SnapshotWriteException {
    try {
      disk.delete(name);
      return disk.open(name);
    } catch (IOException e) {
      throw new SnapshotWriteException(e);
    }
  }

  /** Gives a snapshot its final name, or deletes it if the existing one is at least as new. */
  private void promoteIfNewer(String name) throws IOException {
    SnapshotFile newFile = SnapshotFile.open(disk, name);
    long index = newFile.metadata().index();
    newFile.close(); // close before reopening: the disk allows one handle per file
    if (newest.isPresent() && !rules.replacesSnapshot(newest.get().metadata().index(), index)) {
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
    discardReceived();
  }

  /** A snapshot could not be written; the previous one is still there. */
  public static final class SnapshotWriteException extends IOException {
    SnapshotWriteException(IOException cause) {
      super(String.valueOf(cause.getMessage()), cause);
    }
  }
}
