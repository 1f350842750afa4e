package minos.node.net;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import minos.bytes.MalformedBytesException;
import minos.client.ServerAdminRequest;
import minos.wire.Frame;
import minos.wire.FrameSizeEstimate;
import minos.wire.FrameStream;
import minos.wire.Outbox;

/** A client's connection, after the handshake. */
final class ClientConnection implements Transport.Receiver, FrameStream.MemoryBudget {
  /**
   * The time after which a silent client is disconnected; clients send a ping at least every ten
   * seconds.
   */
  private static final int IDLE_TIMEOUT_MILLIS = 30_000;

  /** The value of {@link #reservedBytes} once the connection is closed. */
  private static final long CLOSED = -1;

  private final ConnectedClients clients;
  private final InboundHandler handler;
  private final FlushBatcher flushBatcher;
  private final Consumer<String> log;
  private final Outbox outbox = new Outbox(/* maxFrames= */ 1024, /* maxBytes= */ 32L << 20);
  private final Transport transport;
  private final SubscriptionSender subscription;

  /** The memory that this client's incoming and outgoing frames take from the shared budget. */
  private final AtomicLong reservedBytes = new AtomicLong();

  private volatile long lastRequestNanos = System.nanoTime();

  /**
   * Creates the connection without starting it.
   *
   * @param log receives the reason if a client error closes the connection
   */
  ClientConnection(
      FrameStream stream,
      NetworkResources network,
      ConnectedClients clients,
      InboundHandler handler,
      Consumer<String> log)
      throws IOException {
    this.clients = clients;
    this.handler = handler;
    this.flushBatcher = network.flushBatcher();
    this.log = log;
    this.subscription = new SubscriptionSender(handler, this::send, System::nanoTime);
    stream.setMemoryBudget(this);
    this.transport =
        network
            .reactor()
            .newTransport(stream, outbox, Frame.MAX_REQUEST_BYTES, IDLE_TIMEOUT_MILLIS, this);
  }

  void start() {
    clients.add(this);
    transport.start();
  }

  @Override
  public void onFrame(Frame frame) throws IOException {
    dispatch(frame);
    boolean keepsConnection = subscription.checkProgress();
    if (!keepsConnection) {
      throw new MalformedBytesException("the subscriber does not read its entries");
    }
  }

  private void dispatch(Frame frame) throws MalformedBytesException {
    switch (frame) {
      case Frame.Ask clientRequest -> {
        lastRequestNanos = System.nanoTime();
        handler.onRequest(clientRequest, response -> send(new Frame.Answer(response)));
      }
      case Frame.Ping() -> send(new Frame.Pong());
      case Frame.Admin(ServerAdminRequest request) ->
          handler.onRequest(request, response -> send(new Frame.AdminAnswer(response)));
      case Frame.Subscribe subscribe -> {
        boolean isAccepted = subscription.subscribe(subscribe.from());
        if (!isAccepted) {
          throw subscribe.unexpectedError();
        }
      }
      case Frame.Hello unexpected -> throw unexpected.unexpectedError();
      case Frame.Pong unexpected -> throw unexpected.unexpectedError();
      case Frame.Peer unexpected -> throw unexpected.unexpectedError();
      case Frame.Answer unexpected -> throw unexpected.unexpectedError();
      case Frame.AdminAnswer unexpected -> throw unexpected.unexpectedError();
      case Frame.Committed unexpected -> throw unexpected.unexpectedError();
      case Frame.SubscriptionEnded unexpected -> throw unexpected.unexpectedError();
    }
  }

  private void send(Frame frame) {
    boolean isQueued =
        clients.tryReserve(this, FrameSizeEstimate.bytes(frame)) && outbox.add(frame);
    if (!isQueued) {
      close(); // the client sends requests, but does not read the responses
    }
    flushBatcher.frameAdded(transport);
  }

  @Override
  public void onWritten(List<Frame> frames) {
    long bytes = 0;
    for (Frame frame : frames) {
      bytes += FrameSizeEstimate.bytes(frame);
    }
    clients.release(this, bytes);
    subscription.onWritten(frames);
  }

  @Override
  public void onClosed(IOException cause) {
    subscription.close();
    clients.remove(this);
    if (cause instanceof MalformedBytesException) {
      log.accept(cause.getMessage());
    }
  }

  @Override
  public void reserve(long bytes) throws IOException {
    if (!clients.tryReserve(this, bytes)) {
      throw new IOException("no memory for a frame of " + bytes + " bytes");
    }
  }

  @Override
  public void release(long bytes) {
    clients.release(this, bytes);
  }

  /**
   * Adds to this client's reserved bytes.
   *
   * @return false if the connection is closed
   */
  boolean tryAddReservedBytes(long bytes) {
    long before =
        reservedBytes.getAndUpdate(current -> current == CLOSED ? CLOSED : current + bytes);
    return before != CLOSED;
  }

  /** Marks this client's memory counter as closed, and returns the bytes still reserved. */
  long stopAccounting() {
    return Math.max(0, reservedBytes.getAndSet(CLOSED));
  }

  long reservedBytes() {
    return Math.max(0, reservedBytes.get());
  }

  long lastRequestNanos() {
    return lastRequestNanos;
  }

  void close() {
    transport.close();
  }
}
