package minos.cluster;

import java.util.List;
import java.util.Locale;

/**
 * The nodes of a store that run the same program, such as its coordinators.
 *
 * @param name empty if all nodes of the store are alike
 * @param nodes may be empty
 * @param servesClients whether clients talk to these nodes
 * @param hasLeader whether Minos can find out which of them leads
 */
public record NodeRole(
    String name, List<String> nodes, Use use, boolean servesClients, boolean hasLeader) {
  /** What a run does with the nodes. */
  public enum Use {
    /** They are started, and hit by faults. */
    SERVER,
    /** They are started, but never hit. */
    HELPER,
    /** They are started only when a fault lets them join. */
    SPARE;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public boolean isHit() {
    return use == Use.SERVER && !nodes.isEmpty();
  }
}
