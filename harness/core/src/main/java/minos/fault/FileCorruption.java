package minos.fault;

import java.util.Locale;
import minos.cluster.StoredFiles;

/** Ways to corrupt a file on disk. */
public enum FileCorruption {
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

  /** The user-facing name: {@code flip-log}. */
  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
