package minos.host.syscall;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import minos.text.BundledText;
import minos.time.Polling;

/**
 * Receives the filtered system calls of one program and its descendants, on a thread of its own;
 * see seccomp_unotify(2). Each caller waits until its {@link Call} is answered.
 */
final class CallListener implements AutoCloseable {
  /**
   * The Perl script that installs the filter and then starts the program. Its {@code use} lines are
   * removed, because the Perl that Minos mounts into containers has no modules.
   */
  private static final String LAUNCHER =
      BundledText.read(CallListener.class, "filter.pl").replaceAll("(?m)^use .*", "");

  private static final short AF_UNIX = 1;
  private static final int SOCK_DGRAM_CLOEXEC = 2 | 0x80000;
  private static final int MSG_CMSG_CLOEXEC = 0x40000000;
  private static final int SOCKET_PATH_BYTES = 108;
  private static final short POLLIN = 1;
  private static final int POLL_MILLIS = 200;
  private static final int EINTR = 4;
  private static final int NO_DESCRIPTOR = -1;
  private static final int IOV_MAX = 1024;
  private static final long PIDFD_OPEN = 434;
  private static final long PIDFD_GETFD = 438;

  // The ioctl requests and flags of linux/seccomp.h.
  private static final long NOTIF_RECV = 0xC0502100L;
  private static final long NOTIF_SEND = 0xC0182101L;
  private static final long NOTIF_ID_VALID = 0x40082102L;
  private static final long NOTIF_ADDFD = 0x40182103L;
  private static final int ADDFD_FLAG_SETFD = 1;
  private static final long NOTIF_SET_FLAGS = 0x40082104L;
  private static final int FLAG_CONTINUE = 1;

  // The sizes of C structs.
  private static final int POLLFD_BYTES = 8;
  private static final int NOTIFICATION_BYTES = 80;
  private static final int RESPONSE_BYTES = 24;

  /** Runs the caller and this listener on the same CPU, which is much faster. Needs Linux 6.6. */
  private static final long SYNC_WAKE_UP = 1;

  private final Consumer<Call> handler;
  private final Memory pollFd = new Memory(POLLFD_BYTES);
  private final Memory ioctlArgument = new Memory(RESPONSE_BYTES);
  private final CountDownLatch ended = new CountDownLatch(1);

  /**
   * The file descriptor being polled. At first it is the socket over which the launcher sends the
   * seccomp listener; afterwards it is that listener. Negative once closed.
   */
  private int descriptor;

  private volatile boolean closed;
  private OptionalLong latestCallId = OptionalLong.empty();
  private volatile boolean hasInterruptedCall;

  /** An intercepted system call, whose thread is blocked. */
  final class Call {
    final SystemCall syscall;
    final int threadId;
    private final long id;
    private final long[] arguments;

    private Call(Memory notification) {
      // The offsets are those of struct seccomp_notif.
      id = notification.getLong(0);
      threadId = notification.getInt(8);
      syscall = SystemCall.of(notification.getInt(16));
      arguments = notification.getLongArray(32, 6);
    }

    long argument(int argIndex) {
      return arguments[argIndex];
    }

    /** The call's file descriptor argument, if the call takes a descriptor. */
    int descriptor() {
      return (int) arguments[syscall.targetArgument];
    }

    /** Reads the 64-bit integers that an argument points to. */
    long[] readLongs(int argIndex, int count) throws IOException {
      long[] numbers = new long[count];
      int bytes = Long.BYTES * count;
      ByteBuffer.wrap(Arrays.copyOf(readMemory(argIndex, bytes), bytes))
          .order(ByteOrder.nativeOrder())
          .asLongBuffer()
          .get(numbers);
      return numbers;
    }

    /** The addresses and lengths of the buffers that the call writes, in pairs. */
    long[] writtenBuffers() throws IOException {
      if (syscall == SystemCall.WRITE || syscall == SystemCall.PWRITE) {
        return new long[] {argument(1), argument(2)};
      }
      return syscall.writesFromMemory()
          ? readLongs(/* argIndex= */ 1, 2 * Math.clamp(argument(2), 0, IOV_MAX))
          : new long[0];
    }

    long processId() throws IOException {
      String status = Files.readString(procFile("status"), StandardCharsets.ISO_8859_1);
      // The line "Tgid: 1234" has the pid of the calling thread's process.
      return Long.parseLong(status.replaceFirst("(?s).*\\nTgid:\\s*(\\d+).*", "$1"));
    }

    /**
     * Applies an action to a duplicate of the call's descriptor, which shares its offset and its
     * connection. Empty if the caller is gone, or if a sandbox forbids {@code pidfd_getfd}.
     */
    <T> Optional<T> withOwnDescriptor(IntFunction<T> action) {
      int duplicate = NO_DESCRIPTOR;
      try {
        int pidfd = (int) Libc.syscall(PIDFD_OPEN, processId(), 0, 0);
        duplicate = (int) Libc.syscall(PIDFD_GETFD, pidfd, descriptor(), 0);
        int ignored = Libc.close(pidfd);
        return duplicate < 0 ? Optional.empty() : Optional.of(action.apply(duplicate));
      } catch (IOException e) {
        return Optional.empty();
      } finally {
        int ignored = Libc.close(duplicate);
      }
    }

