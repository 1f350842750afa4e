package minos.store.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import minos.cluster.Client;
import minos.time.Time;

/**
 * Opens clients that use one protocol, such as the Redis protocol.
 *
 * @param servers the servers that the clients talk to
 * @param clientFactory creates a client from its process number, which determines its default
 *     server
 * @param onClose closes the resources that the clients share
 */
public record StoreDriver(
    List<DriverSettings.Server> servers,
    IntFunction<Client> clientFactory,
    DataRemover dataRemover,
    Runnable onClose)
    implements AutoCloseable {
  /** Removes all keys or tables with the prefix of the run. */
  public interface DataRemover {
    void removeAt(DriverSettings.Server server) throws Exception;
  }

  /** Creates a driver whose clients each have their own blocking connections. */
  static StoreDriver blocking(DriverSettings settings, StoreConnection.Opener opener, Time time) {
    return new StoreDriver(
        settings.servers(),
        process -> new BlockingClient(settings.servers(), opener, process, time),
        server -> {
          try (StoreConnection connection = opener.open(server)) {
            connection.removeAllWithRunPrefix();
          }
        },
        /* onClose= */ () -> {});
  }

  public Client open(int process) {
    return clientFactory.apply(process);
  }

  /**
   * Removes the run's data on every server, since keys may be sharded. Read-only replicas refuse,
   * so one success is enough.
   *
   * @return the last error if no server succeeded
   */
  public Optional<String> removeRunData() {
    List<String> errors = new ArrayList<>();
    for (DriverSettings.Server server : servers) {
      try {
        dataRemover.removeAt(server);
      } catch (Exception e) {
        errors.add(server.node() + ": " + e.getMessage());
      }
    }
    boolean anySucceeded = errors.size() < servers.size();
    return anySucceeded ? Optional.empty() : Optional.of(errors.getLast());
  }

  @Override
  public void close() {
    onClose.run();
  }
}
