package minos.disk;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A point at which a test can crash a server, to check that it recovers. In the names, "force"
 * means fsync, and "ballot" means term and vote.
 */
public enum DiskCrashPoint {
  /** Entries are written, but not fsynced yet. */
  BEFORE_LOG_FORCE,
  /** Entries are durable, but not acknowledged yet. */
  AFTER_LOG_FORCE,
  /** A term or vote is written, but not fsynced yet. */
  BEFORE_BALLOT_FORCE,
  /** A term or vote is durable, but no reply was sent yet. */
  AFTER_BALLOT_FORCE,
  /** The server's own snapshot is partly written. */
  IN_SNAPSHOT,
  /** A snapshot from the leader is partly written. */
  IN_INSTALL,
  /** A snapshot is complete, but not renamed to its final name yet. */
  BEFORE_SNAPSHOT_NAMED,
  /** A snapshot has its final name, but the directory was not fsynced. */
  AFTER_SNAPSHOT_NAMED;

  /** The name of the crash point in commands: {@code before-log-force}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Returns the crash point with this label.
   *
   * @throws IllegalArgumentException if there is none; the message lists all valid names
   */
  static DiskCrashPoint fromLabel(String label) {
    return Arrays.stream(values())
        .filter(point -> point.label().equals(label))
        .findAny()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown crash point '"
                    + label
                    + "'; known: "
                    + Arrays.stream(values())
                        .map(DiskCrashPoint::label)
                        .collect(Collectors.joining(", "))));
  }

  static Optional<DiskCrashPoint> ofFsync(FileRole file, boolean before) {
    return switch (file) {
      case LOG -> Optional.of(before ? BEFORE_LOG_FORCE : AFTER_LOG_FORCE);
      case VOTE -> Optional.of(before ? BEFORE_BALLOT_FORCE : AFTER_BALLOT_FORCE);
      case TAKEN_SNAPSHOT, RECEIVED_SNAPSHOT, SNAPSHOT, OTHER -> Optional.empty();
    };
  }

  static Optional<DiskCrashPoint> ofWrite(FileRole file) {
    return switch (file) {
      case TAKEN_SNAPSHOT -> Optional.of(IN_SNAPSHOT);
      case RECEIVED_SNAPSHOT -> Optional.of(IN_INSTALL);
      case LOG, VOTE, SNAPSHOT, OTHER -> Optional.empty();
    };
  }

  static Optional<DiskCrashPoint> ofRename(FileRole to, boolean before) {
    return to == FileRole.SNAPSHOT
        ? Optional.of(before ? BEFORE_SNAPSHOT_NAMED : AFTER_SNAPSHOT_NAMED)
        : Optional.empty();
  }
}
