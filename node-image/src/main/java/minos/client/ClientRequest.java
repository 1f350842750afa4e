package minos.client;

import minos.kv.Command;
import minos.kv.StateQuery;

/** A request from a client to a server. */
public sealed interface ClientRequest {
  /** The request id that the client chose; the {@link ClientResponse} echoes it. */
  long id();

  record Propose(long id, Command command) implements ClientRequest {}

  /**
   * A read.
   *
   * @param anywhere whether a follower may serve it after asking the leader for its commit index
   *     (ReadIndex)
   */
  record Read(long id, StateQuery query, boolean anywhere) implements ClientRequest {
    /** Creates a read that only the leader may answer. */
    public Read(long id, StateQuery query) {
      this(id, query, /* anywhere= */ false);
    }
  }

  /** An operator's request to the cluster. */
  record Administer(long id, ClusterAdminRequest wish) implements ClientRequest {}
}
