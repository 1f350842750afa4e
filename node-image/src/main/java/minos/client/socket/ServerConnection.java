package minos.client.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.function.BiConsumer;
import minos.client.ClientCore;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.raft.NodeId;
import minos.secure.Credentials;
import minos.wire.Frame;
import minos.wire.FrameStream;
import minos.wire.Outbox;

/** A client's connection to one server, opened with the first request. */
final class ServerConnection {

  private final NodeId server;
  private final InetSocketAddress address;
  private final Credentials credentials;
  private final BiConsumer<ServerConnection, ClientCore.Event> listener;
  private final Outbox outbox = new Outbox(/* maxFrames= */ 1024, /* maxBytes= */ 32L << 20);
  private final Thread writerThread;

  /**
   * Creates a connection without starting it.
   *
   * @param listener receives each response, then one disconnect event; runs on the connection's
   *     threads
   */
  ServerConnection(
      NodeId server,
      InetSocketAddress address,
      Credentials credentials,
      BiConsumer<ServerConnection, ClientCore.Event> listener) {
    this.server = server;
    this.address = address;
    this.credentials = credentials;
    this.listener = listener;
    this.writerThread = ClientSockets.threadBuilder("to-" + server).unstarted(this::run);
  }

  NodeId server() {
    return server;
  }

  void start() {
    writerThread.start();
  }

  /** Sends a request without blocking. */
  void send(ClientRequest request) {
    outbox.addDroppingOldest(new Frame.Ask(request));
  }

  /** Closes the connection; its threads end soon afterwards. */
  void close() {
    writerThread.interrupt();
  }

  private void run() {
    boolean connected = false;
    try (Socket socket = new Socket()) {
      FrameStream stream = ClientSockets.connect(socket, address, Optional.of(server), credentials);
      connected = true;
      Thread reader = ClientSockets.threadBuilder("from-" + server).start(() -> readLoop(stream));
      try {
        writeLoop(stream);
      } finally {
        stream.close();
        reader.join();
      }
    } catch (IOException | InterruptedException e) { // writeLoop ends only by an exception
      listener.accept(
          this,
          connected
              ? new ClientCore.Event.Disconnected(server, "connection lost")
              : new ClientCore.Event.Unreachable(server, String.valueOf(e.getMessage())));
    }
  }

  private void writeLoop(FrameStream stream) throws IOException, InterruptedException {
    while (true) {
      var frames = outbox.takeAll(ClientSockets.PING_INTERVAL.toNanos());
      if (frames.isEmpty()) {
        stream.write(new Frame.Ping());
      }
      for (Frame frame : frames) {
        stream.write(frame);
      }
      stream.flush();
    }
  }

  private void readLoop(FrameStream stream) {
    try {
      while (true) {
        Frame frame = stream.read(Frame.MAX_BYTES);
        if (frame instanceof Frame.Answer(ClientResponse response)) {
          listener.accept(this, new ClientCore.Event.Received(server, response));
        } else if (!(frame instanceof Frame.Pong)) {
          throw frame.unexpectedError();
        }
      }
    } catch (IOException e) {
      // The writing thread reports the reason.
    } finally {
      stream.close();
      writerThread.interrupt(); // the writer may be waiting for a frame
    }
  }
}
