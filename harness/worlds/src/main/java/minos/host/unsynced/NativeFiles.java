package minos.host.unsynced;

import com.sun.jna.Native;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The libc file functions that Java lacks. 64-bit Linux only. */
final class NativeFiles {
  static {
    Native.register("c");
  }

  private NativeFiles() {}

  static byte[] toCString(Path file) {
    return (file + "\0").getBytes(StandardCharsets.UTF_8);
  }

  /**
   * syscall(2), declared with the arguments that statx(2) takes; {@code base} is the descriptor of
   * a directory.
   */
  static native long syscall(
      long number, long base, byte[] name, long flags, long mask, byte[] out);

  static native int open(byte[] name, int flags);

  static native long lseek(int descriptor, long offset, int whence);

  static native int close(int descriptor);
}
