package minos.store.driver;

import minos.cluster.Client;

/** Opens clients that use one protocol, such as that of Redis. */
public interface StoreDriver extends AutoCloseable {
  /**
   * @param process number of the client, which decides with which server it begins
   */
  Client open(int process);

  /** Closes the resources that the clients share. */
  @Override
  void close();
}
