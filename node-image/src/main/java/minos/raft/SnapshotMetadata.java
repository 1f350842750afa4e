package minos.raft;

/**
 * Identifies a snapshot: "the last included index is the index of the last entry in the log that
 * the snapshot replaces, and the last included term is the term of this entry" (Raft paper, §7).
 *
 * @param last the last entry that the snapshot replaces
 * @param membership "the latest configuration in the log as of last included index" (§7)
 */
public record SnapshotMetadata(EntryId last, Membership membership) {
  public SnapshotMetadata {
    Assertion.atLeast(last.index(), 1, "a snapshot must contain at least one entry");
  }

  public long index() {
    return last.index();
  }
}
