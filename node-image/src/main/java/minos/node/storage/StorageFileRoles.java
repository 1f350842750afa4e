package minos.node.storage;

import minos.disk.FileRole;

/** Tells disk faults what the files of a server are. */
public final class StorageFileRoles {
  private StorageFileRoles() {}

  public static FileRole of(String file) {
    return switch (file) {
      case TermAndVoteFile.FILE -> FileRole.VOTE;
      case SnapshotStore.FILE -> FileRole.SNAPSHOT;
      case SnapshotStore.TAKEN -> FileRole.TAKEN_SNAPSHOT;
      case SnapshotStore.RECEIVED -> FileRole.RECEIVED_SNAPSHOT;
      default -> file.startsWith(LogSegments.PREFIX) ? FileRole.LOG : FileRole.OTHER;
    };
  }
}
