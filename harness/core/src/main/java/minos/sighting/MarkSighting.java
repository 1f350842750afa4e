package minos.sighting;

/**
 * Something that happened to a written value at a node.
 *
 * @param nanos time since the run began
 * @param mark the {@linkplain Marks#numberOf number} of the value; 0 for the kinds that concern
 *     none
 * @param place the sender of a received value, and otherwise a file
 */
public record MarkSighting(long nanos, Kind kind, int mark, String node, String place) {
  /** What happened. */
  public enum Kind {
    /** The node got the value from a peer, for the first time. */
    RECEIVED,
    /** The node wrote the value while none of its files had it. */
    WRITTEN,
    /** The node wrote the value to a file that had it already. */
    WRITTEN_AGAIN,
    SYNCED,
    LOST_POWER,
    LOST_BY_FAILED_SYNC,
    TRUNCATED,
    REMOVED,
    /**
     * Minos has lost track of the value, as when a file that it cannot read may have replaced its
     * last one.
     */
    OUT_OF_SIGHT,
    /** The node synced a file that has marks. */
    FILE_SYNC,
    /** The node synced a file without marks, which may hold values in another form. */
    OPAQUE_SYNC,
    /** A new process of the node is about to start. */
    STARTING,
    /** The node may write or sync in ways that Minos does not see. */
    UNWATCHED;

    /** Whether the value has left the last file of the node that had it. */
    public boolean isDiscard() {
      return this == LOST_POWER
          || this == LOST_BY_FAILED_SYNC
          || this == TRUNCATED
          || this == REMOVED;
    }
  }
}
