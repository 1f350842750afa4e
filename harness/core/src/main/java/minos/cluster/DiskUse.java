package minos.cluster;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A server's writes to the folders subject to disk faults, and the effects of the latest power
 * loss.
 *
 * @param folders the folder names, for messages
 * @param written bytes changed in these folders since the clients started
 * @param lost how many of these bytes the power loss discarded; empty if not counted
 * @param torn unsynced bytes that survived at the ends of files
 * @param unsynced files that lost bytes, if known
 * @param undone files whose creation, rename or removal was rolled back
 * @param blindness describes data that was preserved because Minos could not tell whether it was
 *     synced
 * @param isOnlyPosix whether the resulting state is allowed by POSIX, but impossible on ext4 and
 *     XFS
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
  private static final String UNSYNCED = "; files that were not synced: ";
  private static final String UNDONE = "; changes of names in an unsynced folder were undone: ";

  public DiskUse(
      String folders,
      long written,
      OptionalLong lost,
      long torn,
      List<String> unsynced,
      List<String> undone,
      Optional<String> blindness) {
    this(folders, written, lost, torn, unsynced, undone, blindness, false);
  }

  public DiskUse(String folders, long written, OptionalLong lost, long torn) {
    this(folders, written, lost, torn, List.of(), List.of(), Optional.empty());
  }

  /** Whether a power loss could have discarded any data. */
  public boolean isExposed() {
    return written > 0 && blindness.isEmpty();
  }

  /** Describes the writes and losses in one line, as evidence. */
  public String describe(String node) {
    String spared = blindness.map(what -> "; Minos had to spare " + what).orElse("");
    if (blindness.isPresent() && unsynced.isEmpty() && undone.isEmpty()) {
      return node + " lost nothing" + spared;
    }
    if (written == 0 && undone.isEmpty()) {
      return "%s had written nothing to %s; name its data folders in 'data'"
          .formatted(node, folders);
    }
    String loss =
        lost.isPresent()
            ? String.format(Locale.ROOT, ", and lost at least %,d", lost.getAsLong())
            : "";
    return String.format(
            Locale.ROOT, "%s had written %,d bytes to %s%s", node, written, folders, loss)
        + (lost.isPresent() && torn > 0
            ? String.format(Locale.ROOT, "; it kept %,d of a torn write", torn)
            : "")
        + formatFiles(UNSYNCED, unsynced)
        + formatFiles(UNDONE, undone)
        + (isOnlyPosix ? "; POSIX allows this loss, but ext4 and XFS do not" : "")
        + spared;
  }

  /** Whether a stored evidence line lists files that lost changes. */
  public static boolean namesFiles(String evidence) {
    return evidence.contains(UNSYNCED) || evidence.contains(UNDONE);
  }

  private static String formatFiles(String prefix, List<String> files) {
    return files.isEmpty()
        ? ""
        : prefix
            + String.join(", ", files.stream().limit(8).toList())
            + (files.size() > 8 ? " and more" : "");
  }
}