    /** A file in the thread's folder below {@code /proc}. */
    Path procFile(String name) {
      return Path.of("/proc/" + threadId + "/" + name);
    }

    /**
     * Reads the caller's memory that an argument points to; returns fewer bytes if the mapped
     * memory ends earlier.
     */
    byte[] readMemory(int argIndex, int bytes) throws IOException {
      return readAt(arguments[argIndex], bytes);
    }

    byte[] readAt(long address, int bytes) throws IOException {
      // The server waits, and one system call is much quicker than opening a file in /proc.
      long copy = Native.malloc(Math.max(1, bytes));
      try {
        long read =
            Libc.process_vm_readv(
                threadId,
                new long[] {copy, bytes},
                /* localCount= */ 1,
                new long[] {address, bytes},
                /* remoteCount= */ 1,
                /* flags= */ 0);
        return read == bytes
            ? new Pointer(copy).getByteArray(0, bytes)
            : readThroughProc(address, bytes);
      } finally {
        Native.free(copy);
      }
    }

    /** Also works at the end of a mapping, and where a sandbox forbids the quicker call. */
    private byte[] readThroughProc(long address, int bytes) throws IOException {
      try (RandomAccessFile memory = new RandomAccessFile(procFile("mem").toFile(), "r")) {
        byte[] buffer = new byte[bytes];
        memory.seek(address);
        return Arrays.copyOf(buffer, Math.max(0, memory.read(buffer)));
      }
    }

    /** False if the thread was killed meanwhile. */
    boolean isWaiting() {
      Memory argument = new Memory(Long.BYTES);
      argument.setLong(0, id);
      synchronized (CallListener.this) {
        return descriptor >= 0 && Libc.ioctl(descriptor, NOTIF_ID_VALID, argument) == 0;
      }
    }

    /** Lets the kernel execute the call. */
    void proceed() {
      answer(id, /* result= */ 0, /* error= */ 0, FLAG_CONTINUE);
    }

    /** Completes the call without executing it; {@code error} is an errno, or 0 for success. */
    void completeWith(int error) {
      answer(id, /* result= */ 0, -error, /* flags= */ 0);
    }

    /** Completes a write that Minos has made in the caller's place. */
    void returnCount(int bytes) {
      answer(id, bytes, /* error= */ 0, /* flags= */ 0);
    }

    /**
     * Completes a call of {@code open} by installing one of Minos's descriptors in the caller.
     * Closes Minos's descriptor.
     *
     * @param targetFd the desired fd; if it exceeds the caller's limit, the lowest free fd is used
     * @return whether the caller got {@code targetFd}
     */
    boolean completeWithFd(int sourceDescriptor, int targetFd, int flags) {
      int callerFd = addDescriptor(id, ADDFD_FLAG_SETFD, sourceDescriptor, targetFd, flags);
      if (callerFd < 0) {
        callerFd = addDescriptor(id, /* addFlags= */ 0, sourceDescriptor, /* targetFd= */ 0, flags);
      }
      int error = callerFd < 0 ? Native.getLastError() : 0;
      int ignored = Libc.close(sourceDescriptor);
      answer(id, callerFd, -error, /* flags= */ 0);
      return callerFd == targetFd;
    }
  }

  /**
   * Creates the socket and starts listening.
   *
   * @param handler must eventually answer each call, unless the calling thread is about to be
   *     killed
   */
  CallListener(Path socketFile, Consumer<Call> handler) throws IOException {
    this.handler = handler;
    byte[] path = socketFile.toString().getBytes(StandardCharsets.UTF_8);
    if (path.length >= SOCKET_PATH_BYTES) {
      throw new IOException("the name of the temporary folder is too long for a socket");
    }
    Files.deleteIfExists(socketFile);
    byte[] address =
        ByteBuffer.allocate(Short.BYTES + SOCKET_PATH_BYTES)
            .order(ByteOrder.nativeOrder())
            .putShort(AF_UNIX)
            .put(path)
            .array();
    descriptor = Libc.socket(AF_UNIX, SOCK_DGRAM_CLOEXEC, /* protocol= */ 0);
    if (descriptor < 0 || Libc.bind(descriptor, address, address.length) != 0) {
      int error = Native.getLastError();
      replaceDescriptor(NO_DESCRIPTOR);
      throw new IOException("cannot create " + socketFile + ": error " + error);
    }
    Thread.ofPlatform().daemon().name("system calls").start(this::listen);
  }

