package minos.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import minos.disk.Disk;
import minos.disk.VolatileDisk;
import minos.raft.NodeId;
import minos.raft.TermAndVote;

/**
 * Stores term and vote in a small file with two slots. An update writes and fsyncs one slot, then
 * writes the other without an fsync. So if one slot is torn or damaged, the other is still valid.
 */
public final class TermAndVoteFile implements AutoCloseable {
  public static final String FILE = "ballot";
  private static final String TEMP_FILE = "ballot.new";

  /** The distance between the two slots in bytes, so that each has its own page. */
  private static final int SLOT_DISTANCE = 4096;

  private static final int SLOT_BYTES = VolatileDisk.SECTOR_BYTES;
  private static final long MAGIC = 0x4d494e4f53564f54L; // "MINOSVOT"
  private static final int VERSION = 1;

  private final Disk.File file;
  private Slot latest;
  private int latestSlotIndex;

  /**
   * The content of one of the two slots.
   *
   * @param folderId a random id of the data folder, to recognize foreign files
   * @param sequence counts the writes
   * @param damagedInTerm term in which the log was last found damaged; 0 if never
   */
  record Slot(
      long folderId,
      NodeId owner,
      long sequence,
      TermAndVote termAndVote,
      long damagedInTerm,
      Extent extent) {

    Slot next(TermAndVote newTermAndVote, Extent newExtent) {
      return new Slot(folderId, owner, sequence + 1, newTermAndVote, damagedInTerm, newExtent);
    }

    /** The next content, which records that the log was found damaged in this slot's term. */
    Slot withDamage(TermAndVote newTermAndVote, Extent remainingExtent) {
      return new Slot(
          folderId, owner, sequence + 1, newTermAndVote, termAndVote.term(), remainingExtent);
    }
  }

  /**
   * How far the log reached when the slot was written. A shorter log at the next start means lost
   * entries.
   *
   * @param firstSegment the number of the first segment (log file) in use
   * @param lastSegment last segment; 0 if there is none yet
   * @param batchCount number of batches in the log, one per fsync
   */
  record Extent(long firstSegment, long lastSegment, long batchCount) {
    static final Extent EMPTY =
        new Extent(/* firstSegment= */ 1, /* lastSegment= */ 0, /* batchCount= */ 0);
  }

  private TermAndVoteFile(Disk.File file, Slot latest, int latestSlotIndex) {
    this.file = file;
    this.latest = latest;
    this.latestSlotIndex = latestSlotIndex;
  }

  /** Creates the file; it is durable when this returns. */
  static TermAndVoteFile create(Disk disk, NodeId owner, long folderId) throws IOException {
    Slot emptySlot =
        new Slot(
            folderId,
            owner,
            /* sequence= */ 1,
            TermAndVote.NONE,
            /* damagedInTerm= */ 0,
            Extent.EMPTY);
    disk.delete(TEMP_FILE);
    try (Disk.File file = disk.open(TEMP_FILE)) {
      file.write(0, encode(emptySlot));
      file.write(SLOT_DISTANCE, encode(emptySlot));
      file.fsync();
    }
    disk.rename(TEMP_FILE, FILE);
    disk.fsyncFolder();
    return new TermAndVoteFile(disk.open(FILE), emptySlot, /* latestSlotIndex= */ 0);
  }

