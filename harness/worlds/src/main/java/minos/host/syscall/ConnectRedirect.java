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

/** Redirects a server's TCP {@code connect} to another port. */
final class ConnectRedirect {
  private static final long PIDFD_OPEN = 434;
  private static final long PIDFD_GETFD = 438;
  private static final int AF_INET = 2;
  private static final int AF_INET6 = 10;
  private static final int SOL_SOCKET = 1;
  private static final int SO_TYPE = 3;
  private static final int SOCK_STREAM = 1;
  private static final int ADDRESS_BYTES_MAX = 28;

  private ConnectRedirect() {}

  /**
   * Performs the {@code connect} on the caller's behalf, if {@code portMapping} redirects its
   * address.
   *
   * @return whether the call was answered
   */
  static boolean tryRedirect(
      CallListener.Call call, Function<InetSocketAddress, OptionalInt> portMapping)
      throws IOException {
    int length = Math.max(0, Math.min((int) call.argument(2), ADDRESS_BYTES_MAX));
    ByteBuffer address =
        ByteBuffer.wrap(Arrays.copyOf(call.readMemory(1, length), ADDRESS_BYTES_MAX));
    int family = address.order(ByteOrder.nativeOrder()).getShort(0);
    if (family != AF_INET && family != AF_INET6) {
      return false;
    }
    // An IPv4-mapped IPv6 address, as Java uses it, becomes a plain IPv4 address here.
    byte[] host =
        Arrays.copyOfRange(address.array(), family == AF_INET ? 4 : 8, family == AF_INET ? 8 : 24);
    int requestedPort = address.order(ByteOrder.BIG_ENDIAN).getChar(2);
    OptionalInt port =
        portMapping.apply(new InetSocketAddress(InetAddress.getByAddress(host), requestedPort));
    if (port.isEmpty()) {
      return false;
    }
    int socket = dupSocket(call);
    try {
      int[] type = {0};
      if (Libc.getsockopt(socket, SOL_SOCKET, SO_TYPE, type, new int[] {4}) != 0
          || type[0] != SOCK_STREAM) {
        return false;
      }
      address.putChar(2, (char) port.getAsInt());
      call.completeWith(
          Libc.connect(socket, address.array(), length) == 0 ? 0 : Native.getLastError());
      return true;
    } finally {
      int ignored = Libc.close(socket);
    }
  }

  /** A copy of the caller's descriptor. */
  private static int dupSocket(CallListener.Call call) throws IOException {
    String status = Files.readString(call.procFile("status"), StandardCharsets.ISO_8859_1);
    long pid = Long.parseLong(status.replaceFirst("(?s).*\\nTgid:\\s*(\\d+).*", "$1"));
    int pidfd = (int) Libc.syscall(PIDFD_OPEN, pid, 0, 0);
    int socket = (int) Libc.syscall(PIDFD_GETFD, pidfd, call.argument(0), 0);
    int ignored = Libc.close(pidfd);
    if (socket < 0) {
      throw new IOException("pidfd_getfd is not allowed");
    }
    return socket;
  }
}
