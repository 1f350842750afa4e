package minos.client.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.raft.NodeId;
import minos.secure.Credentials;
import minos.wire.Frame;
import minos.wire.FrameStream;
import minos.wire.Outbox;
import minos.wire.TrafficCounters;

/** A client's connection to one server, opened with the first request. */
final class ServerConnection {
  /** Receives the events of a connection, on its threads. */
  interface Listener {
    void received(ServerConnection from, ClientResponse response);

    /**
     * Called if the connection could not be made, so that no request has arrived. The last call.
     */
    void unreachable(ServerConnection to, String why);

    /** Called when the connection breaks; requests may have arrived. The last call. */
    void broken(ServerConnection from, String why);
  }

  private static final int CONNECT_MILLIS = 1000;
  private static final int BUFFER_BYTES = 64 << 10;

  /**
   * The time after which an idle client sends a ping, since servers close a connection that is
   * silent for half a minute.
   */
  private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Servers answer pings, so a connection that is silent for this long is dead. */
  private static final int SILENCE_MILLIS = 12_000;

  private final NodeId server;
  private final Supplier<InetSocketAddress> address;
  private final Credentials credentials;
  private final Listener listener;
  private final Outbox outbox = new Outbox(1024, 32L << 20);
  private final Thread thread;

  ServerConnection(
      NodeId server,
      Supplier<InetSocketAddress> address,
      Credentials credentials,
      Listener listener) {
    this.server = server;
    this.address = address;
    this.credentials = credentials;
    this.listener = listener;
    this.thread = SocketThreads.named("to-" + server).unstarted(this::run);
  }

  NodeId server() {
    return server;
  }

  void start() {
    thread.start();
  }

  /** Sends a request without blocking. */
  void send(ClientRequest request) {
    outbox.addNewest(new Frame.Ask(request));
  }

  /** Closes the connection; its threads end soon afterwards. */
  void close() {
    thread.interrupt();
  }

  private void run() {
    boolean connected = false;
    try (Socket socket = new Socket()) {
      socket.setTcpNoDelay(true);
      socket.connect(address.get(), CONNECT_MILLIS);
      socket.setSoTimeout(SILENCE_MILLIS);
      Socket trusted = credentials.toServer(socket, Optional.of(server.name()));
      FrameStream stream = new FrameStream(trusted, socket, BUFFER_BYTES, new TrafficCounters());
      stream.write(new Frame.Hello(Optional.empty(), Optional.of(server), credentials.token()));
      connected = true;
      Thread reader = SocketThreads.named("from-" + server).start(() -> read(stream));
      try {
        pump(stream);
      } finally {
        stream.close();
        reader.join();
      }
    } catch (IOException | InterruptedException e) {
      if (connected) {
        listener.broken(this, "connection lost");
      } else {
        listener.unreachable(this, String.valueOf(e.getMessage()));
      }
    }
  }

  private void pump(FrameStream stream) throws IOException, InterruptedException {
    while (true) {
      var frames = outbox.takeAll(PING_NANOS);
      if (frames.isEmpty()) {
        stream.write(new Frame.Ping());
      }
      for (Frame frame : frames) {
        stream.write(frame);
      }
      stream.flush();
    }
  }

  private void read(FrameStream stream) {
    try {
      while (true) {
        Frame frame = stream.read(Frame.MAX_BYTES);
        if (frame instanceof Frame.Answer(ClientResponse response)) {
          listener.received(this, response);
        } else if (!(frame instanceof Frame.Pong)) {
          throw frame.unexpected();
        }
      }
    } catch (IOException e) {
      // The writing thread reports the reason.
    } finally {
      stream.close();
      thread.interrupt(); // it may be waiting for a frame to write
    }
  }
}
