package minos.raft;

/**
 * The address and the incarnation of one server, as the membership records them.
 *
 * @param address the address to connect to; unused by the protocol, and may be empty
 * @param incarnation the random number that the server drew when it started with an empty disk;
 *     {@link #UNKNOWN} until a leader has received it
 */
public record Member(String address, long incarnation) {
  /** The value for an incarnation that is not known yet. Servers never draw this number. */
  public static final long UNKNOWN = 0;

  /** Creates a member whose incarnation is not known yet. */
  public static Member at(String address) {
    return new Member(address, UNKNOWN);
  }
}
