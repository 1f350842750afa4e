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
  private final EntryId base;
  private final List<LogRecord> staged = new ArrayList<>();
  private Optional<TermAndVote> stagedBallot = Optional.empty();
  private final SegmentManifest manifest;
  private final SegmentAppender appender;
  private boolean failed;

  /**
   * The settings of a log.
   *
   * @param owner the server's name; other servers' files are refused
   * @param epoch a random id for the folder, if it is new
   * @param segmentBytes maximum size of a segment
   * @param hasPeers whether other servers can restore entries that a damaged log has lost
   */
  public record Settings(
      NodeId owner, long epoch, int segmentBytes, boolean hasPeers, StorageRules rules) {}

  private DurableLog(LogSegments segments, Settings settings, LogRecovery.RecoveredLog recovery)
      throws IOException {
    this.segments = segments;
    this.rules = settings.rules();
    this.voteFile = recovery.voteFile();
    LogRebuilder replay = recovery.replay();
    this.base = replay.base();
    this.recovered = Optional.of(recoveredState(List.copyOf(replay.entries())));
    this.manifest = new SegmentManifest(recovery.headers(), replay);
    this.appender =
        new SegmentAppender(
            Math.min(MAX_BUFFER_BYTES, settings.segmentBytes()),
            recovery.file(),
            recovery.file().size(),
            recovery.end(),
            replay.lastBatchChecksum());
  }

  /**
   * Opens and reads the log, creating it if necessary.
   *
   * @param logger receives a line if a torn write was removed or damage was quarantined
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
    return new RecoveredState(slot.ballot(), Optional.empty(), entries, slot.damagedInTerm());
  }

  /**
   * The entry before the first recovered one; {@link EntryId#NONE} if the log begins at index 1.
   */
  public EntryId base() {
    return base;
  }

  /** Adds a write to the next batch. */
  public void stage(Effect.Write write) {
    write.ballot().ifPresent(ballot -> stagedBallot = Optional.of(ballot));
    write.truncateFrom().ifPresent(index -> staged.add(LogRecord.truncation(index)));
    write.append().forEach(entry -> staged.add(LogRecord.of(entry)));
  }

  /**
   * Writes the current batch and makes it durable. Term and vote come first, since no entry may be
   * newer than the term.
   *
   * @throws IOException if this fails; the state of the disk is then unknown until the next start
   */
  public void commit() throws IOException {
    beginWriting();
    if (stagedBallot.isPresent()) {
      commitBallot(stagedBallot.get());
      stagedBallot = Optional.empty();
    }
    if (!staged.isEmpty()) {
      writeStaged();
      fsync();
    }
    failed = false;
  }

  private void beginWriting() throws IOException {
    if (failed) {
      throw new IOException(
          LogSegments.fileName(manifest.newest().number())
              + ": cannot write, since an earlier write failed");
    }
    failed = true; // until the commit succeeds
  }

  private void commitBallot(TermAndVote ballot) throws IOException {
    try {
      voteFile.write(voteFile.latestSlot().next(ballot, manifest.extent()));
    } catch (IOException e) {
      if (rules.stopsWhenVoteIsLost()) {
        throw e;
      }
    }
  }

  /** Records in the {@link TermAndVoteFile} which segments are in use. */
  private void persistExtent() throws IOException {
    TermAndVoteFile.Slot slot = voteFile.latestSlot();
    voteFile.write(slot.next(slot.ballot(), manifest.extent()));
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
      beginSegment(false, manifest.lastEntry(), appender.lastChecksum(), bytes);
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
    return record.kind() == LogRecord.Kind.CUT || record.index() <= manifest.lastEntry().index();
  }

  private void beginSegment(
      boolean startsOver, EntryId newBase, int prevChecksum, long requiredBytes)
      throws IOException {
    SegmentHeader next = manifest.nextHeader(startsOver, newBase, prevChecksum);
    appender.close();
    Disk.File file = segments.createSegment(next, requiredBytes);
    manifest.add(next);
    appender.switchTo(file, file.size(), prevChecksum);
  }

  // The next segment

  /** Whether the next segment still has to be preallocated. */
  public boolean needsSpare() {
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
   * Allocates the next segment in advance, which may take long; another thread may call this during
   * {@link #commit}.
   *
   * @param betweenPieces runs between pieces of the work, so that the disk can serve other writes
   * @return the reason if there is no space for the segment; the log can still fill the current
   *     segment
   * @throws IOException if an fsync fails; do not try again
   */
  public Optional<String> preallocate(Runnable betweenPieces) throws IOException {
    return segments.preallocate(betweenPieces);
  }

  // Removing segments

  /**
   * Removes the segments with no entry after {@code upTo}, which a durable snapshot covers. Some
   * earlier entries may remain.
   */
  public void compact(EntryId upTo) throws IOException {
    beginWriting();
    removeSegments(manifest.removeCoveredBy(upTo));
    failed = false;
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
   * Removes all entries, since a durable snapshot has replaced them; new entries follow {@code at}.
   * If power fails midway, the old log survives either whole or not at all.
   */
  public void reset(EntryId at) throws IOException {
    commit();
    beginWriting();
    Assertion.that(staged.isEmpty(), "staged writes must be committed first");
    removeSegments(startOver(at));
    failed = false;
  }

  /** Starts a self-contained segment, and returns the earlier segments, which are now obsolete. */
  private List<SegmentHeader> startOver(EntryId at) throws IOException {
    beginSegment(true, at, (int) manifest.newest().epoch(), 0);
    return manifest.startOver(at);
  }

  /**
   * Recovers after the snapshot was lost: records that acknowledged entries may be missing, and
   * quarantines log entries that are useless without the snapshot.
   *
   * @param state the state that this log held when it was opened
   * @return the remaining state
   */
  RecoveredState recoverWithoutSnapshot(RecoveredState state) throws IOException {
    String prefix = voteFile.recordDamage(manifest.extent());
    if (base.equals(EntryId.NONE)) {
      return recoveredState(state.log());
    }
    List<SegmentHeader> obsoleteSegments = startOver(EntryId.NONE);
    persistExtent();
    for (SegmentHeader header : obsoleteSegments) {
      segments.quarantine(header.number(), prefix);
    }
    return recoveredState(List.of());
  }

  /** Closes the log and records its end, so that the next start notices if something is missing. */
  @Override
  public void close() throws IOException {
    try (TermAndVoteFile ballotFile = voteFile) {
      if (!failed) {
        persistExtent();
        ballotFile.fsync();
      }
    } finally {
      appender.close();
    }
  }
}
