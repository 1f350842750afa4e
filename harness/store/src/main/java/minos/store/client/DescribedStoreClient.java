package minos.store.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.cluster.UnreadableAnswerException;
import minos.history.Op;
import minos.host.cluster.ServerLocation;
import minos.store.description.StoreDescription;
import minos.store.request.ClientProgramProtocol;
import minos.store.request.ExchangeLog;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.store.request.RequestSender;
import minos.store.request.RequestTemplate;
import minos.time.Time;

/**
 * A client that maps each operation to a request from the store description.
 *
 * <p>It retries only requests that carry a deduplication id. The retry goes to the next server.
 */
public final class DescribedStoreClient implements Client {
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(2);

  /**
   * Reads get more time, since a partitioned node may wait for its leader before it returns a stale
   * value.
   */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(4);

  /** More attempts could exceed the run's operation timeout. */
  private static final int ATTEMPTS_MAX = 2;

  /** How much of a request or an answer the history keeps. */
  private static final int RECORDED_LENGTH_MAX = 500;

  private final StoreDescription store;
  private final List<ServerLocation> servers;
  private final List<String> nodeNames;
  private final RequestSender sender;
  private final Time time;
  private int serverIndex;

  /**
   * Creates a client for the given servers.
   *
   * @param firstServer the index of the server to use first
   */
  public DescribedStoreClient(
      StoreDescription store,
      List<ServerLocation> servers,
      RequestSender sender,
      int firstServer,
      Time time) {
    this.store = store;
    this.servers = servers;
    this.nodeNames = servers.stream().map(ServerLocation::node).toList();
    this.sender = sender;
    this.serverIndex = firstServer % servers.size();
    this.time = time;
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    // The invocation may name a node to switch to.
    serverIndex = Client.position(invocation, nodeNames, serverIndex);
    ExchangeLog log = new ExchangeLog(RECORDED_LENGTH_MAX);
    send(
        invocation,
        /* attempt= */ 1,
        log,
        completion -> done.accept(log.attachTo(completion, servers)));
  }

  private void send(Op op, int attempt, ExchangeLog log, Consumer<Completion> done) {
    ServerLocation server = servers.get(serverIndex);
    RequestDescription call = store.clients().requestFor(op);

    Duration timeout =
        store
            .clients()
            .connection()
            .timeout()
            .orElse(call.mayChangeState() ? WRITE_TIMEOUT : READ_TIMEOUT);
    // Send and parse off the event loop; large answers are slow to parse.
    time.offload(
        () -> new OperationExchange(store.clients(), sender, server, timeout, log).perform(op),
        result -> completeOrRetry(op, attempt, log, result.orThrow(RuntimeException.class), done));
  }

  /**
   * Completes an operation, or retries it if its outcome is unknown and the store deduplicates. A
   * failed retry leaves the outcome unknown, since the first attempt may still take effect.
   */
  private void completeOrRetry(
      Op op, int attempt, ExchangeLog log, Completion completion, Consumer<Completion> done) {
    boolean isUnsuccessfulRetry = attempt > 1 && completion.type() != Op.Type.OK;
    boolean isInDoubt = isUnsuccessfulRetry || completion.type() == Op.Type.INFO;
    boolean isUnreadable = completion.extra().containsKey(UnreadableAnswerException.MARKER_FIELD);
    if (!isInDoubt || !store.clients().requestFor(op).request().isRetryable()) {
      done.accept(completion);
    } else if (attempt < ATTEMPTS_MAX && !isUnreadable) {
      serverIndex = (serverIndex + 1) % servers.size();
      send(op, attempt + 1, log, done);
    } else {
      done.accept(new Completion(Op.Type.INFO, completion.value(), completion.extra()));
    }
  }

  /** The values of the placeholders in a request. */
  public static Map<String, String> placeholderValues(
      ServerLocation server, RequestTemplate request, Op op) {
    Map<String, String> values = Placeholders.clientValues(server, request.destination());
    values.put("key", String.valueOf(op.key()));
    values.put(Placeholders.REQUEST_ID, String.valueOf(op.index()));
    values.put(
        "owner", String.valueOf(op.extra().getOrDefault("owner", "process " + op.process())));
    if (op.f().equals("cas") && op.value() instanceof List<?> pair) {
      values.put("old", String.valueOf(pair.getFirst()));
      values.put("new", String.valueOf(pair.getLast()));
      values.put("value", String.valueOf(pair.getLast())); // for write-if-absent

    } else if (op.extra().containsKey(BALLAST) && !request.hasValueInJson()) {
      // The string of a background write (ballast) needs quotes only inside JSON.
      values.put("value", String.valueOf(op.value()));
    } else if (op.value() == null || op.value() instanceof Long) {
      values.put("value", String.valueOf(op.value()));
    } else {
      values.put("value", ClientProgramProtocol.toJson(op.value()));
    }
    return values;
  }

  /** Does nothing, because all clients of the cluster share the connections. */
  @Override
  public void close() {}
}
