package minos.cluster;

import java.util.List;
import java.util.SortedSet;

/** The members of a cluster, as administrators see and change them. */
public interface Members {
  /** The voters according to the leader, once no membership change is pending. */
  SortedSet<String> voters() throws FaultNotInjected;

  /**
   * Requests several changes concurrently, each from a different administrator. Returns when all
   * have a response or a timeout.
   *
   * @return a description of each request's outcome, in order
   */
  List<String> ask(List<Wish> changes) throws FaultNotInjected;

  /**
   * Whether a node with an empty disk must be added as a member before it is started, as in etcd.
   */
  default boolean mustJoinBeforeStart() {
    return false;
  }

  /**
   * The nodes that should be members; by default, all given ones. In a store with roles: the nodes
   * of one role, plus any spares that joined it.
   */
  default List<String> expected(List<String> nodes) {
    return nodes;
  }

  /** The spare nodes that have not been started; {@link Wish.Add} starts one. */
  default List<String> spares() {
    return List.of();
  }

  /** A change that one administrator requests. */
  sealed interface Wish {
    record Add(String node) implements Wish {}

    /** Turns nodes into learners, which receive the log but have no vote, in one change. */
    record Learn(List<String> nodes) implements Wish {}

    /** Removes nodes in one change. */
    record Remove(List<String> nodes) implements Wish {}

    /** Transfers leadership. */
    record Transfer(String node) implements Wish {}
  }

  /** Whether a member can restart with an empty disk without being added again. */
  default boolean acceptsEmptyMember() {
    return false;
  }
}
