package minos.node.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import minos.disk.Disk;
import minos.raft.Assertion;
import minos.raft.DiskSpace;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.InvariantViolationException;
import minos.raft.NodeId;
import minos.raft.RecoveredState;
import minos.raft.StorageRules;
import minos.raft.TermAndVote;

/**
 * Stores the log, term and vote on disk, in append-only {@link LogSegments} and a {@link
 * TermAndVoteFile}. Each entry or truncation is one record, in write order. The records of one
 * fsync form a batch, which ends with a trailer.
 *
 * <p>{@link #stage} any number of writes, then {@link #commit} them as one batch. Only one thread
 * may use a log, except for {@link #preallocate}.
 *
 * <p>Each {@link StorageRules} method called here returns true, unless a bug was planted.
 */
public final class DurableLog implements AutoCloseable {
  /** The maximum length of a server's name in UTF-8; the headers of all files contain it. */
  public static final int MAX_NAME_BYTES = 100;

  /** The maximum size of a segment, unless a single batch is larger. */
  public static final int SEGMENT_BYTES = 64 << 20;

  private static final int MAX_BUFFER_BYTES = 1 << 20;

  private final LogSegments segments;
  private final StorageRules rules;
  private final TermAndVoteFile voteFile;
  private Optional<RecoveredState> recovered;
  private final EntryId entryBeforeFirst;
  private final List<LogRecord> staged = new ArrayList<>();
  private Optional<TermAndVote> stagedTermAndVote = Optional.empty();
  private final SegmentManifest manifest;
  private final SegmentAppender appender;
  private boolean hasUnfinishedWrite;

  /**
   * The settings of a log.
   *
   * @param owner the server's name; other servers' files are refused
   * @param folderId a random id for a new data folder
   * @param segmentBytes maximum size of a segment
   * @param hasPeers whether peers exist to restore entries lost to damage
   */
  public record Settings(
      NodeId owner, long folderId, int segmentBytes, boolean hasPeers, StorageRules rules) {}

  private DurableLog(LogSegments segments, Settings settings, LogRecovery.RecoveredLog recovery)
      throws IOException {
    this.segments = segments;
    this.rules = settings.rules();
    this.voteFile = recovery.voteFile();
    LogRebuilder rebuilder = recovery.rebuilder();
    this.entryBeforeFirst = rebuilder.entryBeforeFirst();
    this.recovered = Optional.of(recoveredState(List.copyOf(rebuilder.entries())));
    this.manifest = new SegmentManifest(recovery.headers(), rebuilder);
    this.appender =
        new SegmentAppender(
            Math.min(MAX_BUFFER_BYTES, settings.segmentBytes()),
            recovery.file(),
            recovery.file().size(),
            recovery.endOffset(),
            rebuilder.lastBatchChecksum());
  }

  /**
   * Opens and reads the log, creating it if necessary.
   *
   * @param logger receives a line if a torn write was removed or damaged files were quarantined
   *     (set aside)
   * @throws LogCorruptedException if files are damaged and no other server can restore the lost
   *     entries
   */
  public static DurableLog open(Disk disk, Settings settings, Consumer<String> logger)
      throws IOException {
    LogSegments segments = new LogSegments(disk, settings.segmentBytes(), settings.rules(), logger);
    return new DurableLog(
        segments, settings, new LogRecovery(disk, settings, logger, segments).recover());
  }

  /**
   * The content of the log when it was opened. Can be called once, since the log does not keep
   * entries in memory.
   */
  public RecoveredState takeRecovered() {
    RecoveredState state =
        recovered.orElseThrow(
            () -> new InvariantViolationException("the recovered log can be read only once"));
    recovered = Optional.empty();
    return state;
  }

  private RecoveredState recoveredState(List<Entry> entries) {
    TermAndVoteFile.Slot slot = voteFile.latestSlot();
    return new RecoveredState(
        slot.termAndVote(), /* snapshot= */ Optional.empty(), entries, slot.damagedInTerm());
  }

  /**
   * The entry before the first recovered one; {@link EntryId#NONE} if the log begins at index 1.
   */
  public EntryId entryBeforeFirst() {
    return entryBeforeFirst;
  }

  /** Adds a write to the next batch. */
  public void stage(Effect.Write write) {
    write.termAndVote().ifPresent(termAndVote -> stagedTermAndVote = Optional.of(termAndVote));
    write.truncateFrom().ifPresent(index -> staged.add(LogRecord.truncation(index)));
    write.append().forEach(entry -> staged.add(LogRecord.of(entry)));
  }

  /**
   * Writes the current batch and makes it durable. Term and vote go first, so that no entry's term
   * exceeds the stored term.
   *
   * @throws IOException on failure; the disk's state is then unknown until restart
   */
  public void commit() throws IOException {
    beginWriting();
    if (stagedTermAndVote.isPresent()) {
      commitTermAndVote(stagedTermAndVote.get());
      stagedTermAndVote = Optional.empty();
    }
    if (!staged.isEmpty()) {
      writeStaged();
      fsync();
    }
    hasUnfinishedWrite = false;
  }

  /**
   * Sets {@link #hasUnfinishedWrite}. The caller clears it only on success, so a failure blocks all
   * later writes.
   */
  private void beginWriting() throws IOException {
    if (hasUnfinishedWrite) {
      throw new IOException(
          LogSegments.fileName(manifest.newest().number())
              + ": cannot write, since an earlier write failed");
    }
    hasUnfinishedWrite = true;
  }

  private void commitTermAndVote(TermAndVote termAndVote) throws IOException {
    try {
      voteFile.write(voteFile.latestSlot().next(termAndVote, manifest.extent()));
    } catch (IOException e) {
      if (rules.stopsWhenVoteIsLost()) {
        throw e;
      }
    }
  }

