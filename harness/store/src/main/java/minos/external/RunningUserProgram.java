package minos.external;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import minos.local.LocalProgram;
import minos.text.CrashReasonFinder;

/** The process of a {@link UserProgram}; it is killed if it takes too long. */
final class RunningUserProgram implements AutoCloseable {
  static final ScheduledExecutorService TIMERS = timers();

  private static final long TICK_MILLIS = 250;
  private static final int LINE_CHARS_MAX = 1 << 24;
  private static final int STDERR_TAIL_LENGTH = 1 << 14;

  private final UserProgram program;
  private final Process process;
  private final Reader stdout;
  private final CompletableFuture<String> stderrTail = new CompletableFuture<>();

  /**
   * The number of watchdog ticks left before the current request times out. Counting ticks is
   * cheap; scheduling a timer per request would take longer than most requests do.
   */
  private final AtomicLong ticksLeft = new AtomicLong(Long.MAX_VALUE);

  private final Future<?> watchdog;
  private volatile boolean hasTimedOut;

  /**
   * Buffers standard output. A {@code BufferedReader} would not do: {@link BufferedReader#readLine}
   * has no length limit, and reading single characters is slow.
   */
  private final char[] buffer = new char[1 << 13];

  private int bufferPosition;
  private int bufferLimit;

  /** What to write to the program, and how to read its answer. */
  interface Exchange<T> {
    T perform(RunningUserProgram running) throws IOException;
  }

  RunningUserProgram(UserProgram program, Process process) {
    this.program = program;
    this.process = process;
    this.stdout = new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8);
    Thread.ofPlatform().daemon().name("errors of a program").start(this::captureStderr);
    watchdog =
        TIMERS.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    if (ticksLeft.decrementAndGet() < 0) {
      hasTimedOut = true;
      close();
    }
  }

  private static ScheduledExecutorService timers() {
    ScheduledThreadPoolExecutor timers =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("limits of programs").factory());
    timers.setRemoveOnCancelPolicy(true);
    return timers;
  }

  private void captureStderr() {
    String tail = "";
    byte[] chunk = new byte[STDERR_TAIL_LENGTH];
    try (InputStream in = process.getErrorStream()) {
      for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
        tail =
            tail.substring(Math.max(0, tail.length() - STDERR_TAIL_LENGTH))
                + new String(chunk, 0, count, StandardCharsets.UTF_8);
      }
    } catch (IOException e) { // The program was killed; keep what it wrote before.
    }
    stderrTail.complete(tail);
  }

  /**
   * Performs an exchange with a timeout.
   *
   * @param request describes the request, for error messages
   * @throws IllegalArgumentException if the program exits before it has answered, or takes too long
   */
  <T> T exchangeWithin(Duration timeout, String request, Exchange<T> exchange) {
    ticksLeft.set(timeout.toMillis() / TICK_MILLIS);
    try {
      return exchange.perform(this);
    } catch (IOException e) {
      throw program.failure(
          hasTimedOut
              ? "did not answer %s within %d s; does it flush its output?"
                  .formatted(UserProgram.abbreviate(request), timeout.toSeconds())
              : "%s before it answered %s%s"
                  .formatted(describeExit(), UserProgram.abbreviate(request), crashReasonSuffix()));
    } finally {
      ticksLeft.set(Long.MAX_VALUE);
    }
  }

  private String describeExit() {
    return process
        .onExit()
        .thenApply(ended -> "exited with code " + ended.exitValue())
        .completeOnTimeout("closed its output", 1, TimeUnit.SECONDS)
        .join();
  }

  private String crashReasonSuffix() {
    String reason =
        CrashReasonFinder.reasonIn(stderrTail.completeOnTimeout("", 1, TimeUnit.SECONDS).join());
    return reason.isEmpty() ? "" : ": " + reason;
  }

  void writeLine(String line) throws IOException {
    process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  void flush() throws IOException {
    process.getOutputStream().flush();
  }

  void closeStdin() throws IOException {
    process.getOutputStream().close();
  }

  /** The next line that is not blank; empty at the end of the output. */
  Optional<String> readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    while (fillBuffer()) {
      int from = bufferPosition;
      while (bufferPosition < bufferLimit && buffer[bufferPosition] != '\n') {
        bufferPosition++;
      }
      line.append(buffer, from, bufferPosition - from);
      if (line.length() > LINE_CHARS_MAX) {
        throw program.failure("wrote a line of more than 16 MB");
      }
      boolean isAtNewline = bufferPosition < bufferLimit;
      if (isAtNewline) {
        bufferPosition++;
        if (!line.toString().isBlank()) {
          break;
        }
      }
    }
    String text = line.toString().strip();
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  /** Waits until the buffer has a character; false at the end of the output. */
  private boolean fillBuffer() throws IOException {
    if (bufferPosition >= bufferLimit) {
      bufferLimit = stdout.read(buffer);
      bufferPosition = 0;
    }
    return bufferLimit > 0;
  }

  String readAnswer() throws IOException {
    return readLine().orElseThrow(EOFException::new);
  }

  /**
   * Closes the program's input, and returns whether any unread output follows before the timeout.
   */
  boolean closeStdinAndFindOutput(Duration timeout) {
    return exchangeWithin(
        timeout,
        "the end of its input",
        it -> {
          try {
            closeStdin();
            while (fillBuffer() && Character.isWhitespace(buffer[bufferPosition])) {
              bufferPosition++;
            }
            return bufferPosition < bufferLimit;
          } catch (IOException e) { // The watchdog killed the program, which is fine here.
            return false;
          }
        });
  }

  /** Waits for the program to exit, and throws unless its exit code is 0. */
  void awaitSuccess() throws IOException {
    if (process.onExit().join().exitValue() != 0) {
      throw new EOFException(); // exchangeWithin reports it with the exit code and standard error.
    }
  }

  @Override
  public void close() {
    watchdog.cancel(false);
    LocalProgram.kill(process);
  }
}
