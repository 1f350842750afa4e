package minos.process.relay;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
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
 * Asks Linux for one TCP socket by its addresses, as ss(8) does; see sock_diag(7). That takes
 * microseconds. Reading a {@link SocketTable} for each connection takes so long that servers which
 * connect anew for each vote never finish an election.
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
  private static final int TYPE_AT = 4;
  private static final int STATE_AT = 17;
  private static final int INODE_AT = 84;
  private static final byte TCP_LISTEN = 10;
  private static final InetSocketAddress NO_PEER = new InetSocketAddress("0.0.0.0", 0);

  /** Empty if this kernel, or a filter of system calls, does not allow it. */
  static final Optional<SocketDiagnostics> HERE =
      SocketTable.IPV4.exists() ? open() : Optional.empty();

  private final CLibrary c;
  private final int socket;

  /** The functions of the C library that Java does not have for this kind of socket. */
  public interface CLibrary extends Library {
    int socket(int domain, int type, int protocol);

    NativeLong send(int socket, byte[] bytes, NativeLong length, int flags);

    NativeLong recv(int socket, byte[] bytes, NativeLong length, int flags);
  }

  private SocketDiagnostics(CLibrary c) {
    this.c = c;
    this.socket = c.socket(AF_NETLINK, SOCK_DGRAM_CLOEXEC, NETLINK_SOCK_DIAG);
  }

  private static Optional<SocketDiagnostics> open() {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket own = new Socket(server.getInetAddress(), server.getLocalPort())) {
      return Optional.of(new SocketDiagnostics(Native.load("c", CLibrary.class)))
          .filter(it ->
              it.inode(
                      (InetSocketAddress) own.getLocalSocketAddress(),
                      (InetSocketAddress) own.getRemoteSocketAddress())
                  .isPresent());
    } catch (IOException | LinkageError e) {
      return Optional.empty();
    }
  }

  /** The inode of the socket with these IPv4 addresses; empty if no process has it open. */
  Optional<String> inode(InetSocketAddress local, InetSocketAddress remote) {
    return find(local, remote)
        .map(reply -> reply.getInt(INODE_AT))
        .filter(inode -> inode != 0)
        .map(Integer::toUnsignedString);
  }

  /**
   * Whether a server is known not to listen on a port. Unlike a connection, it does not see this.
   */
  static boolean isClosed(ServerLocation server, int port) {
    return HERE.isPresent()
        && Stream.of(server.address(), ServerLocation.LOCALHOST)
            .allMatch(address ->
                HERE.get().find(new InetSocketAddress(address, port), NO_PEER).isEmpty());
  }

  /** Whether a connection is known to be gone, which Java shows only at the next write. */
  static boolean isDisconnected(Socket own) {
    return HERE.isPresent()
        && HERE.get()
            .find(
                (InetSocketAddress) own.getLocalSocketAddress(),
                (InetSocketAddress) own.getRemoteSocketAddress())
            .filter(reply -> reply.get(STATE_AT) != TCP_LISTEN)
            .isEmpty();
  }

  /** Finds the socket that would receive a packet: a connected one, or else a listening one. */
  private synchronized Optional<ByteBuffer> find(
      InetSocketAddress local, InetSocketAddress remote) {
    ByteBuffer request = ByteBuffer.allocate(REQUEST_BYTES).order(ByteOrder.nativeOrder());
    request.putInt(REQUEST_BYTES).putShort(SOCK_DIAG_BY_FAMILY).putShort(NLM_F_REQUEST).putLong(0);
    request.put(AF_INET).put(IPPROTO_TCP).putShort((short) 0).putInt(-1); // in any state
    request
        .order(ByteOrder.BIG_ENDIAN)
        .putShort((short) local.getPort())
        .putShort((short) remote.getPort());
    request.put(Arrays.copyOf(local.getAddress().getAddress(), ADDRESS_BYTES));
    request.put(Arrays.copyOf(remote.getAddress().getAddress(), ADDRESS_BYTES));
    request.putInt(0).putLong(-1); // on any device, without a cookie
    ByteBuffer reply = ByteBuffer.allocate(REPLY_BYTES).order(ByteOrder.nativeOrder());
    // The kernel has answered when the call to send returns.
    boolean isFound =
        c.send(socket, request.array(), new NativeLong(REQUEST_BYTES), 0).intValue()
                == REQUEST_BYTES
            && c.recv(socket, reply.array(), new NativeLong(REPLY_BYTES), MSG_DONTWAIT).intValue()
                > INODE_AT
            && reply.getShort(TYPE_AT) == SOCK_DIAG_BY_FAMILY;
    return isFound ? Optional.of(reply) : Optional.empty();
  }
}