  /** Records the segments in use and the number of batches in the {@link TermAndVoteFile}. */
  private void persistExtent() throws IOException {
    TermAndVoteFile.Slot slot = voteFile.latestSlot();
    voteFile.write(slot.next(slot.termAndVote(), manifest.extent()));
  }

  private void fsync() throws IOException {
    if (!rules.fsyncs()) {
      return;
    }
    try {
      appender.fsync();
    } catch (IOException e) {
      if (rules.stopsWhenFsyncFails()) {
        throw e;
      }
    }
  }

  /** Writes the current batch without an fsync. */
  void writeStaged() throws IOException {
    if (staged.stream().anyMatch(this::replacesEntries) && !rules.deletesConflictsOnDisk()) {
      staged.removeIf(this::replacesEntries);
    }
    long recordBytes = staged.stream().mapToLong(LogRecord::sizeBytes).sum();
    long bytes = recordBytes + LogRecord.BATCH_END_BYTES;
    if (!appender.hasSpaceFor(bytes)) {
      beginSegment(/* resetsLog= */ false, manifest.lastEntry(), appender.lastChecksum(), bytes);
    }
    staged.add(manifest.batchTrailer(appender.endOffset(), recordBytes));
    for (LogRecord record : staged) {
      appender.write(record);
      manifest.onAppended(record);
    }
    appender.flush();
    staged.clear();
  }

  private boolean replacesEntries(LogRecord record) {
    boolean isTruncation = record.kind() == LogRecord.Kind.CUT;
    return isTruncation || record.index() <= manifest.lastEntry().index();
  }

  private void beginSegment(
      boolean resetsLog, EntryId newBase, int prevChecksum, long requiredBytes) throws IOException {
    SegmentHeader next = manifest.nextHeader(resetsLog, newBase, prevChecksum);
    appender.close();
    Disk.File file = segments.createSegment(next, requiredBytes);
    manifest.add(next);
    appender.switchTo(file, file.size(), prevChecksum);
  }

  // The next segment

  /** Whether the next segment (the spare) still has to be preallocated. */
  public boolean needsSpareSegment() {
    return !segments.isSpareReady();
  }

  /** How much disk space was left when a segment was last allocated. */
  public DiskSpace space() {
    if (!segments.isDiskFull()) {
      return DiskSpace.ENOUGH;
    }
    return appender.isNearlyFull() ? DiskSpace.NONE : DiskSpace.LOW;
  }

  /**
   * Preallocates the next segment, which can be slow. May run concurrently with {@link #commit}.
   *
   * @param betweenChunks runs after each chunk of the file is written, so that the disk can serve
   *     other writes
   * @return an error if the disk is full; the current segment stays usable
   * @throws IOException if an fsync fails; do not retry
   */
  public Optional<String> preallocate(Runnable betweenChunks) throws IOException {
    return segments.preallocate(betweenChunks);
  }

  // Removing segments

  /**
   * Deletes the segments that end at or before {@code upTo}, which a durable snapshot must cover.
   * Partly covered segments stay.
   */
  public void compact(EntryId upTo) throws IOException {
    beginWriting();
    removeSegments(manifest.removeCoveredBy(upTo));
    hasUnfinishedWrite = false;
  }

  /** Removes segments, after recording that they are no longer in use. */
  private void removeSegments(List<SegmentHeader> covered) throws IOException {
    if (!covered.isEmpty()) {
      persistExtent();
      for (SegmentHeader header : covered) {
        segments.remove(header.number());
      }
    }
  }

  /**
   * Removes all entries, since a durable snapshot has replaced them. New entries follow the given
   * entry. Atomic under power failure.
   */
  public void reset(EntryId newBase) throws IOException {
    commit();
    beginWriting();
    Assertion.that(staged.isEmpty(), "staged writes must be committed first");
    removeSegments(beginResetSegment(newBase));
    hasUnfinishedWrite = false;
  }

  /** Starts a self-contained segment, and returns the earlier segments, which are now obsolete. */
  private List<SegmentHeader> beginResetSegment(EntryId newBase) throws IOException {
    // Each checksum is seeded with the previous one, but this segment has no predecessor.
    int checksumSeed = (int) manifest.newest().folderId();
    beginSegment(/* resetsLog= */ true, newBase, checksumSeed, /* requiredBytes= */ 0);
    return manifest.resetTo(newBase);
  }

  /**
   * Recovers from a lost snapshot. Records that acknowledged entries may be missing, and
   * quarantines the log if it depends on the snapshot.
   *
   * @param state the log's state when it was opened
   * @return the remaining state
   */
  RecoveredState recoverWithoutSnapshot(RecoveredState state) throws IOException {
    String quarantinePrefix = voteFile.recordDamage(manifest.extent());
    boolean startsAtFirstIndex = entryBeforeFirst.equals(EntryId.NONE);
    if (startsAtFirstIndex) {
      return recoveredState(state.log());
    }
    List<SegmentHeader> obsoleteSegments = beginResetSegment(EntryId.NONE);
    persistExtent();
    for (SegmentHeader header : obsoleteSegments) {
      segments.quarantine(header.number(), quarantinePrefix);
    }
    return recoveredState(List.of());
  }

  /** Closes the log and records its length, so that the next start notices missing entries. */
  @Override
  public void close() throws IOException {
    try (TermAndVoteFile closingVoteFile = voteFile) {
      if (!hasUnfinishedWrite) {
        persistExtent();
        closingVoteFile.fsync();
      }
    } finally {
      appender.close();
    }
  }
}
