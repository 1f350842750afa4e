package minos.store.client;

import java.util.Map;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.history.Op;
import minos.store.request.ClientProgramProtocol;
import minos.store.request.StoreOperations;
import org.jspecify.annotations.Nullable;

/**
 * A client that passes each operation to a client program of the user, also before earlier ones
 * have ended. It keeps its program as long as its operations go to the same server.
 */
public final class ExternalProgramClient implements Client {

  private final ClientProgramPool pool;
  private int server;

  private @Nullable ClientProgramSession connection;

  /**
   * @param server index of the server to begin with
   */
  public ExternalProgramClient(ClientProgramPool pool, int server) {
    this.pool = pool;
    this.server = server % pool.nodes().size();
    // At once: a driver may need seconds to load.
    this.connection = pool.connect(this.server);
  }

  @Override
  public void prepare(Op read, Runnable ready) {
    if (connection == null || connection.hasEnded()) {
      ready.run();
    } else {
      connection.request(read, result -> ready.run());
    }
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    pool.requireUsable();
    int wanted = Client.position(invocation, pool.nodes(), server);
    if (wanted != server) {
      leave();
      server = wanted;
    }
    if (connection == null || connection.hasEnded()) {
      connection = pool.connect(server);
    }
    ClientProgramSession used = connection;
    used.request(invocation, result -> done.accept(completion(invocation, result, used.node())));
  }

  public static Completion completion(Op op, ClientProgramProtocol.Result result, String node) {
    if (result.type() == Op.Type.OK) {
      return new Completion(Op.Type.OK, result.historyValue(op), Map.of("node", node));
    }
    // A read without an answer changed nothing, whatever became of it.
    Op.Type type = StoreOperations.changes(StoreOperations.name(op)) ? result.type() : Op.Type.FAIL;
    String error = result.error().isEmpty() ? "no reason given" : result.error();
    return StoreOperations.ended(type, op, error, node);
  }

  /** Returns the program to the pool once it has answered the requests of all processes. */
  private void leave() {
    if (connection != null) {
      ClientProgramSession left = connection;
      left.whenIdle(() -> pool.giveBack(left));
      connection = null;
    }
  }

  /** Returns the program to the pool. */
  @Override
  public void close() {
    if (connection != null) {
      pool.giveBack(connection);
      connection = null;
    }
  }
}
