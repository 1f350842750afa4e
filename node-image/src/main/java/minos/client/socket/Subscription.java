package minos.client.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import minos.bytes.MalformedBytesException;
import minos.client.SubscriptionEnd;
import minos.raft.Entry;
import minos.secure.Credentials;
import minos.wire.Frame;
import minos.wire.FrameStream;
import minos.wire.TrafficCounters;

/**
 * Receives the committed entries of a cluster from a given index on: each once, in order, without
 * gaps, while the connection lasts. Any server can send them, leader or not. After the end, a new
 * subscription from {@link #next} on, at any server, continues where this one stopped.
 */
public final class Subscription implements AutoCloseable {
  /** Receives the entries, on the subscription's thread. */
  public interface Listener {
    /**
     * Called with the next entry; must return soon, since a server ends the subscription of a
     * client that does not read for ten seconds.
     */
    void committed(DecodedLogEntry entry);

    /** Called last, unless the subscriber itself has closed the subscription. */
    void ended(End why);
  }

  /** Why a subscription ended. */
  public sealed interface End {
    /** The requested entries are no longer in the server's log, which begins with this index. */
    record Compacted(long first) implements End {}

    /** The server dropped this subscriber because it did not read fast enough. */
    record TooSlow() implements End {}

    /** The connection failed. */
    record Lost(String why) implements End {}
  }

  private static final int CONNECT_MILLIS = 1000;
  private static final long PING_SECONDS = 5;

  /** Servers answer pings, so a connection that is silent for this long is dead. */
  private static final int SILENCE_MILLIS = 12_000;

  private static final int BUFFER_BYTES = 64 << 10;

  private final InetSocketAddress server;
  private final Credentials credentials;
  private final Listener listener;
  private final Thread thread;
  private final Socket socket = new Socket();
  private volatile long next;
  private volatile boolean closed;

  private Subscription(
      InetSocketAddress server, Credentials credentials, long from, Listener listener) {
    this.credentials = credentials;
    this.server = server;
    this.listener = listener;
    this.next = from;
    this.thread = SocketThreads.named("subscription").unstarted(this::run);
  }

  /**
   * Subscribes without blocking.
   *
   * @param server its address
   * @param credentials what this side shows
   * @param from index of the first entry, at least 1; it may not exist yet
   */
  public static Subscription open(
      InetSocketAddress server, Credentials credentials, long from, Listener listener) {
    if (from < 1) {
      throw new IllegalArgumentException("log sequence numbers start at 1, not " + from);
    }
    Subscription subscription = new Subscription(server, credentials, from, listener);
    subscription.thread.start();
    return subscription;
  }

  /** The index of the next entry. */
  public long next() {
    return next;
  }

  /**
   * Ends the subscription; the listener may still receive one entry, but {@code ended} is not
   * called.
   */
  @Override
  public void close() {
    closed = true;
    hangUp();
  }

  private void hangUp() {
    try {
      socket.close();
    } catch (IOException e) {
      // The connection is closed in any case.
    }
  }

  private void run() {
    End end = connectAndListen();
    if (!closed) {
      listener.ended(end);
    }
  }

  private End connectAndListen() {
    try (socket) {
      socket.connect(server, CONNECT_MILLIS);
      socket.setSoTimeout(SILENCE_MILLIS);
      Socket trusted = credentials.toServer(socket, Optional.empty());
      FrameStream stream = new FrameStream(trusted, socket, BUFFER_BYTES, new TrafficCounters());
      stream.write(new Frame.Hello(Optional.empty(), Optional.empty(), credentials.token()));
      stream.write(new Frame.Subscribe(next));
      stream.flush();
      Thread pings = SocketThreads.named("subscription-pings").start(() -> ping(stream));
      try {
        return listen(stream);
      } finally {
        pings.interrupt();
      }
    } catch (IOException e) {
      return new End.Lost(String.valueOf(e.getMessage()));
    }
  }

  private End listen(FrameStream stream) throws IOException {
    while (true) {
      switch (stream.read(Frame.MAX_BYTES)) {
        case Frame.Committed batch -> take(batch);
        case Frame.SubscriptionEnded(SubscriptionEnd.Compacted(long first)) -> {
          return new End.Compacted(first);
        }
        case Frame.SubscriptionEnded(SubscriptionEnd.TooSlow(long resume)) -> {
          return new End.TooSlow();
        }
        case Frame.Pong() -> {}
        case Frame.Hello f -> throw f.unexpected();
        case Frame.Ping f -> throw f.unexpected();
        case Frame.Peer f -> throw f.unexpected();
        case Frame.Ask f -> throw f.unexpected();
        case Frame.Answer f -> throw f.unexpected();
        case Frame.Admin f -> throw f.unexpected();
        case Frame.AdminAnswer f -> throw f.unexpected();
        case Frame.Subscribe f -> throw f.unexpected();
      }
    }
  }

  private void take(Frame.Committed batch) throws MalformedBytesException {
    for (Entry entry : batch.entries()) {
      if (closed) {
        return;
      }
      if (entry.index() != next) {
        throw new MalformedBytesException("received entry " + entry.index() + ", expected " + next);
      }
      listener.committed(DecodedLogEntry.of(entry));
      next = entry.index() + 1;
    }
  }

  private static void ping(FrameStream stream) {
    try {
      while (true) {
        TimeUnit.SECONDS.sleep(PING_SECONDS);
        stream.write(new Frame.Ping());
        stream.flush();
      }
    } catch (IOException | InterruptedException e) {
      // The reading thread reports the reason.
    }
  }
}
