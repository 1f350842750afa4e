package minos.host.syscall;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import org.jspecify.annotations.Nullable;

/** The libc functions that Java lacks. 64-bit systems only. */
final class Libc {
  static {
    Native.register("c");
  }

  private Libc() {}

  static native int socket(int domain, int type, int protocol);

  static native int bind(int socket, byte[] address, int length);

  static native int connect(int socket, byte[] address, int length);

  static native int getsockopt(int socket, int level, int name, int[] value, int[] length);

  static native long recvmsg(int socket, Pointer message, int flags);

  static native int poll(Pointer descriptors, long count, int millis);

  static native int ioctl(int descriptor, long request, Pointer argument);

  static native long syscall(long number, long first, long second, long third);

  static native int open(byte[] name, int flags, int mode);

  static native int prlimit(
      int process, int resource, long @Nullable [] newLimits, long @Nullable [] oldLimits);

  /** Each of {@code local} and {@code remote} holds pairs of an address and a length. */
  static native long process_vm_readv(
      int process, long[] local, long localCount, long[] remote, long remoteCount, long flags);

  static native long lseek(int descriptor, long offset, int whence);

  static native int close(int descriptor);
}
