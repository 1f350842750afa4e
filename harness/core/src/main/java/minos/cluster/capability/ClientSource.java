package minos.cluster.capability;

import minos.cluster.Client;

/** Opens the clients of a store. */
public interface ClientSource {
  /** Opens a client for a process. It may connect to any node. */
  Client open(int process);
}
