package minos.node.net;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import minos.bytes.MalformedBytesException;
import minos.raft.NodeId;
import minos.wire.Frame;
import minos.wire.FrameStream;
import minos.wire.Outbox;

/**
 * Receives messages on a connection opened by a peer. Only pongs go back on it; Raft replies use a
 * separate connection.
 */
final class InboundPeerConnection implements Transport.Receiver {
  /** The time after which a silent connection is closed; peers send five pings per second. */
  private static final int IDLE_TIMEOUT_MILLIS = 1500;

  private final Frame.Caller peer;
  private final InboundHandler handler;

  /** Set while an operator has isolated this server from its peers. */
  private final AtomicBoolean detachedFromPeers;

  private final Consumer<String> log;
  private final Consumer<InboundPeerConnection> onClosed;
  private final Outbox pongs = new Outbox(/* maxFrames= */ 1, /* maxBytes= */ 1);
  private final Transport transport;

  InboundPeerConnection(
      Frame.Caller peer,
      FrameStream stream,
      NetworkResources network,
      InboundHandler handler,
      Consumer<String> log,
      Consumer<InboundPeerConnection> onClosed)
      throws IOException {
    this.peer = peer;
    this.handler = handler;
    this.detachedFromPeers = network.detachedFromPeers();
    this.log = log;
    this.onClosed = onClosed;
    this.transport =
        network.reactor().newTransport(stream, pongs, Frame.MAX_BYTES, IDLE_TIMEOUT_MILLIS, this);
  }

  NodeId peer() {
    return peer.id();
  }

  void start() {
    transport.start();
  }

  @Override
  public void onFrame(Frame received) throws IOException {
    if (detachedFromPeers.get()) {
      throw new IOException("detached");
    }
    if (received instanceof Frame.Peer peerMessage) {
      handler.onMessage(peer, peerMessage);
    } else if (received instanceof Frame.Ping) {
      pongs.addDroppingOldest(new Frame.Pong());
      transport.flush();
    } else {
      throw received.unexpectedError();
    }
  }

  @Override
  public void onClosed(IOException cause) {
    onClosed.accept(this);
    if (cause instanceof MalformedBytesException) {
      log.accept("closed the connection from " + peer.id() + ": " + cause.getMessage());
    }
  }

  void close() {
    transport.close();
  }
}
