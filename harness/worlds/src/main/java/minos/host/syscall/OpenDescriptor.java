package minos.host.syscall;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.OptionalLong;
import java.util.Set;
import minos.host.unsynced.UnsyncedData;

/** The position and the flags of the file descriptor that a system call uses. */
record OpenDescriptor(long position, long flags) {
  private static final int O_APPEND = 0x400;
  private static final int O_DIRECT = SystemCall.IS_ARM ? 0x10000 : 0x4000;
  private static final int RWF_DSYNC_OR_SYNC = 6;
  private static final int RWF_APPEND = 0x10;
  private static final int FIRST_LINES_BYTES = 64;
  private static final int OFFSET_ARGUMENT = 3;
  private static final int PWRITEV2_FLAGS_ARGUMENT = 5;

  static OpenDescriptor of(CallListener.Call call) throws IOException {
    // As in "pos:\t12\nflags:\t0100001\n".
    byte[] start = new byte[FIRST_LINES_BYTES];
    // The server waits, so this makes one read, and none to find the size or the end.
    try (InputStream in = Files.newInputStream(call.procFile("fdinfo/" + call.descriptor()))) {
      if (in.read(start) <= 0) {
        throw new EOFException("the descriptor is gone");
      }
    }
    String[] lines = new String(start, StandardCharsets.US_ASCII).split("\n", 3);
    long flags = Long.parseLong(value(lines[1]), /* radix= */ 8);
    if (call.syscall == SystemCall.PWRITEV2) {
      // The flags of this one call act like flags of the descriptor.
      long callFlags = call.argument(PWRITEV2_FLAGS_ARGUMENT);
      flags |= (callFlags & RWF_DSYNC_OR_SYNC) == 0 ? 0 : FileCall.O_DSYNC;
      flags |= (callFlags & RWF_APPEND) == 0 ? 0 : O_APPEND;
    }
    return new OpenDescriptor(Long.parseLong(value(lines[0])), flags);
  }

  private static String value(String line) {
    return line.substring(line.indexOf(':') + 1).strip();
  }

  boolean isWritable() {
    return (flags & FileCall.O_ACCMODE) != 0;
  }

  boolean bypassesPageCache() {
    return (flags & O_DIRECT) != 0;
  }

  boolean isSynchronous() {
    return isWritable() && (flags & FileCall.O_DSYNC) != 0;
  }

  /** Returns the file position and the length of a write call. */
  UnsyncedData.Write writeRange(CallListener.Call call, long bytes) throws IOException {
    long explicitOffset = explicitOffset(call);
    // With O_APPEND, Linux ignores the position of a pwrite.
    if ((flags & O_APPEND) != 0) {
      return new UnsyncedData.Write(
          call.threadId, /* position= */ OptionalLong.empty(), bytes, /* sharesPosition= */ true);
    }
    boolean usesDescriptorPosition = explicitOffset < 0;
    long start = usesDescriptorPosition ? position : explicitOffset;
    return new UnsyncedData.Write(
        call.threadId, OptionalLong.of(start), bytes, usesDescriptorPosition);
  }

  /**
   * The file offset in a call's arguments; negative if the call writes at the position of its
   * descriptor.
   */
  private static long explicitOffset(CallListener.Call call) throws IOException {
    if (call.syscall == SystemCall.SPLICE || call.syscall == SystemCall.COPY_FILE_RANGE) {
      // These calls take a pointer to the offset, which may be null.
      return call.argument(OFFSET_ARGUMENT) == 0
          ? -1
          : call.readLongs(OFFSET_ARGUMENT, /* count= */ 1)[0];
    }
    return Set.of(SystemCall.PWRITE, SystemCall.PWRITEV, SystemCall.PWRITEV2).contains(call.syscall)
        ? call.argument(OFFSET_ARGUMENT)
        : -1;
  }
}
