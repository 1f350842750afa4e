package minos.store.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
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
 * <p>It retries only requests that carry a deduplication id. Each retry goes to the next server,
 * until one answers.
 */
public final class DescribedStoreClient implements Client {
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(2);

  /**
   * Reads get more time, since a partitioned node may wait for its leader before it returns a stale
   * value.
   */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(4);

  /**
   * Long enough for a restart. The run may have given the operation up by then, but even one whose
   * outcome is unknown must not take effect twice.
   */
  private static final Duration RETRY_LIMIT = Duration.ofSeconds(30);

  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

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
    long deadlineNanos = time.nanos() + RETRY_LIMIT.toNanos();
    send(
        invocation,
        (completion, log) -> {
          if (completion.type() == Op.Type.INFO && mayRetry(invocation, completion)) {
            retry(invocation, log, deadlineNanos, done);
          } else {
            done.accept(log.attachTo(completion, servers));
          }
        });
  }

  private boolean mayRetry(Op op, Completion completion) {
    return store.clients().requestFor(op).request().isRetryable()
        && !completion.extra().containsKey(UnreadableAnswerException.MARKER_FIELD);
  }

  private void send(Op op, BiConsumer<Completion, ExchangeLog> done) {
    ExchangeLog log = new ExchangeLog(RECORDED_LENGTH_MAX);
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
        result -> done.accept(result.orThrow(RuntimeException.class), log));
  }

  /** A failed retry leaves the outcome unknown, since the first attempt may still take effect. */
  private void retry(Op op, ExchangeLog first, long deadlineNanos, Consumer<Completion> done) {
    serverIndex = (serverIndex + 1) % servers.size();
    send(
        op,
        (completion, log) -> {
          boolean isOk = completion.type() == Op.Type.OK;
          if (!isOk && log.lastAnswer().isEmpty() && time.nanos() < deadlineNanos) {
            Time.Timer unused =
                time.after(RETRY_PAUSE.toNanos(), () -> retry(op, first, deadlineNanos, done));
            return;
          }
          log.prepend(first);
          Op.Type type = isOk ? Op.Type.OK : Op.Type.INFO;
          done.accept(
              log.attachTo(new Completion(type, completion.value(), completion.extra()), servers));
        });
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
