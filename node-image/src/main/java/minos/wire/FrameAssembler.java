package minos.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import minos.bytes.MalformedBytesException;

/** Assembles frames from bytes as they arrive, on one thread. Uses no memory between frames. */
public final class FrameAssembler {
  /** Receives complete frames. */
  public interface Sink {
    /**
     * @throws IOException to accept no more frames
     */
    void take(Frame frame) throws IOException;
  }

  /** Longer frames count towards the shared memory budget. */
  private static final int FREE_BYTES = 8 << 10;

  private static final byte[] NOTHING = {};

  private final int maxBytes;
  private final FrameStream.MemoryBudget budget;
  private final TrafficCounters traffic;
  private byte[] begun = NOTHING;
  private int size;
  private int held;

  /**
   * @param maxBytes longest frame to accept
   */
  FrameAssembler(int maxBytes, FrameStream.MemoryBudget budget, TrafficCounters traffic) {
    this.maxBytes = maxBytes;
    this.budget = budget;
    this.traffic = traffic;
  }

  /**
   * Adds received bytes, and passes on all frames that are complete.
   *
   * @throws MalformedBytesException if they are no valid frame, or one that is too long
   * @throws IOException if the sink accepts no more, or the memory budget is used up
   */
  public void take(ByteBuffer bytes, Sink sink) throws IOException {
    while (bytes.hasRemaining()) {
      if (size == 0 && bytes.remaining() >= Integer.BYTES) {
        int length = checked(bytes.getInt(bytes.position()), maxBytes);
        if (length <= bytes.remaining() - Integer.BYTES) {
          byte[] whole = new byte[length];
          bytes.getInt();
          bytes.get(whole);
          hand(whole, sink);
          continue;
        }
      }
      goOn(bytes, sink);
    }
  }

  static int checked(int length, int maxBytes) throws MalformedBytesException {
    if (length <= 0 || length > maxBytes) {
      throw new MalformedBytesException(
          "invalid frame length " + length + "; allowed are 1 to " + maxBytes + " bytes");
    }
    return length;
  }

  /** Continues a frame that arrives in several parts. */
  private void goOn(ByteBuffer bytes, Sink sink) throws IOException {
    fill(bytes, Integer.BYTES);
    if (size < Integer.BYTES) {
      return;
    }
    int length = checked(ByteBuffer.wrap(begun).getInt(), maxBytes);
    if (length > FREE_BYTES && held == 0) {
      budget.reserve(length);
      held = length;
    }
    fill(bytes, Integer.BYTES + length);
    if (size == Integer.BYTES + length) {
      byte[] whole = Arrays.copyOfRange(begun, Integer.BYTES, size);
      begun = NOTHING;
      size = 0;
      budget.release(held);
      held = 0;
      hand(whole, sink);
    }
  }

  private void hand(byte[] whole, Sink sink) throws IOException {
    traffic.received().add(Integer.BYTES + whole.length);
    sink.take(FrameCodec.decode(whole));
  }

  /**
   * Copies received bytes to a buffer that grows only as bytes arrive, so a false length claims no
   * memory.
   */
  private void fill(ByteBuffer bytes, int wanted) {
    int more = Math.min(Math.max(0, wanted - size), bytes.remaining());
    if (size + more > begun.length) {
      begun = Arrays.copyOf(begun, Math.min(wanted, Math.max(2 * begun.length, size + more)));
    }
    bytes.get(begun, size, more);
    size += more;
  }
}
