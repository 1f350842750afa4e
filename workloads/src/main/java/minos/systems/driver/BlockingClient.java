package minos.systems.driver;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import minos.cluster.Client;
import minos.history.Op;
import minos.systems.driver.ServerSession.Answer;
import minos.time.Time;

/**
 * A client with a blocking connection, and a thread for each open operation. It stays with one
 * server until that refuses an operation or breaks the connection.
 */
final class BlockingClient implements Client {
  private static final int REDIRECTS_MAX = 2;

  private final List<DriverSettings.Server> servers;
  private final List<String> nodes;
  private final StoreConnection.Opener opener;
  private final Time time;

  /** Platform threads: many database drivers would block all virtual threads before JDK 24. */
  private final ExecutorService threads;

  /** The position of the current server; like the session, it changes only on the event loop. */
  private int current;

  private ServerSession session;

  /**
   * @param process decides with which server it begins
   */
  BlockingClient(
      List<DriverSettings.Server> servers, StoreConnection.Opener opener, int process, Time time) {
    this.servers = servers;
    this.nodes = servers.stream().map(DriverSettings.Server::node).toList();
    this.opener = opener;
    this.current = process % servers.size();
    this.session = new ServerSession(servers.get(current), opener);
    this.time = time;
    this.threads =
        Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("client " + process).factory());
  }

  /** Performs a read, which connects and creates the tables of a SQL database. */
  @Override
  public void prepare(Op read, Runnable ready) {
    invoke(read, completion -> ready.run());
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    continueAt(Client.position(invocation, nodes, current));
    perform(invocation, REDIRECTS_MAX, done);
  }

  /**
   * Performs an operation and follows redirects, which are no retries because the first server did
   * nothing.
   */
  private void perform(Op op, int redirects, Consumer<Completion> done) {
    ServerSession used = session;
    offload(
        used,
        op,
        answer -> {
          Optional<Integer> next = answer.redirect().flatMap(this::serverAt);
          if (threads.isShutdown()) {
            done.accept(answer.completion());
          } else if (next.isPresent() && redirects > 0) {
            continueAt(next.get());
            perform(op, redirects - 1, done);
          } else {
            if (answer.shouldLeave() && used.equals(session)) {
              reconnect((current + 1) % servers.size());
            }
            done.accept(answer.completion());
          }
        });
  }

  private void offload(ServerSession used, Op op, Consumer<Answer> onLoop) {
    used.retain();
    threads.execute(() -> {
      try {
        Answer answer = used.perform(op);
        time.after(0, () -> onLoop.accept(answer));
      } catch (RuntimeException e) {
        // On the event loop it ends the run; here it would be lost.
        time.after(
            0,
            () -> {
              throw e;
            });
      } finally {
        used.release();
      }
    });
  }

  /**
   * Finds the server that a redirect names: by its port if no other server has that port, since the
   * host may have several addresses, otherwise by the whole address.
   */
  private Optional<Integer> serverAt(String address) {
    String port = address.substring(address.lastIndexOf(':') + 1);
    List<Integer> samePort = placesOf(server -> server.endsWith(":" + port));
    return samePort.size() == 1
        ? Optional.of(samePort.getFirst())
        : placesOf(address::equals).stream().findFirst();
  }

  private List<Integer> placesOf(Predicate<String> address) {
    return IntStream.range(0, servers.size())
        .filter(place -> address.test(servers.get(place).address()))
        .boxed()
        .toList();
  }

  private void continueAt(int server) {
    if (server != current) {
      reconnect(server);
    }
  }

  private void reconnect(int server) {
    threads.execute(session::release);
    current = server;
    session = new ServerSession(servers.get(server), opener);
  }

  @Override
  public void close() {
    threads.execute(session::release);
    threads.shutdown();
  }
}
