package minos.cluster;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import minos.cluster.capability.HasPowerSupply;

/**
 * What a server wrote to its data folders, and what the last power loss discarded.
 *
 * @param folders the folders that disk faults cover, for messages
 * @param written bytes changed in these folders since the clients started
 * @param lost bytes that the power loss discarded; empty if not counted
 * @param torn unsynced bytes that survived at the ends of files
 * @param unsynced files that lost bytes, if known
 * @param undone files whose creation, rename or removal was rolled back
 * @param blindness describes the data that the power loss spared because Minos could not track its
 *     syncs; empty if there is none
 * @param isOnlyPosix whether POSIX allows the resulting state, but ext4 and XFS do not
 */
public record DiskUse(
    String folders,
    long written,
    OptionalLong lost,
    long torn,
    List<String> unsynced,
    List<String> undone,
    Optional<String> blindness,
    boolean isOnlyPosix) {

  /** See {@link HasPowerSupply#diskUse}. */
  public static Optional<DiskUse> of(Node node) throws FaultNotInjected {
    return node instanceof HasPowerSupply disk ? disk.diskUse() : Optional.empty();
  }

  private static final int LISTED_FILES_MAX = 8;
  private static final String UNSYNCED_PREFIX = "; files that were not synced: ";
  private static final String UNDONE_PREFIX =
      "; changes of names in an unsynced folder were undone: ";

  public DiskUse(String folders, long written, OptionalLong lost, long torn) {
    this(
        folders,
        written,
        lost,
        torn,
        /* unsynced= */ List.of(),
        /* undone= */ List.of(),
        /* blindness= */ Optional.empty(),
        /* isOnlyPosix= */ false);
  }

  /** Whether a power loss put data at risk: the server wrote some, and none had to be spared. */
  public boolean isExposed() {
    return written > 0 && blindness.isEmpty();
  }

  /** Describes the writes and losses in one line, as evidence. */
  public String describe(String node) {
    String sparedDataNote = blindness.map(what -> "; Minos had to spare " + what).orElse("");
    boolean noFileLostChanges = unsynced.isEmpty() && undone.isEmpty();
    if (blindness.isPresent() && noFileLostChanges) {
      return node + " lost nothing" + sparedDataNote;
    }
    if (written == 0 && undone.isEmpty()) {
      return "%s had written nothing to %s; name its data folders in 'data'"
          .formatted(node, folders);
    }
    String loss =
        lost.orElse(0) > 0
            ? String.format(Locale.ROOT, ", and lost at least %,d", lost.getAsLong())
            : "";
    String tornNote =
        lost.isPresent() && torn > 0
            ? String.format(Locale.ROOT, "; it kept %,d of a torn write", torn)
            : "";
    return String.format(
            Locale.ROOT, "%s had written %,d bytes to %s%s", node, written, folders, loss)
        + tornNote
        + formatFiles(UNSYNCED_PREFIX, unsynced)
        + formatFiles(UNDONE_PREFIX, undone)
        + (isOnlyPosix ? "; POSIX allows this loss, but ext4 and XFS do not" : "")
        + sparedDataNote;
  }

  /** Whether a stored evidence line lists files that lost changes. */
  public static boolean namesFiles(String evidence) {
    return evidence.contains(UNSYNCED_PREFIX) || evidence.contains(UNDONE_PREFIX);
  }

  private static String formatFiles(String prefix, List<String> files) {
    return files.isEmpty()
        ? ""
        : prefix
            + String.join(", ", files.stream().limit(LISTED_FILES_MAX).toList())
            + (files.size() > LISTED_FILES_MAX ? " and more" : "");
  }
}
