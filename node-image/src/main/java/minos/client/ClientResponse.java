package minos.client;

import java.util.Optional;
import minos.kv.Reply;
import minos.raft.NodeId;

/** The answer to a {@link ClientRequest}. */
public sealed interface ClientResponse {
  /** The id of the request. */
  long id();

  /** The command was applied, or the read was served. */
  record Answered(long id, Reply reply) implements ClientResponse {}

  /** The admin request succeeded; {@code cluster} is the resulting state. */
  record Administered(long id, ClusterView cluster) implements ClientResponse {}

  /**
   * The admin request was refused.
   *
   * @param why a one-line reason for the operator
   */
  record Declined(long id, String why) implements ClientResponse {}

  /** The request had no effect and never will have; the client may try the leader named here. */
  record Rejected(long id, Optional<NodeId> leader) implements ClientResponse {}

  /** The leader's disk is full; the request had no effect. */
  record NoSpace(long id) implements ClientResponse {}

  /** The leader accepted the command, but then lost its leadership, so the outcome is unknown. */
  record Indeterminate(long id, Optional<NodeId> leader) implements ClientResponse {}
}
