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
 * A client that sends the requests of a store description, one for each operation.
 *
 * <p>It repeats a request only if that contains an id by which the store recognizes it. The second
 * attempt goes to the next server.
 */
public final class DescribedStoreClient implements Client {
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /**
   * Longer, since a node that is cut off may wait for its leader before it answers with an old
   * value.
   */
  private static final Duration READ_PATIENCE = Duration.ofSeconds(4);

  /** With more attempts, an operation could take longer than the run waits for it. */
  private static final int ATTEMPTS_MAX = 2;

  /** How much of a request or an answer the history keeps. */
  private static final int RECORDED_LENGTH = 500;

  private final StoreDescription store;
  private final List<ServerLocation> sites;
  private final List<String> names;
  private final RequestSender asker;
  private final Time time;
  private int current;

  /**
   * @param first index of the server to begin with
   */
  public DescribedStoreClient(
      StoreDescription store,
      List<ServerLocation> sites,
      RequestSender asker,
      int first,
      Time time) {
    this.store = store;
    this.sites = sites;
    this.names = sites.stream().map(ServerLocation::node).toList();
    this.asker = asker;
    this.current = first % sites.size();
    this.time = time;
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    current = Client.position(invocation, names, current);
    ExchangeLog log = new ExchangeLog(RECORDED_LENGTH);
    ask(invocation, 1, log, completion -> done.accept(log.addTo(completion)));
  }

  private void ask(Op op, int attempt, ExchangeLog log, Consumer<Completion> done) {
    ServerLocation site = sites.get(current);
    RequestDescription call = store.clients().call(op);
    Map<String, String> places = values(site, call.request(), op);
    Duration patience =
        store.clients().connection().timeout().orElse(call.changes() ? PATIENCE : READ_PATIENCE);
    // Interprets the answer beside the loop, since a large one takes long.
    time.offload(
        () -> call.completion(op, asker.askWhole(call, places, patience, log), site.node()),
        ended ->
            end(op, call.request(), attempt, log, ended.orThrow(RuntimeException.class), done));
  }

  /**
   * Ends an operation, or sends its request again if its outcome is unknown and the store
   * recognizes the request. Once it was unknown, only a success ends the doubt: the first request
   * may still take effect after the second one was refused.
   */
  private void end(
      Op op,
      RequestTemplate request,
      int attempt,
      ExchangeLog log,
      Completion completion,
      Consumer<Completion> done) {
    boolean isInDoubt = attempt > 1 || completion.type() == Op.Type.INFO;
    if (completion.type() == Op.Type.OK || !isInDoubt || !request.isRepeatable()) {
      done.accept(completion);
    } else if (attempt < ATTEMPTS_MAX
        && !completion.extra().containsKey(UnreadableAnswerException.FIELD)) {
      current = (current + 1) % sites.size();
      ask(op, attempt + 1, log, done);
    } else {
      done.accept(new Completion(Op.Type.INFO, completion.value(), completion.extra()));
    }
  }

  /** The values of the placeholders in a request. */
  public static Map<String, String> values(ServerLocation server, RequestTemplate request, Op op) {
    Map<String, String> values = Placeholders.ofClient(server, request.destination());
    values.put("key", String.valueOf(op.key()));
    values.put(Placeholders.REQUEST_ID, String.valueOf(op.index()));
    values.put(
        "owner", String.valueOf(op.extra().getOrDefault("owner", "process " + op.process())));
    if (op.f().equals("cas") && op.value() instanceof List<?> pair) {
      values.put("old", String.valueOf(pair.getFirst()));
      values.put("new", String.valueOf(pair.getLast()));
    } else if (op.extra().containsKey(BALLAST) && !request.hasValueInJson()) {
      values.put("value", String.valueOf(op.value()));
    } else {
      values.put("value", ClientProgramProtocol.text(op.value()));
    }
    return values;
  }

  /** Does nothing, because all clients of the cluster share the connections. */
  @Override
  public void close() {}
}
