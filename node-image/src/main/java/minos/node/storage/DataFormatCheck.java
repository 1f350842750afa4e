package minos.node.storage;

import java.io.IOException;
import java.util.Optional;
import minos.bytes.MalformedBytesException;
import minos.disk.Disk;
import minos.kv.SnapshotDecoder;
import minos.kv.SnapshotEncoder;

/**
 * Checks that this build can read every file's format, before the server changes the data folder.
 * Damaged files pass; {@link ServerStorage#open} handles them.
 */
public final class DataFormatCheck {
  /** Enough leading bytes of the state machine in a snapshot to include its format version. */
  private static final int STATE_HEAD_BYTES = 15;

  private DataFormatCheck() {}

  /**
   * Reads the beginning of every file, and throws if its format is unknown.
   *
   * @throws UnsupportedFormatException if a file is intact, but in a format that this build does
   *     not read
   */
  public static void requireSupported(Disk disk) throws IOException {
    for (String name : disk.names()) {
      if (name.equals(SnapshotStore.FILE)) {
        requireSupportedSnapshot(disk);
      } else if (LogSegments.isSegment(name)
          || name.equals(TermAndVoteFile.FILE)
          || name.equals(IdentityFile.FILE)) {
        try (Disk.File file = disk.open(name)) {
          requireSupported(name, file);
        }
      }
    }
  }

  /** Reads the file's header, which throws if its version is unknown, and discards the result. */
  private static void requireSupported(String name, Disk.File file) throws IOException {
    switch (name) {
      case TermAndVoteFile.FILE -> {
        Optional<TermAndVoteFile.Slot> unusedFirst =
            TermAndVoteFile.readSlot(file, /* slotIndex= */ 0);
        Optional<TermAndVoteFile.Slot> unusedSecond =
            TermAndVoteFile.readSlot(file, /* slotIndex= */ 1);
      }
      case IdentityFile.FILE -> IdentityFile.requireSupported(file);
      default -> { // a log segment
        Optional<SegmentHeader> ignored = SegmentHeader.read(name, file);
      }
    }
  }

  private static void requireSupportedSnapshot(Disk disk) throws IOException {
    try (SnapshotFile file = SnapshotFile.open(disk, SnapshotStore.FILE)) {
      long version = SnapshotDecoder.readVersion(file.readStatePrefix(STATE_HEAD_BYTES));
      if (version != SnapshotEncoder.VERSION) {
        file.verify(); // throws if the version differs only because the file is damaged
        throw new UnsupportedFormatException(
            SnapshotStore.FILE + " (its state)", version, SnapshotEncoder.VERSION);
      }
    } catch (SnapshotCorruptedException | MalformedBytesException e) {
      // A damaged file is handled later.
    }
  }
}
