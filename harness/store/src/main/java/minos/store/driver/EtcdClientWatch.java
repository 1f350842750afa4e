package minos.store.driver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The watch of one client of the workload {@code watch}. It stays open while the client stays at
 * its server, since most bugs of watches need one that has lived through a fault.
 */
final class EtcdClientWatch implements AutoCloseable {
  static final String PREFIX = "watched/";
  private static final Duration MOMENT = Duration.ofMillis(20);

  private final EtcdGateway gateway;
  private volatile Optional<EtcdWatch> current = Optional.empty();
  private volatile boolean closed;
  private String node = "";

  EtcdClientWatch(EtcdGateway gateway) {
    this.gateway = gateway;
  }

  /**
   * The changes after a revision that have arrived, as pairs of revision and value; blocks. None
   * means that the server has none.
   */
  synchronized List<List<?>> changes(DriverSettings.Server server, long after)
      throws IOException, InterruptedException {
    Optional<EtcdWatch> usable =
        current.filter(
            it -> node.equals(server.node()) && it.position() == after && !it.hasEnded());
    // A watch at a paused server is as silent as one without changes.
    boolean expectsSome =
        usable.filter(EtcdWatch::hasResponses).isPresent() || hasChanges(server, after);
    EtcdWatch watch = usable.isPresent() ? usable.get() : open(server, after);
    List<List<?>> changes = watch.take(expectsSome ? gateway.timeout() : MOMENT);
    if (changes.isEmpty() && expectsSome) {
      throw new IOException(
          "the server has changes after revision " + after + ", but its watch has sent none");
    }
    return changes.stream()
        .filter(it -> it.size() > 1)
        .<List<?>>map(change -> change.subList(0, 2))
        .toList();
  }

  private boolean hasChanges(DriverSettings.Server server, long after) throws IOException {
    ObjectNode all = EtcdOperationTranslator.range(gateway.prefix() + PREFIX);
    return gateway
        .call(server, "/v3/kv/range", all.put("serializable", true).put("keys_only", true))
        .path("kvs")
        .valueStream()
        .anyMatch(key -> key.path("mod_revision").asLong() > after);
  }

  private EtcdWatch open(DriverSettings.Server server, long after) throws IOException {
    current.ifPresent(EtcdWatch::close);
    current = Optional.empty();
    EtcdWatch watch = new EtcdWatch(gateway, server, gateway.prefix() + PREFIX, after, false, 0);
    current = Optional.of(watch);
    node = server.node();
    if (closed) {
      watch.close();
    }
    return watch;
  }

  @Override
  public void close() {
    closed = true;
    current.ifPresent(EtcdWatch::close);
  }
}
