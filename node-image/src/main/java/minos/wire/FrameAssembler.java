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
     * Handles a frame.
     *
     * @throws IOException to stop receiving frames
     */
    void accept(Frame frame) throws IOException;
  }

  /** Longer frames count towards the shared memory budget. */
  private static final int UNBUDGETED_BYTES_MAX = 8 << 10;

  private static final byte[] NOTHING = {};

  private final int maxBytes;
  private final FrameStream.MemoryBudget budget;
  private final TrafficCounters traffic;
  private byte[] partialFrame = NOTHING;
  private int size;
  private int reservedBytes;

  /**
   * Creates an assembler for one connection.
   *
   * @param maxBytes the longest frame to accept
   */
  FrameAssembler(int maxBytes, FrameStream.MemoryBudget budget, TrafficCounters traffic) {
    this.maxBytes = maxBytes;
    this.budget = budget;
    this.traffic = traffic;
  }

  /**
   * Adds received bytes, and passes on all frames that are complete.
   *
   * @throws MalformedBytesException if a frame is invalid or too long
   * @throws IOException if the sink accepts no more, or the memory budget is used up
   */
  public void accept(ByteBuffer bytes, Sink sink) throws IOException {
    for (Frame frame = next(bytes); frame != null; frame = next(bytes)) {
      sink.accept(frame);
    }
  }

  /**
   * Consumes bytes up to the end of the next frame; returns null if the frame is still incomplete.
   */
  @Nullable Frame next(ByteBuffer bytes) throws IOException {
    if (size > 0 || !holdsFrame(bytes)) {
      return continuePartialFrame(bytes);
    }
    byte[] content = new byte[checkLength(bytes.getInt())];
    bytes.get(content);
    return decode(content);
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

  private int checkLength(int length) throws MalformedBytesException {
    if (length <= 0 || length > maxBytes) {
      throw new MalformedBytesException(
          "invalid frame length " + length + "; allowed are 1 to " + maxBytes + " bytes");
    }
    return length;
  }

  /** Continues a frame that arrives in several parts. */
  private @Nullable Frame continuePartialFrame(ByteBuffer bytes) throws IOException {
    fill(bytes, Integer.BYTES);
    if (!isInsideFrame()) {
      return null;
    }
    int length = checkLength(ByteBuffer.wrap(partialFrame).getInt());
    if (length > UNBUDGETED_BYTES_MAX && reservedBytes == 0) {
      budget.reserve(length);
      reservedBytes = length;
    }
    fill(bytes, Integer.BYTES + length);
    if (size < Integer.BYTES + length) {
      return null;
    }
    byte[] content = Arrays.copyOfRange(partialFrame, Integer.BYTES, size);
    partialFrame = NOTHING;
    size = 0;
    budget.release(reservedBytes);
    reservedBytes = 0;
    return decode(content);
  }

  private Frame decode(byte[] content) throws MalformedBytesException {
    traffic.received().add(Integer.BYTES + content.length);
    return FrameCodec.decode(content);
  }

  /**
   * Copies received bytes to a buffer that grows only as bytes arrive, so a false length claims no
   * memory.
   */
  private void fill(ByteBuffer bytes, int targetSize) {
    int more = Math.min(Math.max(0, targetSize - size), bytes.remaining());
    if (size + more > partialFrame.length) {
      partialFrame =
          Arrays.copyOf(
              partialFrame, Math.min(targetSize, Math.max(2 * partialFrame.length, size + more)));
    }
    bytes.get(partialFrame, size, more);
    size += more;
  }
}
