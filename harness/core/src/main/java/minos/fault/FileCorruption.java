package minos.fault;

import minos.cluster.StoredFiles;
import minos.text.Labelled;

/** Ways to corrupt a file on disk. */
public enum FileCorruption implements Labelled {
  FLIP_LOG(StoredFiles.Kind.LOG),
  FLIP_SNAPSHOT(StoredFiles.Kind.SNAPSHOT),
  TRUNCATE_LOG(StoredFiles.Kind.LOG),
  TRUNCATE_SNAPSHOT(StoredFiles.Kind.SNAPSHOT),
  REVERT_LOG(StoredFiles.Kind.LOG),
  REVERT_SNAPSHOT(StoredFiles.Kind.SNAPSHOT);

  private final StoredFiles.Kind fileKind;

  FileCorruption(StoredFiles.Kind fileKind) {
    this.fileKind = fileKind;
  }

  public StoredFiles.Kind fileKind() {
    return fileKind;
  }

  public boolean flipsBit() {
    return this == FLIP_LOG || this == FLIP_SNAPSHOT;
  }

  /** Whether the file is rolled back to a recent copy. */
  public boolean reverts() {
    return this == REVERT_LOG || this == REVERT_SNAPSHOT;
  }
}
