package minos.node.storage;

import minos.disk.FileRole;

/** Maps the names of a server's files to their roles, for disk faults. */
public final class StorageFileRoles {
  private StorageFileRoles() {}

  public static FileRole of(String file) {
    return switch (file) {
      case TermAndVoteFile.FILE -> FileRole.VOTE;
      case SnapshotStore.FILE -> FileRole.SNAPSHOT;
      case SnapshotStore.LOCAL_TEMP_FILE -> FileRole.TAKEN_SNAPSHOT;
      case SnapshotStore.RECEIVED_TEMP_FILE -> FileRole.RECEIVED_SNAPSHOT;
      default -> file.startsWith(LogSegments.PREFIX) ? FileRole.LOG : FileRole.OTHER;
    };
  }
}
