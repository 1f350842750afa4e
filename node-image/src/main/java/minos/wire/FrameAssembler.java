package minos.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import minos.bytes.MalformedBytesException;
import org.jspecify.annotations.Nullable;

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
    for (Frame frame = next(bytes); frame != null; frame = next(bytes)) {
      sink.take(frame);
    }
  }

  /** Takes bytes up to the end of the next frame; returns null if they end before it. */
  @Nullable Frame next(ByteBuffer bytes) throws IOException {
    if (size > 0 || !holdsFrame(bytes)) {
      return goOn(bytes);
    }
    byte[] whole = new byte[checked(bytes.getInt())];
    bytes.get(whole);
    return decode(whole);
  }

  /** Whether the bytes begin with a whole frame. */
  static boolean holdsFrame(ByteBuffer bytes) {
    int content = bytes.remaining() - Integer.BYTES;
    return content >= 0 && content >= bytes.getInt(bytes.position());
  }

  /** Whether the length of a frame has arrived, but not all of its content. */
  boolean isInsideFrame() {
    return size >= Integer.BYTES;
  }

  private int checked(int length) throws MalformedBytesException {
    if (length <= 0 || length > maxBytes) {
      throw new MalformedBytesException(
          "invalid frame length " + length + "; allowed are 1 to " + maxBytes + " bytes");
    }
    return length;
  }

  /** Continues a frame that arrives in several parts. */
  private @Nullable Frame goOn(ByteBuffer bytes) throws IOException {
    fill(bytes, Integer.BYTES);
    if (!isInsideFrame()) {
      return null;
    }
    int length = checked(ByteBuffer.wrap(begun).getInt());
    if (length > FREE_BYTES && held == 0) {
      budget.reserve(length);
      held = length;
    }
    fill(bytes, Integer.BYTES + length);
    if (size < Integer.BYTES + length) {
      return null;
    }
    byte[] whole = Arrays.copyOfRange(begun, Integer.BYTES, size);
    begun = NOTHING;
    size = 0;
    budget.release(held);
    held = 0;
    return decode(whole);
  }

  private Frame decode(byte[] whole) throws MalformedBytesException {
    traffic.received().add(Integer.BYTES + whole.length);
    return FrameCodec.decode(whole);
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
