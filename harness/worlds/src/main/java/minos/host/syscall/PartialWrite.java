package minos.host.syscall;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import minos.host.syscall.SystemCall.Effect;

/**
 * The part of a write up to the end of its first page. Linux copies a write, and writes it back,
 * page by page, so a full disk or a power loss cuts it there and never within a page.
 *
 * @param position where the write begins in its file
 * @param movesOffset whether the caller's next write begins where this one ends
 */
record PartialWrite(
    CallListener.Call call, FileCall whole, long position, int bytes, boolean movesOffset) {
  private static final int PAGE_BYTES = 4096;
  private static final int SEEK_SET = 0;

  /** Empty if the call is no plain write, or stays within one page. */
  static Optional<PartialWrite> of(CallListener.Call call, FileCall write) {
    return start(call, write)
        .filter(it -> it.bytes() < write.sizeOrFlags() && Files.isWritable(write.secondPath()));
  }

  /** Whether a write like this one crosses the end of a page now and then, as in a log. */
  static boolean mayOccurAt(CallListener.Call call, FileCall write) {
    return start(call, write)
        .filter(it ->
            it.bytes() < write.sizeOrFlags()
                || (it.bytes() < PAGE_BYTES && it.position() > PAGE_BYTES))
        .isPresent();
  }

  private static Optional<PartialWrite> start(CallListener.Call call, FileCall write) {
    if (!write.isWrite() || !call.syscall.writesFromMemory() || write.isOnDeletedFile()) {
      return Optional.empty();
    }
    try {
      var range = OpenDescriptor.of(call).writeRange(call, write.sizeOrFlags());
      long position = range.position().orElse(Files.size(write.secondPath()));
      int bytes = (int) (PAGE_BYTES - position % PAGE_BYTES);
      boolean movesOffset = range.sharesPosition() && range.position().isPresent();
      return Optional.of(new PartialWrite(call, write, position, bytes, movesOffset));
    } catch (IOException e) {
      return Optional.empty(); // the caller is gone
    }
  }

  /** The write as a call of its own, which never syncs, since it does not complete. */
  FileCall asCall() {
    return new FileCall(Effect.WRITE, whole.file(), whole.secondPath(), bytes, whole.root());
  }

  /**
   * Whether {@link #complete} can work. Moving the caller's offset needs its own descriptor. And on
   * older kernels a signal could restart the call, so that the caller never learns of this part.
   */
  boolean canComplete() {
    return HighDescriptors.ARE_SUPPORTED
        && (!movesOffset || call.withOwnDescriptor(any -> true).isPresent());
  }

  /** Writes this part, and returns its length to the caller. */
  void complete() throws IOException {
    write(/* reachesDisk= */ false);
    if (movesOffset) {
      Optional<Long> unused =
          call.withOwnDescriptor(it -> Libc.lseek(it, position + bytes, SEEK_SET));
    }
    call.returnCount(bytes);
  }

  /** Writes this part in the caller's place. */
  void write(boolean reachesDisk) throws IOException {
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    long[] buffers = call.writtenBuffers();
    for (int at = 0; at < buffers.length && data.size() < bytes; at += 2) {
      data.write(call.readAt(buffers[at], (int) Math.min(buffers[at + 1], bytes - data.size())));
    }
    try (FileChannel file = FileChannel.open(whole.secondPath(), StandardOpenOption.WRITE)) {
      int unused = file.write(ByteBuffer.wrap(data.toByteArray()), position);
      if (reachesDisk) {
        file.force(/* metaData= */ false);
      }
    }
  }
}
