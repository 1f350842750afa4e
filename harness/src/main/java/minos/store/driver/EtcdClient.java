package minos.store.driver;

import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.util.List;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.history.Op;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * A client of etcd that sends one request for each operation.
 *
 * <p>It never retries: the history would not show the retry, and a correct store would look wrong.
 */
final class EtcdClient implements Client {
  private final EtcdGateway gateway;
  private final List<DriverSettings.Server> servers;
  private final List<String> nodes;
  private final int first;
  private final Time time;

  /**
   * @param first index of the server for operations that name none
   */
  EtcdClient(EtcdGateway gateway, List<DriverSettings.Server> servers, int first, Time time) {
    this.gateway = gateway;
    this.servers = servers;
    this.nodes = servers.stream().map(DriverSettings.Server::node).toList();
    this.first = first % servers.size();
    this.time = time;
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    EtcdOperationTranslator call = EtcdOperationTranslator.of(invocation);
    DriverSettings.Server server = servers.get(Client.position(invocation, nodes, first));
    // Read on the event loop, so that an exception there ends the run instead of being lost.
    var unused =
        gateway
            .send(server, call.path(), call.body())
            .whenComplete((answer, failure) ->
                time.after(0, () -> done.accept(completion(call, server.node(), answer, failure))));
  }

  private static Completion completion(
      EtcdOperationTranslator call,
      String node,
      EtcdGateway.@Nullable Answer answer,
      @Nullable Throwable failure) {
    if (answer != null) {
      return call.completion(answer.status(), answer.body(), node);
    }
    return switch (EtcdGateway.cause(failure)) {
      case EtcdGateway.LoginFailure login -> call.unsent(String.valueOf(login.getMessage()), node);
      case ConnectException refused -> call.unsent(refused.toString(), node);
      case HttpConnectTimeoutException silent -> call.unsent(silent.toString(), node);
      case Throwable other -> call.doubtful(other.toString(), node);
    };
  }

  /** Does nothing, because all clients of the cluster share the connections. */
  @Override
  public void close() {}
}
