package minos.store.driver;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * One client's etcd watch in the {@code watch} workload. It stays open until the client switches
 * servers, since most watch bugs need a watch that survives a fault.
 */
final class EtcdClientWatch implements AutoCloseable {
  static final String PREFIX = "watched/";
  private static final Duration SHORT_WAIT = Duration.ofMillis(20);

  private final EtcdGateway gateway;
  private volatile Optional<EtcdWatch> current = Optional.empty();
  private volatile boolean closed;
  private String currentNode = "";

  EtcdClientWatch(EtcdGateway gateway) {
    this.gateway = gateway;
  }

  /**
   * Waits for the changes after a revision, and returns them as [revision, value] pairs. The list
   * is empty only if the server has no such changes.
   */
  synchronized List<List<?>> receiveChanges(DriverSettings.Server server, long afterRevision)
      throws IOException, InterruptedException {
    Optional<EtcdWatch> reusable =
        current.filter(it ->
            currentNode.equals(server.node())
                && it.lastConsumedRevision() == afterRevision
                && !it.hasEnded());
    // A silent watch can mean no changes or a paused server, so ask the server in that case.
    boolean expectsChanges =
        reusable.filter(EtcdWatch::hasQueuedResponses).isPresent()
            || serverHasChanges(server, afterRevision);
    EtcdWatch watch = reusable.isPresent() ? reusable.get() : open(server, afterRevision);
    List<List<?>> changes = watch.drain(expectsChanges ? gateway.timeout() : SHORT_WAIT);
    if (changes.isEmpty() && expectsChanges) {
      throw new IOException(
          "the server has changes after revision "
              + afterRevision
              + ", but its watch has sent none");
    }
    return changes.stream()
        .filter(EtcdWatch::isChange)
        .<List<?>>map(change -> change.subList(0, 2)) // drops the key
        .toList();
  }

  private boolean serverHasChanges(DriverSettings.Server server, long afterRevision)
      throws IOException {
    ObjectNode rangeRequest = EtcdOperationTranslator.prefixRange(gateway.prefix() + PREFIX);
    return gateway
        .call(server, "/v3/kv/range", rangeRequest.put("serializable", true).put("keys_only", true))
        .path("kvs")
        .valueStream()
        .anyMatch(key -> key.path("mod_revision").asLong(0) > afterRevision);
  }

  private EtcdWatch open(DriverSettings.Server server, long afterRevision) throws IOException {
    current.ifPresent(EtcdWatch::close);
    current = Optional.empty();
    EtcdWatch watch =
        new EtcdWatch(
            gateway,
            server,
            gateway.prefix() + PREFIX,
            afterRevision,
            /* notifiesProgress= */ false,
            /* extraWatches= */ 0);
    current = Optional.of(watch);
    currentNode = server.node();
    if (closed) { // Another thread may have called close() before the new watch was stored.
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
