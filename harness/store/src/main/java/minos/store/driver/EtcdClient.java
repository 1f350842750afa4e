package minos.store.driver;

import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.cluster.OperationArguments;
import minos.cluster.UnreadableAnswerException;
import minos.history.Op;
import minos.store.request.StoreOperations;
import minos.time.Attempt;
import minos.time.Time;

/**
 * A client of etcd that sends one request for each operation.
 *
 * <p>It never retries: the history would not show the retry, and a correct store would look wrong.
 */
final class EtcdClient implements Client {
  private final EtcdGateway gateway;
  private final List<DriverSettings.Server> servers;
  private final List<String> nodes;
  private final int defaultServer;
  private final Time time;
  private final EtcdClientWatch watch;
  private final EtcdRevisions revisions;

  /**
   * Creates a client that shares the connections to etcd's JSON gateway with other clients.
   *
   * @param defaultServer the index of the server for operations that name no node, modulo the
   *     number of servers
   */
  EtcdClient(
      EtcdGateway gateway,
      EtcdRevisions revisions,
      List<DriverSettings.Server> servers,
      int defaultServer,
      Time time) {
    this.gateway = gateway;
    this.servers = servers;
    this.nodes = servers.stream().map(DriverSettings.Server::node).toList();
    this.defaultServer = defaultServer % servers.size();
    this.time = time;
    this.watch = new EtcdClientWatch(gateway);
    this.revisions = revisions;
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    int serverIndex = Client.position(invocation, nodes, defaultServer);
    DriverSettings.Server server = servers.get(serverIndex);
    if (StoreOperations.objectKind(invocation).equals(EtcdRevisions.OBJECT_KIND)) {
      time.offload(
          () -> revisions.perform(invocation, server),
          result -> done.accept(completionOfResult(invocation, server.node(), result)));
      return;
    }
    if (invocation.f().equals("watch")) {
      long afterRevision = OperationArguments.requireLong(invocation, invocation.value());
      time.offload(
          () -> watch.receiveChanges(server, afterRevision),
          changes -> done.accept(completionOfResult(invocation, server.node(), changes)));
      return;
    }
    EtcdOperationTranslator translator = EtcdOperationTranslator.of(invocation, gateway.prefix());
    time.offload(
        () -> gateway.send(server, translator.path(), translator.body()),
        answer -> done.accept(completionOfAnswer(translator, server.node(), answer)));
  }

  private static Completion completionOfAnswer(
      EtcdOperationTranslator translator, String node, Attempt<EtcdGateway.Answer> attempt) {
    return switch (attempt) {
      case Attempt.Succeeded<EtcdGateway.Answer>(EtcdGateway.Answer answer) ->
          translator.completion(answer, node);
      case Attempt.Failed<EtcdGateway.Answer>(ConnectException unsent) ->
          translator.unsentOutcome(String.valueOf(unsent.getMessage()), node);
      case Attempt.Failed<EtcdGateway.Answer>(UnreadableAnswerException unreadable) ->
          translator.unreadableOutcome(String.valueOf(unreadable.getMessage()), node);
      case Attempt.Failed<EtcdGateway.Answer>(Exception other) ->
          translator.ambiguousOutcome(other.toString(), node);
    };
  }

  private static <T> Completion completionOfResult(Op op, String node, Attempt<T> attempt) {
    return switch (attempt) {
      case Attempt.Succeeded<T>(T result) ->
          new Completion(Op.Type.OK, result, Map.of("node", node));
      case Attempt.Failed<T>(Exception e) -> {
        boolean mayHaveWritten = op.f().equals("txn") && !(e instanceof ConnectException);
        Completion failure =
            new Completion(
                mayHaveWritten ? Op.Type.INFO : Op.Type.FAIL,
                /* value= */ null,
                new TreeMap<>(Map.of("node", node, "error", String.valueOf(e.getMessage()))));
        yield e instanceof UnreadableAnswerException
            ? UnreadableAnswerException.markUnreadable(failure)
            : failure;
      }
    };
  }

  /** Closes only the watch; the clients of the cluster share all other connections. */
  @Override
  public void close() {
    watch.close();
  }
}
