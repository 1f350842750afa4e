package minos.host.syscall;

import java.io.IOException;
import java.nio.file.Files;
import java.util.OptionalLong;
import java.util.Set;
import minos.host.unsynced.UnsyncedData;

/** The position and the flags of the descriptor that a call uses. */
record OpenDescriptor(long position, long flags) {
  private static final int APPEND = 0x400;
  private static final int RWF_DSYNC_OR_SYNC = 6;
  private static final int RWF_APPEND = 0x10;

  static OpenDescriptor of(CallListener.Call call) throws IOException {
    // As in "pos:\t12\nflags:\t0100001\n".
    String[] lines = Files.readString(call.proc("fdinfo/" + call.descriptor())).split("\n", 3);
    long flags = Long.parseLong(value(lines[1]), 8);
    if (call.syscall == SystemCall.PWRITEV2) {
      flags |= (call.argument(5) & RWF_DSYNC_OR_SYNC) == 0 ? 0 : FileCall.SYNCHRONOUS;
      flags |= (call.argument(5) & RWF_APPEND) == 0 ? 0 : APPEND;
    }
    return new OpenDescriptor(Long.parseLong(value(lines[0])), flags);
  }

  private static String value(String line) {
    return line.substring(line.indexOf(':') + 1).strip();
  }

  boolean isWritable() {
    return (flags & FileCall.WRITE_MODES) != 0;
  }

  boolean isSynchronous() {
    return isWritable() && (flags & FileCall.SYNCHRONOUS) != 0;
  }

  /** Returns the file position and the length of a write call. */
  UnsyncedData.Write locate(CallListener.Call call, long bytes) throws IOException {
    long given = givenPosition(call);
    // With O_APPEND, Linux ignores the position of a pwrite.
    return (flags & APPEND) != 0
        ? new UnsyncedData.Write(call.thread, OptionalLong.empty(), bytes, true)
        : new UnsyncedData.Write(
            call.thread, OptionalLong.of(given < 0 ? position : given), bytes, given < 0);
  }

  /** Negative if the call writes at the position of its descriptor. */
  private static long givenPosition(CallListener.Call call) throws IOException {
    if (call.syscall == SystemCall.SPLICE || call.syscall == SystemCall.COPY_FILE_RANGE) {
      return call.argument(3) == 0 ? -1 : call.readLongs(3, 1)[0];
    }
    return Set.of(SystemCall.PWRITE, SystemCall.PWRITEV, SystemCall.PWRITEV2).contains(call.syscall)
        ? call.argument(3)
        : -1;
  }
}
