package minos.cluster.capability;

import java.util.Map;
import java.util.Set;
import minos.cluster.Capability;
import minos.cluster.Roles;

/** A store's roles (kinds of servers), and the variables of its description. */
public interface StoreVariants {
  /** The roles with their nodes; none if all nodes are alike. */
  default Roles roles() {
    return Roles.NONE;
  }

  /** The value of each variable. */
  default Map<String, String> variables() {
    return Map.of();
  }

  /** The missing capabilities specific to one role, with the reasons. */
  default Map<Capability, String> lacksInRole(String role) {
    return Map.of();
  }

  /**
   * The names of a role's {@linkplain minos.cluster.SystemUnderTest#customFaults custom faults}.
   */
  default Set<String> customFaultsOfRole(String role) {
    return Set.of();
  }
}
