package minos.client;

import java.util.Optional;
import minos.raft.MembershipChange;
import minos.raft.NodeId;

/** An operator's request to the cluster; the leader answers with a {@link ClusterView}. */
public sealed interface ClusterAdminRequest {
  /** Asks for the members and the leader. */
  record Members() implements ClusterAdminRequest {}

  /**
   * Changes the membership; completes once removed members no longer count toward any quorum.
   * Idempotent.
   */
  record Change(MembershipChange change) implements ClusterAdminRequest {}

  /**
   * Transfers the leadership.
   *
   * @param target the next leader; if empty, the most up-to-date voter
   */
  record Transfer(Optional<NodeId> target) implements ClusterAdminRequest {}
}
