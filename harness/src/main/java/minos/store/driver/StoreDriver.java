package minos.store.driver;

import java.util.function.IntFunction;
import minos.cluster.Client;
import minos.time.Time;

/**
 * Opens clients that use one protocol, such as that of Redis.
 *
 * @param clients creates a client from its number, which decides with which server it begins
 * @param release closes the resources that the clients share
 */
public record StoreDriver(IntFunction<Client> clients, Runnable release) implements AutoCloseable {
  /** Creates a driver whose clients each have their own blocking connections. */
  static StoreDriver blocking(DriverSettings settings, StoreConnection.Opener opener, Time time) {
    return new StoreDriver(
        process -> new BlockingClient(settings.servers(), opener, process, time), () -> {});
  }

  public Client open(int process) {
    return clients.apply(process);
  }

  @Override
  public void close() {
    release.run();
  }
}
