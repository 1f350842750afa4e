package minos.store.driver;

import minos.cluster.Client;
import minos.time.Time;

/** Opens clients that each have their own blocking connection. */
record BlockingDriver(DriverSettings settings, StoreConnection.Opener opener, Time time)
    implements StoreDriver {
  @Override
  public Client open(int process) {
    return new BlockingClient(settings.servers(), opener, process, time);
  }

  /** Does nothing, because the clients share no resources. */
  @Override
  public void close() {}
}
