package minos.client.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import minos.bytes.MalformedBytesException;
import minos.client.SubscriptionEnd;
import minos.raft.Entry;
import minos.secure.Credentials;
import minos.wire.Frame;
import minos.wire.FrameStream;

/**
 * Streams a cluster's committed entries from a given index, in order and without gaps or
 * duplicates. Any server can send them, leader or not. If the connection ends, a new subscription
 * can resume at any server. Not thread-safe.
 */
public final class Subscription implements AutoCloseable {
  /** The next entry is no longer in the server's log. */
  public static final class CompactedException extends IOException {
    CompactedException(long nextIndex, long first) {
      super("entry " + nextIndex + " is no longer in the log, which begins at " + first);
    }
  }

  private final FrameStream stream;
  private final Thread pingThread;
  private final Deque<Entry> received = new ArrayDeque<>();
  private long nextIndex;

  private Subscription(FrameStream stream, long firstIndex) {
    this.stream = stream;
    this.nextIndex = firstIndex;
    this.pingThread = Thread.ofVirtual().name("subscription-pings").start(() -> ping(stream));
  }

  /**
   * Connects to a server and subscribes.
   *
   * @param firstIndex the index of the first entry, at least 1; the entry need not exist yet
   */
  public static Subscription open(
      InetSocketAddress server, Credentials credentials, long firstIndex) throws IOException {
    if (firstIndex < 1) {
      throw new IllegalArgumentException("log sequence numbers start at 1, not " + firstIndex);
    }
    Socket socket = SocketChannel.open().socket(); // so that an interrupt ends a read
    try {
      FrameStream stream =
          ClientSockets.connect(
              socket, server, /* expectedServer= */ Optional.empty(), credentials);
      stream.write(new Frame.Subscribe(firstIndex));
      stream.flush();
      return new Subscription(stream, firstIndex);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Waits for the next entry. A server ends the subscription of a client that does not read for ten
   * seconds.
   *
   * @throws IOException if the subscription has ended, or the thread was interrupted
   */
  public DecodedLogEntry take() throws IOException {
    while (received.isEmpty()) {
      Frame frame = stream.read(Frame.MAX_BYTES);
      if (frame instanceof Frame.Committed(List<Entry> entries)) {
        received.addAll(entries);
      } else if (frame instanceof Frame.SubscriptionEnded(SubscriptionEnd why)) {
        throw switch (why) {
          case SubscriptionEnd.Compacted(long firstIndexInLog) ->
              new CompactedException(nextIndex, firstIndexInLog);
          case SubscriptionEnd.TooSlow slow -> new IOException("this client was too slow");
        };
      } else if (!(frame instanceof Frame.Pong)) {
        throw frame.unexpectedError();
      }
    }
    Entry entry = received.removeFirst();
    if (entry.index() != nextIndex) {
      throw new MalformedBytesException(
          "received entry " + entry.index() + ", expected " + nextIndex);
    }
    nextIndex++;
    return DecodedLogEntry.of(entry);
  }

  @Override
  public void close() {
    pingThread.interrupt();
    stream.close();
  }

  private static void ping(FrameStream stream) {
    try {
      while (true) {
        Thread.sleep(ClientSockets.PING_INTERVAL);
        stream.write(new Frame.Ping());
        stream.flush();
      }
    } catch (IOException | InterruptedException e) {
      // The reading thread reports the reason.
    }
  }
}
