package minos.process.relay;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import minos.time.Time;

/** One direction of a relayed connection: delivers data in order, with delays. */
final class RelayedStream {
  private static final int CHUNK_BYTES = 1 << 16;

  /** The maximum number of bytes in transit; when it is reached, the sender has to wait. */
  private static final int ROOM_BYTES = 1 << 22;

  private final TcpRelay relay;
  private final Time time;
  private final Socket from;
  private final Socket to;
  private final int source;
  private final int target;
  private final RelayedMessageLog log;
  private final RelayedMessageNamer names = new RelayedMessageNamer();
  private final DelayQueue<DelayedChunk> underWay = new DelayQueue<>();
  private final Semaphore room = new Semaphore(ROOM_BYTES);

  /**
   * @param source index of the sending node
   */
  RelayedStream(
      TcpRelay relay,
      Time time,
      Socket from,
      Socket to,
      int source,
      int target,
      RelayedMessageLog log) {
    this.log = log;
    this.relay = relay;
    this.time = time;
    this.from = from;
    this.to = to;
    this.source = source;
    this.target = target;
  }

  /** A part of the stream; empty for its end. */
  private static final class DelayedChunk implements Delayed {
    private final Time time;
    private final long due;
    private final byte[] bytes;

    /** Whether the stream ended with a reset. */
    private final boolean broken;

    /** The id of the message that begins with this part, see {@link RelayedMessageLog}. */
    private final long message;

    DelayedChunk(Time time, long due, byte[] bytes, boolean broken, long message) {
      this.message = message;
      this.time = time;
      this.due = due;
      this.bytes = bytes;
      this.broken = broken;
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(due - time.nanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(due, ((DelayedChunk) other).due);
    }
  }

  void start() {
    Thread.ofVirtual().start(this::read);
    Thread.ofVirtual().start(this::write);
  }

  private void read() {
    byte[] buffer = new byte[CHUNK_BYTES];
    long due = 0;
    try {
      InputStream in = from.getInputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        long message = log.sent(source, target, names.of(buffer, count));
        OptionalLong travel = relay.travel(source, target, count);
        if (travel.isEmpty()) {
          log.ended(message, source, target, "lost");
          swallow(in, buffer);
          return;
        }
        due = Math.max(due + 1, time.nanos() + travel.getAsLong());
        room.acquire(count);
        underWay.add(new DelayedChunk(time, due, Arrays.copyOf(buffer, count), false, message));
      }
      underWay.add(end(due, false));
    } catch (IOException e) {
      underWay.add(end(due, true));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private DelayedChunk end(long due, boolean broken) {
    long next = Math.max(due + 1, time.nanos());
    return new DelayedChunk(time, next, new byte[0], broken, RelayedMessageLog.NONE);
  }

  /** Discards the rest of the stream; the receiver does not even notice its end. */
  private static void swallow(InputStream in, byte[] buffer) {
    try {
      while (in.read(buffer) >= 0) {}
    } catch (IOException e) {
      // The receiver does not notice this either.
    }
  }

  private void write() {
    try {
      OutputStream out = to.getOutputStream();
      while (true) {
        DelayedChunk next = underWay.take();
        if (!relay.awaitPassage(source, target) || next.broken) {
          log.ended(next.message, source, target, "cut");
          break;
        }
        if (next.bytes.length == 0) {
          to.shutdownOutput();
          if (from.isOutputShutdown()) {
            relay.close(from, to); // Both directions have ended.
          }
          return;
        }
        log.ended(next.message, source, target, "arrived");
        out.write(next.bytes);
        room.release(next.bytes.length);
      }
    } catch (IOException e) {
      // The receiver has gone; the reset below notifies the sender.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    reset(from);
    reset(to);
    relay.close(from, to);
  }

  /** Closes a connection with a reset. */
  static void reset(Socket socket) {
    try {
      socket.setSoLinger(true, 0);
      socket.close();
    } catch (IOException e) {
      // It is closed already.
    }
  }
}
