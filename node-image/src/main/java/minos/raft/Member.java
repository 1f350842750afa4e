package minos.raft;

/**
 * A server's entry in the membership.
 *
 * @param address the address to connect to; unused by the protocol, and may be empty
 * @param incarnation a random id of the server's disk, renewed when the server starts with an empty
 *     disk; {@link #UNKNOWN_INCARNATION} until a leader learns it
 */
public record Member(String address, long incarnation) {
  /** The placeholder for an unknown incarnation; never a real id. */
  public static final long UNKNOWN_INCARNATION = 0;

  /** Creates a member whose incarnation is not known yet. */
  public static Member withUnknownIncarnation(String address) {
    return new Member(address, UNKNOWN_INCARNATION);
  }
}