  /**
   * The Perl arguments that install a filter, send its listener descriptor to a socket, and then
   * exec a program.
   *
   * @param executable the program's path, or a name to look up in PATH
   */
  static List<String> launcherArguments(
      Path socket, byte[] filter, String executable, List<String> command) {
    List<String> argv =
        new ArrayList<>(
            List.of("-e", LAUNCHER, "--", socket.toString(), SystemCall.LAUNCHER_CALL_NUMBERS));
    argv.addAll(List.of(HexFormat.of().formatHex(filter), executable));
    argv.addAll(command);
    return argv;
  }

  private void listen() {
    try {
      if (awaitReadable()) {
        replaceDescriptor(receiveListenerFd());
        int ignored = Libc.ioctl(descriptor, NOTIF_SET_FLAGS, new Pointer(SYNC_WAKE_UP));
      }
      Memory notification = new Memory(NOTIFICATION_BYTES);
      while (descriptor >= 0 && awaitReadable()) {
        notification.clear();
        // The ioctl fails if a signal has interrupted the caller.
        if (Libc.ioctl(descriptor, NOTIF_RECV, notification) == 0) {
          Call call = new Call(notification);
          if (latestCallId.isPresent() && call.id != latestCallId.getAsLong() + 1) {
            hasInterruptedCall = true;
          }
          latestCallId = OptionalLong.of(call.id);
          handler.accept(call);
        }
      }
    } finally {
      replaceDescriptor(NO_DESCRIPTOR);
      ended.countDown();
    }
  }

  /**
   * Waits for input; returns false once all filtered programs have ended, or this listener is
   * closed.
   */
  private boolean awaitReadable() {
    int hangUpMask = 0x30; // POLLHUP | POLLNVAL
    // struct pollfd has the descriptor at offset 0, events at 4, and revents at 6.
    pollFd.setInt(0, descriptor);
    pollFd.setShort(4, POLLIN);
    while (!closed) {
      if (Libc.poll(pollFd, /* count= */ 1, POLL_MILLIS) > 0) {
        short events = pollFd.getShort(6);
        // Ignore POLLERR: the listener reports it briefly when Minos receives a signal.
        if ((events & (POLLIN | hangUpMask)) != 0) {
          return (events & POLLIN) != 0;
        }
      }
    }
    return false;
  }

  private int receiveListenerFd() {
    // A msghdr without data, and after it a cmsghdr with room for one descriptor.
    int msghdrBytes = 56;
    int cmsgBytes = 24;
    int controlOffset = 32;
    int controlLengthOffset = 40;
    int cmsghdrBytes = 16;
    int receivedFdOffset = msghdrBytes + cmsghdrBytes;
    Memory message = new Memory(msghdrBytes + cmsgBytes);
    message.clear();
    message.setPointer(controlOffset, message.share(msghdrBytes));
    message.setLong(controlLengthOffset, cmsgBytes);
    boolean isReceived =
        Libc.recvmsg(descriptor, message, MSG_CMSG_CLOEXEC) >= 0
            && message.getLong(controlLengthOffset) > 0;
    return isReceived ? message.getInt(receivedFdOffset) : NO_DESCRIPTOR;
  }

  private synchronized void replaceDescriptor(int next) {
    if (descriptor >= 0) {
      int ignored = Libc.close(descriptor);
    }
    descriptor = next;
  }

  private synchronized void answer(long id, int result, int error, int flags) {
    // The offsets are those of struct seccomp_notif_resp.
    ioctlArgument.setLong(0, id);
    ioctlArgument.setLong(8, result);
    ioctlArgument.setInt(16, error);
    ioctlArgument.setInt(20, flags);
    int ignored = ioctlWithRetry(NOTIF_SEND); // An error means that the thread was killed.
  }

  private synchronized int addDescriptor(
      long id, int addFlags, int sourceDescriptor, int targetFd, int flags) {
    // The offsets are those of struct seccomp_notif_addfd.
    ioctlArgument.setLong(0, id);
    ioctlArgument.write(8, new int[] {addFlags, sourceDescriptor, targetFd, flags}, 0, 4);
    return ioctlWithRetry(NOTIF_ADDFD);
  }

  private int ioctlWithRetry(long request) {
    int result;
    do {
      result = descriptor < 0 ? -1 : Libc.ioctl(descriptor, request, ioctlArgument);
    } while (descriptor >= 0 && result < 0 && Native.getLastError() == EINTR);
    return result;
  }

  /**
   * Whether a signal interrupted a call before this listener received it, as shown by a gap in the
   * ids. Such a call fails with EINTR unless the program's signal handler uses {@code SA_RESTART}.
   */
  boolean hasInterruptedCall() {
    return hasInterruptedCall;
  }

  /** Waits briefly for the last processes of a killed program, which may still be writing. */
  void awaitEnd() {
    boolean unusedHasEnded = Polling.until(Duration.ofSeconds(1), () -> ended.getCount() == 0);
  }

  @Override
  public void close() {
    closed = true;
  }
}
