package minos.host.syscall;

import com.sun.jna.Native;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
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
    byte[] address = readAddress(call);
    OptionalInt newPort = decode(address).map(portMapping).orElse(OptionalInt.empty());
    if (newPort.isEmpty()) {
      return false;
    }
    ByteBuffer.wrap(address).putChar(PORT_OFFSET, (char) newPort.getAsInt());
    return call.withOwnDescriptor(
            socket -> {
              if (!isStreamSocket(socket)) {
                return false;
              }
              int result = Libc.connect(socket, address, addressLength(call));
              call.completeWith(result == 0 ? 0 : Native.getLastError());
              return true;
            })
        .orElseThrow(() -> new IOException("pidfd_getfd is not allowed"));
  }

  /** Where a {@code connect} goes; empty unless it uses IP. */
  static Optional<InetSocketAddress> destinationOf(CallListener.Call call) throws IOException {
    return decode(readAddress(call));
  }

  /** The call is connect(socket, address, length). */
  private static byte[] readAddress(CallListener.Call call) throws IOException {
    byte[] address = call.readMemory(/* argIndex= */ 1, addressLength(call));
    return Arrays.copyOf(address, ADDRESS_BYTES_MAX);
  }

  private static int addressLength(CallListener.Call call) {
    int length = (int) call.argument(2); // The upper half of its register is undefined.
    return Math.clamp(length, 0, ADDRESS_BYTES_MAX);
  }

  private static Optional<InetSocketAddress> decode(byte[] address) throws IOException {
    int family = ByteBuffer.wrap(address).order(ByteOrder.nativeOrder()).getShort(0);
    if (family != AF_INET && family != AF_INET6) {
      return Optional.empty();
    }
    // An IPv4-mapped IPv6 address, as Java uses it, becomes a plain IPv4 address here.
    byte[] host =
        family == AF_INET
            ? Arrays.copyOfRange(address, 4, 8) // sin_addr
            : Arrays.copyOfRange(address, 8, 24); // sin6_addr
    int port = ByteBuffer.wrap(address).getChar(PORT_OFFSET);
    return Optional.of(new InetSocketAddress(InetAddress.getByAddress(host), port));
  }

  private static boolean isStreamSocket(int socket) {
    int[] type = {0};
    int[] length = {Integer.BYTES};
    return Libc.getsockopt(socket, SOL_SOCKET, SO_TYPE, type, length) == 0
        && type[0] == SOCK_STREAM;
  }
}
