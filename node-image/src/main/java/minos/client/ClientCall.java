package minos.client;

import minos.kv.Command;
import minos.kv.StateQuery;

/** An application's call to the client: a change (write), a read, or an admin request. */
public sealed interface ClientCall {
  /** A write to a stored object. */
  record Change(Command.Change change) implements ClientCall {}

  /**
   * A read.
   *
   * @param allowsFollower whether a follower may serve it via ReadIndex; the result is just as
   *     fresh, and the leader has less work
   */
  record Read(StateQuery query, boolean allowsFollower) implements ClientCall {}

  /** An operator's request to the cluster. */
  record Administer(ClusterAdminRequest request) implements ClientCall {}

  /** Opens a new session for changes. Issued internally, not by the application. */
  record OpenSession() implements ClientCall {}
}
