package minos.disk;

/** What a store keeps in a file; used by crash points and file corruption faults. */
public enum FileRole {
  LOG,
  /** The term and the vote. */
  VOTE,
  /** A complete snapshot. */
  SNAPSHOT,
  /** A snapshot that the server is writing, and will rename. */
  TAKEN_SNAPSHOT,
  /** A snapshot that the server is receiving, and will rename. */
  RECEIVED_SNAPSHOT,
  OTHER;

  /**
   * Infers the role from the file name's prefix: {@code log}, {@code vote} or {@code snapshot}. An
   * incomplete snapshot ends with {@code .tmp}.
   */
  public static FileRole byName(String file) {
    if (file.startsWith("snapshot")) {
      return file.endsWith(".tmp") ? TAKEN_SNAPSHOT : SNAPSHOT;
    }
    if (file.startsWith("log")) {
      return LOG;
    }
    return file.startsWith("vote") ? VOTE : OTHER;
  }
}
