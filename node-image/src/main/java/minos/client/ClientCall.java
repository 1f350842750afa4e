package minos.client;

import minos.kv.Command;
import minos.kv.StateQuery;

/** A call by the client's user: a change, a read, or an admin request. */
public sealed interface ClientCall {
  /** A change of an object. */
  record Change(Command.Change change) implements ClientCall {}

  /**
   * A read.
   *
   * @param anywhere whether a follower may answer, using a read index from the leader; such a read
   *     is just as fresh, and less work for the leader
   */
  record Ask(StateQuery query, boolean anywhere) implements ClientCall {}

  /** An operator's request to the cluster. */
  record Administer(ClusterAdminRequest request) implements ClientCall {}

  /** Opens a new session for changes; the client itself requests this. */
  record Open() implements ClientCall {}
}