  /**
   * Opens the file and takes the newer valid slot.
   *
   * @throws LogCorruptedException if no slot is valid, since the term must not start from 0 again
   */
  static TermAndVoteFile open(Disk disk, Consumer<String> logger) throws IOException {
    Disk.File file = disk.open(FILE);
    try {
      return open(file, logger);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  private static TermAndVoteFile open(Disk.File file, Consumer<String> logger) throws IOException {
    Optional<Slot> first = readSlot(file, 0);
    Optional<Slot> second = readSlot(file, 1);
    if (first.isEmpty() && second.isEmpty()) {
      throw new LogCorruptedException(FILE, 0, "both copies of term and vote are damaged");
    }
    boolean takeSecond =
        first.isEmpty() || (second.isPresent() && second.get().sequence > first.get().sequence);
    Slot latest = takeSecond ? second.orElseThrow() : first.orElseThrow();
    int latestSlotIndex = takeSecond ? 1 : 0;
    TermAndVoteFile voteFile = new TermAndVoteFile(file, latest, latestSlotIndex);
    if (first.isEmpty() || second.isEmpty()) {
      int damagedSlotNumber = first.isEmpty() ? 1 : 2;
      logger.accept(
          FILE + ": slot " + damagedSlotNumber + " of two is damaged; using the other one");
    }
    if (!first.equals(second)) {
      voteFile.write(latest); // repairs the outdated or damaged slot
    } else {
      file.fsync(); // the previous process may have left a slot unsynced
    }
    return voteFile;
  }

  Slot latestSlot() {
    return latest;
  }

  /** Writes the content to both slots; one of them is durable when this returns. */
  void write(Slot slot) throws IOException {
    byte[] bytes = encode(slot);
    int otherSlotIndex = 1 - latestSlotIndex;
    file.write((long) otherSlotIndex * SLOT_DISTANCE, bytes);
    file.fsync();
    file.write((long) latestSlotIndex * SLOT_DISTANCE, bytes);
    latestSlotIndex = otherSlotIndex;
    latest = slot;
  }

  /**
   * Records that acknowledged entries may be lost, and begins a new term. Durable when this
   * returns.
   *
   * @return prefix for the names of damaged files
   */
  String recordDamage(Extent remainingExtent) throws IOException {
    long term = latest.termAndVote().term();
    write(
        latest.withDamage(
            new TermAndVote(term + 1, /* votedFor= */ Optional.empty()), remainingExtent));
    fsync();
    return damagedFilePrefix(term);
  }

  /** The prefix for the names of files that were found damaged in this term. */
  static String damagedFilePrefix(long term) {
    return "damaged-in-term-" + term + "-";
  }

  /** Makes both slots durable. */
  void fsync() throws IOException {
    file.fsync();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  private static byte[] encode(Slot slot) {
    ByteBuffer buffer = VersionedBlock.allocate(SLOT_BYTES, MAGIC, VERSION);
    buffer.putLong(slot.folderId).putLong(slot.sequence);
    buffer.putLong(slot.termAndVote.term()).putLong(slot.damagedInTerm);
    buffer.putLong(slot.extent.firstSegment).putLong(slot.extent.lastSegment);
    buffer.putLong(slot.extent.batchCount);
    VersionedBlock.putName(buffer, slot.owner.name());
    VersionedBlock.putName(buffer, slot.termAndVote.votedFor().map(NodeId::name).orElse(""));
    return VersionedBlock.finishWithChecksum(buffer);
  }

  /**
   * Reads a slot.
   *
   * @return empty if it is damaged
   * @throws UnsupportedFormatException if it is intact but has another version
   */
  static Optional<Slot> readSlot(Disk.File file, int slotIndex) throws IOException {
    long position = (long) slotIndex * SLOT_DISTANCE;
    return file.size() < position + SLOT_BYTES
        ? Optional.empty()
        : VersionedBlock.verifyAndRead(FILE, file.read(position, SLOT_BYTES), MAGIC, VERSION)
            .map(TermAndVoteFile::decode);
  }

  private static Slot decode(ByteBuffer buffer) {
    long folderId = buffer.getLong();
    long sequence = buffer.getLong();
    long term = buffer.getLong();
    long damagedInTerm = buffer.getLong();
    Extent extent = new Extent(buffer.getLong(), buffer.getLong(), buffer.getLong());
    NodeId owner = new NodeId(VersionedBlock.getName(buffer));
    String votedFor = VersionedBlock.getName(buffer);
    TermAndVote termAndVote =
        new TermAndVote(
            term, votedFor.isEmpty() ? Optional.empty() : Optional.of(new NodeId(votedFor)));
    return new Slot(folderId, owner, sequence, termAndVote, damagedInTerm, extent);
  }
}
