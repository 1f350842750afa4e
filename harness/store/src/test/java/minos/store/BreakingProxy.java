package minos.store;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Passes connections on to a server on loopback, and breaks them after a number of bytes in either
 * direction.
 */
final class BreakingProxy implements AutoCloseable {
  enum Break {
    /** The connection ends, but the server goes on. */
    CUT,
    /** It ends, and no other one is accepted. */
    KILL,
    /** The rest arrives only after {@link #drain}. */
    DELAY
  }

  /** More than any exchange has. H2 answers the end of its input with errors, again and again. */
  private static final int BYTES_MAX = 20_000;

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final int target;
  private final Break how;
  private final AtomicLong left = new AtomicLong(Long.MAX_VALUE);
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final List<Socket> clients = new CopyOnWriteArrayList<>();
  private final List<Thread> answers = new CopyOnWriteArrayList<>();

  BreakingProxy(int target, Break how) throws IOException {
    this.target = target;
    this.how = how;
    Thread.ofVirtual().start(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  void breakAfter(long bytes) {
    left.set(bytes);
  }

  /** The bytes that may still pass. */
  long left() {
    return left.get();
  }

  private void accept() {
    try {
      while (!listener.isClosed()) {
        Socket client = listener.accept();
        if (listener.isClosed()) {
          // Closing does not stop a thread that is accepting, and a killed server answers nobody.
          client.close();
          return;
        }
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
        clients.add(client);
        Thread.ofVirtual().start(() -> pump(client, server, client));
        answers.add(Thread.ofVirtual().start(() -> answer(server, client)));
      }
    } catch (IOException e) {
      // It was closed.
    }
  }

  private void answer(Socket server, Socket client) {
    try (server) {
      pump(server, client, client);
    } catch (IOException e) {
      // It is closed already.
    }
  }

  private void pump(Socket from, Socket to, Socket client) {
    byte[] bytes = new byte[1 << 14];
    try {
      int total = 0;
      for (int length;
          total < BYTES_MAX && (length = from.getInputStream().read(bytes)) > 0;
          total += length) {
        long allowed = left.getAndAdd(-length);
        boolean breaks = allowed >= 0 && allowed < length;
        int first = breaks ? (int) allowed : length;
        to.getOutputStream().write(bytes, 0, first);
        if (breaks && how != Break.DELAY) {
          end(client);
          break;
        }
        if (breaks && released.join()) {
          to.getOutputStream().write(bytes, first, length - first);
        }
      }
    } catch (IOException e) {
      // The other side has left.
    }
    try {
      to.shutdownOutput();
    } catch (IOException e) {
      // It is closed already.
    }
  }

  private void end(Socket client) throws IOException {
    if (how == Break.KILL) {
      listener.close();
    }
    client.close();
  }

  /** Delivers what was delayed, and waits until the server has done all that it will ever do. */
  void drain() throws IOException, InterruptedException {
    released.complete(true);
    listener.close();
    for (Socket client : clients) {
      if (!client.isClosed()) {
        client.shutdownInput();
      }
    }
    for (Thread thread : answers) {
      thread.join();
    }
  }

  @Override
  public void close() throws IOException {
    released.complete(true);
    listener.close();
    for (Socket client : clients) {
      client.close();
    }
  }
}
