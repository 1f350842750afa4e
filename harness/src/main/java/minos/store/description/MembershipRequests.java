package minos.store.description;

import java.util.Optional;
import minos.store.request.RequestDescription;

/**
 * The requests that change the members of a described store.
 *
 * @param add request that adds a server; empty if servers join by themselves
 * @param remove request that removes a server; present if {@code add} is
 * @param list request whose response names all members; empty if the store has none
 */
public record MembershipRequests(
    Optional<RequestDescription> add,
    Optional<RequestDescription> remove,
    Optional<RequestDescription> list) {
  /**
   * The placeholders for the server that is added or removed; all others refer to the server that
   * gets the request.
   */
  public static final String MEMBER = "member";

  public static final String MEMBER_ID = "member-id";

  /** The value for stores whose servers join by themselves, even with an empty disk. */
  public static final MembershipRequests AUTOMATIC =
      new MembershipRequests(Optional.empty(), Optional.empty(), Optional.empty());

  public boolean areAutomatic() {
    return add.isEmpty();
  }
}
