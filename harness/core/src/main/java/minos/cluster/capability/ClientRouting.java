package minos.cluster.capability;

import java.util.Optional;
import minos.cluster.ServerLogFormat;
import minos.cluster.StoreProfile;

/** How a run can route a system's clients, and what it can learn about the servers. */
public interface ClientRouting {
  /** The store description's settings for runs and checks. */
  default StoreProfile profile() {
    return StoreProfile.NONE;
  }

  /**
   * Whether a client can start operations before earlier ones have ended, so that several processes
   * can share its connection.
   */
  default boolean pipelinesRequests() {
    return false;
  }

  /**
   * Whether the run chooses the node of each operation, and names it in {@link
   * minos.cluster.Client#CONTINUE_AT}. If not, clients find their nodes themselves.
   */
  default boolean clientsSwitchNodes() {
    return false;
  }

  /**
   * Whether each client or operation needs its own OS process, so that a run should use few
   * clients.
   */
  default boolean hasCostlyClients() {
    return false;
  }

  /** Whether Minos can find out the leader, so that faults can target it. */
  default boolean tellsWhoLeads() {
    return true;
  }

  /** How to read the state of servers in their logs; empty if unknown. */
  default Optional<ServerLogFormat> logFormat() {
    return profile().logFormat();
  }
}
