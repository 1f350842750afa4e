package minos.process.message;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends each message as a UDP datagram over loopback. The program is given Minos's port. Minos
 * learns the program's port from its first datagram.
 */
final class DatagramTransport implements MessageTransport {
  private static final int MAX_DATAGRAM_BYTES = 65_507;
  private static final int BUFFER_BYTES = 4 << 20;

  private final DatagramChannel channel;
  private final Selector selector;
  private final MessageListener listener;
  private final int port;
  private volatile @Nullable SocketAddress programAddress;

  DatagramTransport(String name, MessageListener listener) throws IOException {
    this.listener = listener;
    channel = DatagramChannel.open();
    channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
    channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    port = ((InetSocketAddress) channel.getLocalAddress()).getPort();
    channel.configureBlocking(false);
    selector = Selector.open();
    SelectionKey unused = channel.register(selector, SelectionKey.OP_READ);
    Thread.ofPlatform().daemon().name(name + " datagrams").start(this::receiveUntilClosed);
  }

  int port() {
    return port;
  }

  @Override
  public void send(ObjectNode object) {
    byte[] message = MessagingProgram.toJsonBytes(object);
    SocketAddress to = programAddress;
    if (to == null || !channel.isOpen()) {
      return; // Lost, as for any port without a listener.
    }
    if (message.length > MAX_DATAGRAM_BYTES) {
      listener.onViolation(
          "was sent a message of %,d bytes, too long for a datagram".formatted(message.length));
      return;
    }
    try {
      int unused = channel.send(ByteBuffer.wrap(message), to);
    } catch (IOException e) {
      // The program has ended, so the datagram is lost.
    }
  }

  private void receiveUntilClosed() {
    ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_DATAGRAM_BYTES);
    try {
      while (channel.isOpen()) {
        SocketAddress from = channel.receive(buffer);
        if (from == null) {
          listener.onIdle();
          int unused = selector.select();
          continue;
        }
        programAddress = from;
        buffer.flip();
        byte[] message = new byte[buffer.remaining()];
        buffer.get(message);
        buffer.clear();
        listener.onMessage(message);
      }
    } catch (ClosedChannelException | ClosedSelectorException e) {
      // The program has ended.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
      selector.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
