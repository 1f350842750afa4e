package minos.host.syscall;

import com.sun.jna.Native;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.function.Function;

/** Redirects a server's intercepted {@code connect} system call to another TCP port. */
final class ConnectRedirect {
  private static final long PIDFD_OPEN = 434;
  private static final long PIDFD_GETFD = 438;
  private static final int AF_INET = 2;
  private static final int AF_INET6 = 10;
  private static final int SOL_SOCKET = 1;
  private static final int SO_TYPE = 3;
  private static final int SOCK_STREAM = 1;
  private static final int ADDRESS_BYTES_MAX = 28;
  private static final int PORT_OFFSET = 2;

  private ConnectRedirect() {}

  /**
   * Performs the {@code connect} on the caller's behalf, if {@code portMapping} redirects its
   * address.
   *
   * @return whether the call was redirected, and the caller has received its result
   */
  static boolean tryRedirect(
      CallListener.Call call, Function<InetSocketAddress, OptionalInt> portMapping)
      throws IOException {
    // The call is connect(socket, address, length).
    int length = Math.max(0, Math.min((int) call.argument(2), ADDRESS_BYTES_MAX));
    ByteBuffer address =
        ByteBuffer.wrap(
            Arrays.copyOf(call.readMemory(/* argIndex= */ 1, length), ADDRESS_BYTES_MAX));
    int family = address.order(ByteOrder.nativeOrder()).getShort(0);
    if (family != AF_INET && family != AF_INET6) {
      return false;
    }
    // An IPv4-mapped IPv6 address, as Java uses it, becomes a plain IPv4 address here.
    byte[] host =
        family == AF_INET
            ? Arrays.copyOfRange(address.array(), 4, 8) // sin_addr
            : Arrays.copyOfRange(address.array(), 8, 24); // sin6_addr
    int requestedPort = address.order(ByteOrder.BIG_ENDIAN).getChar(PORT_OFFSET);
    OptionalInt newPort =
        portMapping.apply(new InetSocketAddress(InetAddress.getByAddress(host), requestedPort));
    if (newPort.isEmpty()) {
      return false;
    }
    int socket = dupSocket(call);
    try {
      if (!isStreamSocket(socket)) {
        return false;
      }
      address.putChar(PORT_OFFSET, (char) newPort.getAsInt());
      int error = Libc.connect(socket, address.array(), length) == 0 ? 0 : Native.getLastError();
      call.completeWith(error);
      return true;
    } finally {
      int ignored = Libc.close(socket);
    }
  }

  private static boolean isStreamSocket(int socket) {
    int[] type = {0};
    int[] length = {Integer.BYTES};
    return Libc.getsockopt(socket, SOL_SOCKET, SO_TYPE, type, length) == 0
        && type[0] == SOCK_STREAM;
  }

  /** Duplicates the caller's socket into this process, and returns the new descriptor. */
  private static int dupSocket(CallListener.Call call) throws IOException {
    String status = Files.readString(call.procFile("status"), StandardCharsets.ISO_8859_1);
    // The line "Tgid: 1234" has the pid of the calling thread's process.
    long pid = Long.parseLong(status.replaceFirst("(?s).*\\nTgid:\\s*(\\d+).*", "$1"));
    int pidfd = (int) Libc.syscall(PIDFD_OPEN, pid, 0, 0);
    long socketInCaller = call.argument(0);
    int socket = (int) Libc.syscall(PIDFD_GETFD, pidfd, socketInCaller, 0);
    int ignored = Libc.close(pidfd);
    if (socket < 0) {
      throw new IOException("pidfd_getfd is not allowed");
    }
    return socket;
  }
}
