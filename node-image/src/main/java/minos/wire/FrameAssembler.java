package minos.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import minos.bytes.MalformedBytesException;
import org.jspecify.annotations.Nullable;

/**
 * Assembles frames (a 4-byte length, then the content) from bytes as they arrive, on one thread.
 * Holds no buffer between frames.
 */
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

  /** Above this size, a frame that arrives in parts counts towards the shared memory budget. */
  private static final int UNBUDGETED_BYTES_MAX = 8 << 10;

  private static final byte[] EMPTY = {};

  private final int maxFrameBytes;
  private final FrameStream.MemoryBudget budget;
  private final TrafficCounters traffic;

  /** The bytes of an incomplete frame so far, including its length prefix. */
  private byte[] partialFrame = EMPTY;

  private int partialSize;
  private int reservedBytes;

  /**
   * Creates an assembler for one connection.
   *
   * @param maxFrameBytes the longest frame to accept
   */
  FrameAssembler(int maxFrameBytes, FrameStream.MemoryBudget budget, TrafficCounters traffic) {
    this.maxFrameBytes = maxFrameBytes;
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
    if (partialSize > 0 || !hasWholeFrame(bytes)) {
      return continuePartialFrame(bytes);
    }
    byte[] content = new byte[checkLength(bytes.getInt())];
    bytes.get(content);
    return decode(content);
  }

  /** Whether the buffer starts with a whole frame. */
  static boolean hasWholeFrame(ByteBuffer bytes) {
    int bytesAfterLength = bytes.remaining() - Integer.BYTES;
    return bytesAfterLength >= 0 && bytesAfterLength >= bytes.getInt(bytes.position());
  }

  /** Whether the length of a frame has arrived, but not all of its content. */
  boolean isInsideFrame() {
    return partialSize >= Integer.BYTES;
  }

  private int checkLength(int length) throws MalformedBytesException {
    if (length <= 0 || length > maxFrameBytes) {
      throw new MalformedBytesException(
          "invalid frame length " + length + "; expected 1 to " + maxFrameBytes + " bytes");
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
    if (partialSize < Integer.BYTES + length) {
      return null;
    }
    byte[] content = Arrays.copyOfRange(partialFrame, Integer.BYTES, partialSize);
    partialFrame = EMPTY;
    partialSize = 0;
    budget.release(reservedBytes);
    reservedBytes = 0;
    return decode(content);
  }

  private Frame decode(byte[] content) throws MalformedBytesException {
    traffic.received().add(Integer.BYTES + content.length);
    return FrameCodec.decode(content);
  }

  /**
   * Copies received bytes into the partial frame, until it has the target size. The buffer grows
   * only as data arrives, so a bogus length cannot force a large allocation.
   */
  private void fill(ByteBuffer bytes, int targetSize) {
    int count = Math.min(Math.max(0, targetSize - partialSize), bytes.remaining());
    if (partialSize + count > partialFrame.length) {
      int grownSize = Math.max(2 * partialFrame.length, partialSize + count);
      partialFrame = Arrays.copyOf(partialFrame, Math.min(targetSize, grownSize));
    }
    bytes.get(partialFrame, partialSize, count);
    partialSize += count;
  }
}
