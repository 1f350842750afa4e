package minos.store.driver;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import minos.history.Op;
import minos.json.JsonTrees;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Executes the {@code revisions} workload for all clients of a run. Blocking and thread-safe.
 *
 * <p>An operation's {@code "back"} argument says how many revisions to go back from the latest
 * revision that any client has seen. A negative number targets a future revision.
 *
 * <p>Watches are kept per server, not per client. They must survive a partition, during which
 * clients move to other servers.
 */
final class EtcdRevisions implements AutoCloseable {
  static final String OBJECT_KIND = "revisions";
  private static final Duration WATCH_POLL_TIMEOUT = Duration.ofMillis(2);

  /** In a range request, etcd reads revision 0 as the current revision. */
  private static final long CURRENT_REVISION = 0;

  private final EtcdGateway gateway;
  private final EtcdRevisionRequests requests;
  private final Map<String, WatchSlot> watchSlots = new ConcurrentHashMap<>();
  private final AtomicLong latestRevision = new AtomicLong(1);
  private final AtomicLong lastChangeRevision = new AtomicLong();

  /** The highest revision of any compaction request, whatever its outcome. */
  private final AtomicLong compactedRevision = new AtomicLong(1);

  /** Holds one watch on one server. */
  private static final class WatchSlot {
    private final Lock lock = new ReentrantLock();
    private volatile @Nullable EtcdWatch watch;
  }

  EtcdRevisions(EtcdGateway gateway) {
    this.gateway = gateway;
    this.requests = new EtcdRevisionRequests(gateway.prefix() + OBJECT_KIND + "/");
  }

  /**
   * Performs an operation and returns its result.
   *
   * @throws IOException if there is no result; a {@link ConnectException} if nothing was sent
   */
  Object perform(Op op, DriverSettings.Server server) throws IOException, InterruptedException {
    JsonNode argument = JsonTrees.toTree(op.value());
    return switch (op.f()) {
      case "txn" -> transaction(server, argument);
      case "range" -> range(server, argument);
      case "compact" -> compact(server, resolveRevision(argument));
      case "watch" -> watch(server, argument);
      case "watch-all" -> watchAll(server);
      default ->
          throw new IllegalArgumentException(
              "revisions support txn, range, compact and watch, not " + op.f());
    };
  }

  /**
   * Goes back from the latest revision, but not past the last compaction. So the result is often
   * the oldest remaining revision, where bugs are common.
   */
  private long resolveRevision(JsonNode argument) {
    return Math.max(
        compactedRevision.get(), latestRevision.get() - argument.path("back").asLong(0));
  }

  private Object transaction(DriverSettings.Server server, JsonNode transaction)
      throws IOException {
    JsonNode answer = send(server, "/v3/kv/txn", requests.transactionRequest(transaction));
    Map<String, Object> result = requests.transactionResult(answer);
    result.put("revision", revisionOf(answer));
    if (answer.path("responses").valueStream().anyMatch(EtcdRevisions::changedAnyKey)) {
      lastChangeRevision.accumulateAndGet(revisionOf(answer), Math::max);
    }
    return result;
  }

  private static boolean changedAnyKey(JsonNode response) {
    return response.has("response_put")
        || response.at("/response_delete_range/deleted").asLong(0) > 0;
  }

  private Object range(DriverSettings.Server server, JsonNode range) throws IOException {
    long atRevision = range.has("back") ? resolveRevision(range) : CURRENT_REVISION;
    JsonNode answer =
        send(server, "/v3/kv/range", requests.rangeRequest(range).put("revision", atRevision));
    Map<String, Object> result = requests.rangeResult(answer);
    result.put("revision", revisionOf(answer));
    if (atRevision != CURRENT_REVISION) {
      result.put("at", atRevision);
    }
    return result;
  }

  private Object compact(DriverSettings.Server server, long upTo) throws IOException {
    compactedRevision.accumulateAndGet(upTo, Math::max);
    send(server, "/v3/kv/compaction", JsonTrees.newObject().put("revision", upTo));
    return Map.of("at", upTo);
  }

  /**
   * Restarts the watch if the argument has {@code "back"}. Otherwise resumes it, reconnecting if
   * needed.
   */
  private Object watch(DriverSettings.Server server, JsonNode argument)
      throws IOException, InterruptedException {
    WatchSlot slot =
        watchSlots.computeIfAbsent(
            server.node() + " " + argument.path("id"), any -> new WatchSlot());
    if (!slot.lock.tryLock()) {
      throw new IOException("another client waits for this watch");
    }
    try {
      EtcdWatch watch = slot.watch;
      if (watch == null || watch.hasEnded() || argument.has("back")) {
        // Start anew at the requested revision, or resume an ended watch where it stopped, skipping
        // compacted revisions.
        long openAfterRevision =
            watch == null || argument.has("back")
                ? startRevision(argument) - 1
                : Math.max(watch.lastConsumedRevision(), compactedRevision.get() - 1);
        Optional.ofNullable(watch).ifPresent(EtcdWatch::close);
        watch =
            new EtcdWatch(
                gateway,
                server,
                requests.prefix(),
                openAfterRevision,
                /* notifiesProgress= */ true,
                /* extraWatches= */ argument.path("others").asInt(0));
        slot.watch = watch;
      }
      long afterRevision = watch.lastConsumedRevision();
      List<List<?>> changes = watch.drain(WATCH_POLL_TIMEOUT);
      if (changes.isEmpty()) {
        // A paused server is silent, too, so silence must not count as an answer.
        throw new IOException("nothing has arrived");
      }
      return new TreeMap<>(
          Map.of("start", watch.openedAfterRevision(), "after", afterRevision, "changes", changes));
    } finally {
      slot.lock.unlock();
    }
  }

  /**
   * Returns a watch's first revision. An {@code "others"} argument (the number of extra watches on
   * the stream) mimics a reconnecting client that is unaware of compactions. The revision may then
   * be compacted already, so that the store has to cancel the watches.
   */
  private long startRevision(JsonNode argument) {
    return argument.has("others")
        ? Math.max(1, latestRevision.get() - argument.path("back").asLong(0))
        : resolveRevision(argument);
  }

  /** Collects all changes from the last compaction up to the last acknowledged change. */
  private Object watchAll(DriverSettings.Server server) throws IOException, InterruptedException {
    long afterRevision = compactedRevision.get();
    long targetRevision = lastChangeRevision.get();
    List<List<?>> changes = new ArrayList<>();
    try (EtcdWatch watch =
        new EtcdWatch(
            gateway,
            server,
            requests.prefix(),
            afterRevision,
            /* notifiesProgress= */ false,
            /* extraWatches= */ 0)) {
      while (watch.lastConsumedRevision() < targetRevision) {
        List<List<?>> received = watch.drain(gateway.timeout());
        changes.addAll(received);
        if (received.isEmpty()) {
          throw new IOException(
              "the watch stays at revision %d, but %d was acknowledged"
                  .formatted(watch.lastConsumedRevision(), targetRevision));
        }
      }
    }
    return new TreeMap<>(Map.of("after", afterRevision, "changes", changes));
  }

  private JsonNode send(DriverSettings.Server server, String path, JsonNode request)
      throws IOException {
    JsonNode answer = gateway.call(server, path, request);
    latestRevision.accumulateAndGet(revisionOf(answer), Math::max);
    return answer;
  }

  private static long revisionOf(JsonNode answer) {
    return answer.path("header").path("revision").asLong(0);
  }

  @Override
  public void close() {
    watchSlots
        .values()
        .forEach(slot -> Optional.ofNullable(slot.watch).ifPresent(EtcdWatch::close));
  }
}
