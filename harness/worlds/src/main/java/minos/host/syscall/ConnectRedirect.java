package minos.host.syscall;

import com.sun.jna.Native;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.function.Function;

/** Redirects a server's intercepted {@code connect} system call to another TCP port. */
final class ConnectRedirect {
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
    address.putChar(PORT_OFFSET, (char) newPort.getAsInt());
    return call.withOwnDescriptor(
            socket -> {
              if (!isStreamSocket(socket)) {
                return false;
              }
              int result = Libc.connect(socket, address.array(), length);
              call.completeWith(result == 0 ? 0 : Native.getLastError());
              return true;
            })
        .orElseThrow(() -> new IOException("pidfd_getfd is not allowed"));
  }

  private static boolean isStreamSocket(int socket) {
    int[] type = {0};
    int[] length = {Integer.BYTES};
    return Libc.getsockopt(socket, SOL_SOCKET, SO_TYPE, type, length) == 0
        && type[0] == SOCK_STREAM;
  }
}
