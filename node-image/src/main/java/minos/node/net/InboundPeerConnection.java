package minos.node.net;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import minos.bytes.MalformedBytesException;
import minos.raft.NodeId;
import minos.wire.Frame;
import minos.wire.FrameStream;
import minos.wire.Outbox;

/** Receives messages over a connection that a peer has opened; replies go over another one. */
final class InboundPeerConnection implements Transport.Receiver {
  /** The time after which a silent connection is closed; peers send five pings per second. */
  private static final int IDLE_TIMEOUT_MILLIS = 1500;

  private final Frame.Caller peer;
  private final InboundHandler inbound;
  private final AtomicBoolean detached;
  private final Consumer<String> log;
  private final Consumer<InboundPeerConnection> onClosed;
  private final Outbox pongs = new Outbox(1, 1);
  private final Transport transport;

  InboundPeerConnection(
      Frame.Caller peer,
      FrameStream stream,
      NetworkResources network,
      InboundHandler inbound,
      Consumer<String> log,
      Consumer<InboundPeerConnection> onClosed)
      throws IOException {
    this.peer = peer;
    this.inbound = inbound;
    this.detached = network.detached();
    this.log = log;
    this.onClosed = onClosed;
    this.transport =
        network.reactor().transport(stream, pongs, Frame.MAX_BYTES, IDLE_TIMEOUT_MILLIS, this);
  }

  NodeId peer() {
    return peer.id();
  }

  void start() {
    transport.start();
  }

  @Override
  public void received(Frame next) throws IOException {
    if (detached.get()) {
      throw new IOException("detached");
    }
    if (next instanceof Frame.Peer frame) {
      inbound.received(peer, frame);
    } else if (next instanceof Frame.Ping) {
      pongs.addDroppingOldest(new Frame.Pong());
      transport.flush();
    } else {
      throw next.unexpected();
    }
  }

  @Override
  public void ended(IOException why) {
    onClosed.accept(this);
    if (why instanceof MalformedBytesException) {
      log.accept("closed the connection from " + peer.id() + ": " + why.getMessage());
    }
  }

  void close() {
    transport.close();
  }
}
