package minos.process.relay;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import minos.host.cluster.ServerLocation;

/**
 * Looks up one TCP socket by its addresses, as ss(8) does; see sock_diag(7). That takes
 * microseconds. Reading a {@link SocketTable} per connection is too slow: servers that reconnect
 * for each vote would never finish an election.
 */
final class SocketDiagnostics {
  private static final int AF_NETLINK = 16;
  private static final int SOCK_DGRAM_CLOEXEC = 2 | 0x80000;
  private static final int NETLINK_SOCK_DIAG = 4;
  private static final short SOCK_DIAG_BY_FAMILY = 20;
  private static final short NLM_F_REQUEST = 1;
  private static final byte AF_INET = 2;
  private static final byte IPPROTO_TCP = 6;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int REQUEST_BYTES = 72;
  private static final int ADDRESS_BYTES = 16;
  private static final int REPLY_BYTES = 512;
  private static final int TYPE_OFFSET = 4;
  private static final int STATE_OFFSET = 17;
  private static final int INODE_OFFSET = 84;
  private static final byte TCP_LISTEN = 10;
  private static final InetSocketAddress NO_PEER = new InetSocketAddress("0.0.0.0", 0);

  /**
   * The shared instance; empty if the kernel, or a system call filter, does not allow sock_diag.
   */
  static final Optional<SocketDiagnostics> INSTANCE =
      SocketTable.IPV4.exists() && Platform.is64Bit() ? open() : Optional.empty();

  private final int socket;

  /** The libc functions for netlink sockets, which Java lacks. */
  private static final class CLibrary {
    static {
      Native.register("c");
    }

    private CLibrary() {}

    static native int socket(int domain, int type, int protocol);

    static native long send(int socket, byte[] bytes, long length, int flags);

    static native long recv(int socket, byte[] bytes, long length, int flags);
  }

  private SocketDiagnostics() {
    this.socket = CLibrary.socket(AF_NETLINK, SOCK_DGRAM_CLOEXEC, NETLINK_SOCK_DIAG);
  }

  /** Opens the netlink socket, and tries it on a loopback connection; empty if that fails. */
  private static Optional<SocketDiagnostics> open() {
    try (ServerSocket server =
            new ServerSocket(/* port= */ 0, /* backlog= */ 1, InetAddress.getLoopbackAddress());
        Socket connection = new Socket(server.getInetAddress(), server.getLocalPort())) {
      SocketDiagnostics diagnostics = new SocketDiagnostics();
      InetSocketAddress local = (InetSocketAddress) connection.getLocalSocketAddress();
      InetSocketAddress remote = (InetSocketAddress) connection.getRemoteSocketAddress();
      return diagnostics.inode(local, remote).isPresent()
          ? Optional.of(diagnostics)
          : Optional.empty();
    } catch (IOException | LinkageError e) {
      return Optional.empty();
    }
  }

  /** The inode of the socket with these IPv4 addresses; empty if no process has it open. */
  Optional<String> inode(InetSocketAddress local, InetSocketAddress remote) {
    return find(local, remote)
        .map(reply -> reply.getInt(INODE_OFFSET))
        .filter(inode -> inode != 0)
        .map(Integer::toUnsignedString);
  }

  /**
   * Whether the server's port is definitely closed. Unlike a test connection, this query is
   * invisible to the server.
   */
  static boolean isPortClosed(ServerLocation server, int port) {
    return INSTANCE.isPresent()
        && Stream.of(server.address(), ServerLocation.LOCALHOST)
            .allMatch(address ->
                INSTANCE.get().find(new InetSocketAddress(address, port), NO_PEER).isEmpty());
  }

  /** Whether the connection is definitely closed. Java would report that only at the next write. */
  static boolean isDisconnected(Socket connection) {
    if (INSTANCE.isEmpty()) {
      return false;
    }
    InetSocketAddress local = (InetSocketAddress) connection.getLocalSocketAddress();
    InetSocketAddress remote = (InetSocketAddress) connection.getRemoteSocketAddress();
    Optional<ByteBuffer> reply = INSTANCE.get().find(local, remote);
    // If only a listening socket is found, the connected one no longer exists.
    return reply.isEmpty() || reply.get().get(STATE_OFFSET) == TCP_LISTEN;
  }

  /** Finds the connected socket with these addresses, falling back to a listening socket. */
  private synchronized Optional<ByteBuffer> find(
      InetSocketAddress local, InetSocketAddress remote) {
    ByteBuffer request = ByteBuffer.allocate(REQUEST_BYTES).order(ByteOrder.nativeOrder());
    // A struct nlmsghdr, followed by a struct inet_diag_req_v2.
    request.putInt(REQUEST_BYTES).putShort(SOCK_DIAG_BY_FAMILY).putShort(NLM_F_REQUEST);
    request.putLong(0); // sequence number and port id
    request.put(AF_INET).put(IPPROTO_TCP).putShort((short) 0); // no extensions, and padding
    request.putInt(-1); // in any state
    request
        .order(ByteOrder.BIG_ENDIAN)
        .putShort((short) local.getPort())
        .putShort((short) remote.getPort());
    request.put(Arrays.copyOf(local.getAddress().getAddress(), ADDRESS_BYTES));
    request.put(Arrays.copyOf(remote.getAddress().getAddress(), ADDRESS_BYTES));
    request.putInt(0).putLong(-1); // on any device, without a cookie
    ByteBuffer reply = ByteBuffer.allocate(REPLY_BYTES).order(ByteOrder.nativeOrder());
    long sentBytes = CLibrary.send(socket, request.array(), REQUEST_BYTES, /* flags= */ 0);
    if (sentBytes != REQUEST_BYTES) {
      return Optional.empty();
    }
    // The reply is ready when send() returns.
    long receivedBytes = CLibrary.recv(socket, reply.array(), REPLY_BYTES, MSG_DONTWAIT);
    boolean isFound =
        receivedBytes > INODE_OFFSET && reply.getShort(TYPE_OFFSET) == SOCK_DIAG_BY_FAMILY;
    return isFound ? Optional.of(reply) : Optional.empty();
  }
}
