package minos.process.relay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import minos.time.BlockingWork;
import org.jspecify.annotations.Nullable;

/**
 * A port of the TCP relay that injects network faults. The port either accepts or refuses
 * connections. Thread-safe.
 */
final class RelayPort implements AutoCloseable {
  private static final int BACKLOG = 4096;

  private final InetSocketAddress address;
  private final Consumer<Socket> handler;

  /** A bound socket that never listens. It reserves the port while the listener is closed. */
  private final Socket reservation = new Socket();

  private @Nullable Listener listener;

  private record Listener(ServerSocket socket, CompletableFuture<?> acceptLoop) {}

  /**
   * Opens a port that accepts connections.
   *
   * @param handler runs on a separate thread for each connection
   */
  RelayPort(InetSocketAddress address, Consumer<Socket> handler) throws IOException {
    this.address = address;
    this.handler = handler;
    try {
      // Without Linux's socket diagnostics, the port listens all the time and needs no reservation.
      if (SocketDiagnostics.INSTANCE.isPresent()) {
        reservation.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        reservation.setReuseAddress(true); // connections of an earlier run may be in TIME_WAIT
        reservation.bind(address);
        reservation.setReuseAddress(false);
      }
      listen();
    } catch (IOException e) {
      reservation.close();
      throw e;
    }
  }

  int number() {
    return address.getPort();
  }

  synchronized void listen() throws IOException {
    if (listener != null || reservation.isClosed()) {
      return;
    }
    ServerSocket socket = new ServerSocket();
    try {
      if (reservation.isBound()) {
        socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
      }
      socket.bind(address, BACKLOG);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
    listener =
        new Listener(socket, CompletableFuture.runAsync(() -> accept(socket), BlockingWork::start));
  }

  private void accept(ServerSocket socket) {
    while (!socket.isClosed()) {
      try {
        Socket caller = socket.accept();
        BlockingWork.start(() -> handler.accept(caller));
      } catch (IOException e) {
        // The port was closed (which ends the loop), or the caller disconnected.
      }
    }
  }

  synchronized void stopListening() throws IOException {
    if (listener != null) {
      listener.socket().close();
      listener.acceptLoop().join(); // the kernel listens until accept() has returned
      listener = null;
    }
  }

  @Override
  public synchronized void close() throws IOException {
    reservation.close();
    stopListening();
  }
}
