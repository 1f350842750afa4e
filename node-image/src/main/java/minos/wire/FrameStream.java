package minos.wire;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.bytes.MalformedBytesException;

/** Reads and writes frames on a socket. One thread may read while another writes. */
public final class FrameStream {
  /** Memory that many connections share, for frames that do not fit into a connection's buffer. */
  public interface MemoryBudget {
    /**
     * @param bytes about to be read into memory
     * @throws IOException if the budget is used up
     */
    void reserve(long bytes) throws IOException;

    void release(long bytes);
  }

  private static final MemoryBudget UNLIMITED =
      new MemoryBudget() {
        @Override
        public void reserve(long bytes) {}

        @Override
        public void release(long bytes) {}
      };

  private final Socket socket;
  private final Socket transport;
  private final int bufferBytes;
  private final Arrived arrived;
  private final DataInputStream in;
  private final DataOutputStream out;
  private final TrafficCounters traffic;
  private Optional<MemoryBudget> budget = Optional.empty();

  /**
   * Reads and writes frames on a socket, which may be a TLS socket on top of another one.
   *
   * @param transport the lower socket, which can be closed while a write blocks; or the same
   * @param bufferBytes for each direction
   * @param traffic counts all bytes
   */
  public FrameStream(Socket socket, Socket transport, int bufferBytes, TrafficCounters traffic)
      throws IOException {
    this.socket = socket;
    this.transport = transport;
    this.bufferBytes = bufferBytes;
    this.traffic = traffic;
    this.arrived = new Arrived(socket.getInputStream(), bufferBytes);
    this.in = new DataInputStream(arrived);
    this.out =
        new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), bufferBytes));
  }

  /** Sets the memory budget for frames that are longer than the buffer. */
  public void readInto(MemoryBudget shared) {
    budget = Optional.of(shared);
  }

  /**
   * Waits for the next frame.
   *
   * @param maxBytes longest frame to accept
   * @throws MalformedBytesException if the bytes are no valid frame, or one that is too long
   * @throws IOException if the connection ended or was silent for too long
   */
  public Frame read(int maxBytes) throws IOException {
    int length = FrameAssembler.checked(in.readInt(), maxBytes);
    if (length <= bufferBytes || budget.isEmpty()) {
      return decode(length);
    }
    budget.get().reserve(length);
    try {
      return decode(length);
    } finally {
      budget.get().release(length);
    }
  }

  private Frame decode(int length) throws IOException {
    // Grows as bytes arrive, so a false length claims no memory.
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException("connection ended inside a frame");
    }
    traffic.received().add(Integer.BYTES + length);
    return FrameCodec.decode(bytes);
  }

  /** The channel, for non-blocking reads and writes; empty with TLS. */
  public Optional<SocketChannel> channel() {
    return socket.equals(transport) ? Optional.ofNullable(socket.getChannel()) : Optional.empty();
  }

  /** The bytes that were read after the last frame. */
  public ByteBuffer rest() {
    return arrived.rest();
  }

  /** Returns an assembler for frames that are read from the channel. */
  public FrameAssembler assembler(int maxBytes) {
    return new FrameAssembler(maxBytes, budget.orElse(UNLIMITED), traffic);
  }

  /** Encodes frames in the same way as {@link #write}. */
  public ByteBuffer encode(List<Frame> frames) throws MalformedBytesException {
    List<byte[]> encoded = new ArrayList<>(frames.size());
    int size = 0;
    for (Frame frame : frames) {
      byte[] bytes = bytes(frame);
      encoded.add(bytes);
      size += Integer.BYTES + bytes.length;
    }
    ByteBuffer all = ByteBuffer.allocate(size);
    encoded.forEach(bytes -> all.putInt(bytes.length).put(bytes));
    return all.flip();
  }

  private byte[] bytes(Frame frame) throws MalformedBytesException {
    byte[] bytes = FrameCodec.encode(frame);
    if (bytes.length > Frame.MAX_BYTES) {
      throw new MalformedBytesException(
          "a frame of " + bytes.length + " bytes is too long; the limit is " + Frame.MAX_BYTES);
    }
    traffic.sent().add(Integer.BYTES + bytes.length);
    return bytes;
  }

  /** Whether the next {@link #read} returns without waiting. */
  public boolean hasNext() {
    return arrived.holdsFrame();
  }

  /** Writes a frame into the buffer; {@link #flush} sends it. */
  public void write(Frame frame) throws IOException {
    byte[] bytes = bytes(frame);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  public void flush() throws IOException {
    out.flush();
  }

  /** Sets how long {@link #read} may wait; 0 means no limit. */
  public void readTimeout(int millis) throws IOException {
    socket.setSoTimeout(millis);
  }

  /** Closes the connection at once; blocked reads and writes fail, and unsent bytes are lost. */
  public void close() {
    try {
      transport.close();
    } catch (IOException e) {
      // The connection is closed in any case.
    }
  }

  /** Bytes that were received but not decoded yet. */
  private static final class Arrived extends BufferedInputStream {
    Arrived(InputStream in, int bufferBytes) {
      super(in, bufferBytes);
    }

    ByteBuffer rest() {
      return ByteBuffer.wrap(buf, pos, count - pos);
    }

    boolean holdsFrame() {
      int bytes = count - pos;
      return bytes >= Integer.BYTES
          && bytes - Integer.BYTES >= ByteBuffer.wrap(buf, pos, Integer.BYTES).getInt();
    }
  }
}
