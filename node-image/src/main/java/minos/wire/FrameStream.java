package minos.wire;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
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
     * Reserves memory.
     *
     * @param bytes the number of bytes about to be read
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
  private final Socket rawSocket;
  private final InputStream in;
  private final OutputStream out;
  private final TrafficCounters traffic;

  /** Bytes that were received but not decoded yet. */
  private final ByteBuffer readBuffer;

  private MemoryBudget budget = UNLIMITED;

  /**
   * Wraps a plain or TLS socket.
   *
   * @param rawSocket the TCP socket, which can be closed even while a TLS write blocks; without
   *     TLS, the same socket
   * @param bufferBytes the buffer size for each direction
   * @param traffic counts all bytes
   */
  public FrameStream(Socket socket, Socket rawSocket, int bufferBytes, TrafficCounters traffic)
      throws IOException {
    this.socket = socket;
    this.rawSocket = rawSocket;

    this.traffic = traffic;
    this.readBuffer = ByteBuffer.allocate(bufferBytes).flip(); // starts with nothing to decode
    this.in = socket.getInputStream();
    this.out = new BufferedOutputStream(socket.getOutputStream(), bufferBytes);
  }

  /** Sets the memory budget for frames that are longer than the buffer. */
  public void setMemoryBudget(MemoryBudget newBudget) {
    budget = newBudget;
  }

  /**
   * Waits for the next frame.
   *
   * @param maxBytes the longest frame to accept
   * @throws MalformedBytesException if the frame is invalid or too long
   * @throws IOException if the connection ended or timed out
   */
  public Frame read(int maxBytes) throws IOException {
    FrameAssembler assembler = newAssembler(maxBytes);
    Frame frame = assembler.next(readBuffer);
    while (frame == null) {
      int count = in.read(readBuffer.array());
      if (count < 0) {
        throw new EOFException(
            assembler.isInsideFrame() ? "connection ended inside a frame" : null);
      }
      frame = assembler.next(readBuffer.clear().limit(count));
    }
    return frame;
  }

  /** The channel, for non-blocking reads and writes; empty with TLS. */
  public Optional<SocketChannel> channel() {
    return socket.equals(rawSocket) ? Optional.ofNullable(socket.getChannel()) : Optional.empty();
  }

  /** The bytes received but not yet decoded. */
  public ByteBuffer bufferedBytes() {
    return readBuffer;
  }

  /** Returns an assembler for frames that are read from the channel. */
  public FrameAssembler newAssembler(int maxBytes) {
    return new FrameAssembler(maxBytes, budget, traffic);
  }

  /** Encodes frames with length prefixes. */
  public ByteBuffer encode(List<Frame> frames) throws MalformedBytesException {
    List<byte[]> encoded = new ArrayList<>(frames.size());
    int size = 0;
    for (Frame frame : frames) {
      byte[] bytes = FrameCodec.encode(frame);
      if (bytes.length > Frame.MAX_BYTES) {
        throw new MalformedBytesException(
            "a frame of " + bytes.length + " bytes is too long; the limit is " + Frame.MAX_BYTES);
      }
      traffic.sent().add(Integer.BYTES + bytes.length);
      encoded.add(bytes);
      size += Integer.BYTES + bytes.length;
    }
    ByteBuffer buffer = ByteBuffer.allocate(size);
    encoded.forEach(bytes -> buffer.putInt(bytes.length).put(bytes));
    return buffer.flip();
  }

  /** Whether the next {@link #read} returns without waiting. */
  public boolean hasWholeFrame() {
    return FrameAssembler.hasWholeFrame(readBuffer);
  }

  /** Writes a frame into the buffer; {@link #flush} sends it. */
  public void write(Frame frame) throws IOException {
    out.write(encode(List.of(frame)).array());
  }

  public void flush() throws IOException {
    out.flush();
  }

  /** Sets how long {@link #read} may wait; 0 means no limit. */
  public void setReadTimeout(int millis) throws IOException {
    socket.setSoTimeout(millis);
  }

  /** Closes the connection at once; blocked reads and writes fail, and unsent bytes are lost. */
  public void close() {
    try {
      rawSocket.close();
    } catch (IOException e) {
      // The connection is closed in any case.
    }
  }
}
