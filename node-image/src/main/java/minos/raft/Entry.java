package minos.raft;

/** An entry of the replicated log. Section numbers refer to the Raft paper. */
public record Entry(EntryId id, Kind kind, Payload payload) {
  /** What an entry contains. */
  public enum Kind {
    /** The empty entry that a new leader appends first (§8). */
    NO_OP,
    /** A command of the state machine. */
    COMMAND,
    /** The members of the cluster from this entry on (§6); see {@link MembershipCodec}. */
    MEMBERSHIP
  }

  public long term() {
    return id.term();
  }

  public long index() {
    return id.index();
  }
}
