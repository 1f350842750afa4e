package minos.store.client;

import java.util.Map;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.history.Op;
import minos.store.request.ClientProgramProtocol;
import minos.store.request.StoreOperations;
import org.jspecify.annotations.Nullable;

/**
 * A client that passes each operation to the user's client program, even while earlier operations
 * are pending. It keeps the same program as long as its operations go to the same server.
 */
public final class ExternalProgramClient implements Client {

  private final ClientProgramPool pool;
  private int server;

  private @Nullable ClientProgramSession session;

  /**
   * Creates a client and takes a program from the pool.
   *
   * @param server the index of the server to use first
   */
  public ExternalProgramClient(ClientProgramPool pool, int server) {
    this.pool = pool;
    this.server = server % pool.nodes().size();
    // Connect now, since a driver may need seconds to load.
    this.session = pool.acquire(this.server);
  }

  @Override
  public void prepare(Op read, Runnable ready) {
    if (session == null || session.hasEnded()) {
      ready.run();
    } else {
      session.send(read, result -> ready.run());
    }
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    pool.requireUsable();
    int targetServer = Client.position(invocation, pool.nodes(), server);
    if (targetServer != server) {
      releaseWhenIdle();
      server = targetServer;
    }
    if (session == null || session.hasEnded()) {
      session = pool.acquire(server);
    }
    ClientProgramSession currentSession = session;
    currentSession.send(
        invocation, result -> done.accept(completion(invocation, result, currentSession.node())));
  }

  public static Completion completion(Op op, ClientProgramProtocol.Result result, String node) {
    if (result.type() == Op.Type.OK) {
      return new Completion(Op.Type.OK, result.historyValue(op), Map.of("node", node));
    }
    // A read changes nothing, so an unanswered read counts as failed.
    Op.Type type =
        StoreOperations.mayChangeState(StoreOperations.name(op)) ? result.type() : Op.Type.FAIL;
    String error = result.error().isEmpty() ? "no reason given" : result.error();
    return StoreOperations.errorCompletion(type, op, error, node);
  }

  /** Returns the program to the pool once it has answered the requests of all processes. */
  private void releaseWhenIdle() {
    if (session != null) {
      ClientProgramSession oldSession = session;
      oldSession.whenIdle(() -> pool.release(oldSession));
      session = null;
    }
  }

  /** Returns the program to the pool. */
  @Override
  public void close() {
    if (session != null) {
      pool.release(session);
      session = null;
    }
  }
}
