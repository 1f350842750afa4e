package minos.cluster;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a server has written to the folders that disk faults affect, and what the latest power loss
 * did to them.
 *
 * @param folders the folder names, for messages
 * @param written bytes in these folders that have changed since the clients started
 * @param lost how many of these bytes the power loss discarded; empty if they were not counted
 * @param torn bytes at the ends of files that survived although they were not fsynced
 * @param unsynced files that have lost bytes, if they are known
 * @param undone files whose creation, renaming or removal the power loss undid
 * @param blindness the data that the power loss had to spare, since Minos could not see whether it
 *     was synced
 * @param isOnlyPosix whether the power loss left a state that POSIX allows, but neither ext4 nor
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
        + listed(UNSYNCED, unsynced)
        + listed(UNDONE, undone)
        + (isOnlyPosix ? "; only POSIX allows this loss, neither ext4 nor XFS" : "")
        + spared;
  }

  /** Whether a stored line of evidence names files that have lost something. */
  public static boolean namesFiles(String evidence) {
    return evidence.contains(UNSYNCED) || evidence.contains(UNDONE);
  }

  private static String listed(String lead, List<String> files) {
    return files.isEmpty()
        ? ""
        : lead
            + String.join(", ", files.stream().limit(8).toList())
            + (files.size() > 8 ? " and more" : "");
  }
}
