package minos.client;

import minos.kv.Command;
import minos.kv.StateQuery;

/** A call of the program that uses the client: a change, a read, or a request to the cluster. */
public sealed interface ClientCall {
  /** A change of an object. */
  record Change(Command.Change change) implements ClientCall {}

  /**
   * A read.
   *
   * @param anywhere whether any server may answer, after it has asked the leader for a read index:
   *     just as fresh, with less work for the leader
   */
  record Ask(StateQuery query, boolean anywhere) implements ClientCall {}

  /** An operator's request to the cluster. */
  record Administer(ClusterAdminRequest request) implements ClientCall {}

  /** Opens a new session for changes; the client itself requests this. */
  record Open() implements ClientCall {}
}
