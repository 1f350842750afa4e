package minos.cluster;

import java.util.List;
import minos.text.Labelled;

/**
 * The nodes of a store that run the same program, such as its coordinators.
 *
 * @param name empty if the store has no named roles
 * @param nodes may be empty
 * @param servesClients whether clients talk to these nodes
 * @param hasLeader whether Minos can detect their leader
 */
public record NodeRole(
    String name, List<String> nodes, Use use, boolean servesClients, boolean hasLeader) {
  /** What a run does with the nodes. */
  public enum Use implements Labelled {
    /** The nodes are started, and are targets of faults. */
    SERVER,
    /** The nodes are started, but are never targets of faults. */
    HELPER,
    /** The nodes are started only when a fault makes them join. */
    SPARE
  }

  public boolean isFaultTarget() {
    return use == Use.SERVER && !nodes.isEmpty();
  }
}
