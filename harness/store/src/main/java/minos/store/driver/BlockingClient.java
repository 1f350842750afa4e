package minos.store.driver;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import minos.cluster.Client;
import minos.history.Op;
import minos.store.driver.ServerSession.Answer;
import minos.time.Time;

/**
 * A client with one blocking connection per server, opened on demand, and one thread per pending
 * operation.
 */
public final class BlockingClient implements Client {
  private static final int REDIRECTS_MAX = 2;

  private final List<DriverSettings.Server> servers;
  private final List<String> nodes;
  private final StoreConnection.Opener opener;
  private final Time time;

  /** Platform threads, since a driver with native code would pin virtual threads. */
  private final ExecutorService threads;

  /** The index of the server for operations that name no node. */
  private final int defaultServer;

  /** The sessions (reference-counted connections) by server index; used only on the event loop. */
  private final Map<Integer, ServerSession> sessions = new HashMap<>();

  /**
   * Creates a client without connecting.
   *
   * @param process determines the client's default server
   */
  public BlockingClient(
      List<DriverSettings.Server> servers, StoreConnection.Opener opener, int process, Time time) {
    this.servers = servers;
    this.nodes = servers.stream().map(DriverSettings.Server::node).toList();
    this.opener = opener;
    this.defaultServer = process % servers.size();
    this.time = time;
    this.threads =
        Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("client " + process).factory());
  }

  /** Performs a read to open the connection and, for SQL, to create the tables. */
  @Override
  public void prepare(Op read, Runnable ready) {
    invoke(read, completion -> ready.run());
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    int serverIndex = Client.position(invocation, nodes, defaultServer);
    perform(serverIndex, invocation, REDIRECTS_MAX, done);
  }

  /**
   * Performs an operation and follows redirects. A redirect is not a retry, because the first
   * server did nothing.
   */
  private void perform(int serverIndex, Op op, int redirectsLeft, Consumer<Completion> done) {
    ServerSession session =
        sessions.computeIfAbsent(
            serverIndex, any -> new ServerSession(servers.get(serverIndex), opener));
    offload(
        session,
        op,
        answer -> {
          if (answer.shouldDisconnect()) {
            discard(serverIndex, session);
          }
          Optional<Integer> redirectTarget = answer.redirect().flatMap(this::indexOfServerAt);
          if (redirectTarget.isPresent() && redirectsLeft > 0 && !threads.isShutdown()) {
            perform(redirectTarget.get(), op, redirectsLeft - 1, done);
          } else {
            done.accept(answer.completion());
          }
        });
  }

  /** Drops the client's reference to a session, unless another operation has already done so. */
  private void discard(int serverIndex, ServerSession session) {
    if (sessions.remove(serverIndex, session)) {
      threads.execute(session::release);
    }
  }

  /** Performs the operation on a worker thread, then runs the callback on the event loop. */
  private void offload(ServerSession session, Op op, Consumer<Answer> callback) {
    session.retain();
    threads.execute(() -> {
      try {
        Answer answer = session.perform(op);
        time.after(0, () -> callback.accept(answer));
      } catch (RuntimeException e) {
        // Rethrow on the event loop, where the exception ends the run; on this thread it would be
        // lost.
        time.after(
            0,
            () -> {
              throw e;
            });
      } finally {
        session.release();
      }
    });
  }

  /**
   * Finds a redirect's target. Matches by port if the port is unique, since a host may have several
   * addresses. Otherwise matches the whole address.
   */
  private Optional<Integer> indexOfServerAt(String address) {
    String port = address.substring(address.lastIndexOf(':') + 1);
    List<Integer> samePort = indicesOf(candidate -> candidate.endsWith(":" + port));
    return samePort.size() == 1
        ? Optional.of(samePort.getFirst())
        : indicesOf(address::equals).stream().findFirst();
  }

  private List<Integer> indicesOf(Predicate<String> addressFilter) {
    return IntStream.range(0, servers.size())
        .filter(index -> addressFilter.test(servers.get(index).address()))
        .boxed()
        .toList();
  }

  @Override
  public void close() {
    sessions.values().forEach(session -> threads.execute(session::release));
    sessions.clear();
    threads.shutdown();
  }
}
