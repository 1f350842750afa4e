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
  private static final int LINE_MAX = 1 << 24;
  private static final int ERRORS_MAX = 1 << 14;

  private final UserProgram program;
  private final Process process;
  private final Reader output;
  private final CompletableFuture<String> errors = new CompletableFuture<>();

  /** Until the limit of an exchange. A timer for each would take longer than most exchanges. */
  private final AtomicLong ticksLeft = new AtomicLong(Long.MAX_VALUE);

  private final Future<?> watchdog;
  private volatile boolean isLate;

  /** {@link BufferedReader#readLine} has no limit, and its single characters are slow. */
  private final char[] buffer = new char[1 << 13];

  private int next;
  private int filled;

  /** What to write to the program, and how to read its answer. */
  interface Exchange<T> {
    T with(RunningUserProgram running) throws IOException;
  }

  RunningUserProgram(UserProgram program, Process process) {
    this.program = program;
    this.process = process;
    this.output = new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8);
    Thread.ofPlatform().daemon().name("errors of a program").start(this::keepErrors);
    watchdog =
        TIMERS.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    if (ticksLeft.decrementAndGet() < 0) {
      isLate = true;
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

  private void keepErrors() {
    String last = "";
    byte[] part = new byte[ERRORS_MAX];
    try (InputStream in = process.getErrorStream()) {
      for (int count = in.read(part); count >= 0; count = in.read(part)) {
        last =
            last.substring(Math.max(0, last.length() - ERRORS_MAX))
                + new String(part, 0, count, StandardCharsets.UTF_8);
      }
    } catch (IOException e) { // It was killed; what it wrote before counts.
    }
    errors.complete(last);
  }

  /**
   * @param about what it was asked, for messages
   * @throws IllegalArgumentException if it ends before it has answered, or takes too long
   */
  <T> T within(Duration limit, String about, Exchange<T> exchange) {
    ticksLeft.set(limit.toMillis() / TICK_MILLIS);
    try {
      return exchange.with(this);
    } catch (IOException e) {
      throw program.failure(
          isLate
              ? "did not answer %s within %d s; does it flush its output?"
                  .formatted(UserProgram.quoted(about), limit.toSeconds())
              : "%s before it answered %s%s"
                  .formatted(fate(), UserProgram.quoted(about), lastError()));
    } finally {
      ticksLeft.set(Long.MAX_VALUE);
    }
  }

  private String fate() {
    return process
        .onExit()
        .thenApply(ended -> "exited with code " + ended.exitValue())
        .completeOnTimeout("closed its output", 1, TimeUnit.SECONDS)
        .join();
  }

  private String lastError() {
    String words = CrashReasonFinder.in(errors.completeOnTimeout("", 1, TimeUnit.SECONDS).join());
    return words.isEmpty() ? "" : ": " + words;
  }

  void write(String line) throws IOException {
    process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  void flush() throws IOException {
    process.getOutputStream().flush();
  }

  void endInput() throws IOException {
    process.getOutputStream().close();
  }

  /** The next line that is not blank; empty at the end of the output. */
  Optional<String> read() throws IOException {
    StringBuilder line = new StringBuilder();
    while (fill()) {
      int from = next;
      while (next < filled && buffer[next] != '\n') {
        next++;
      }
      if (line.append(buffer, from, next - from).length() > LINE_MAX) {
        throw program.failure("wrote a line of more than 16 MB");
      }
      if (next < filled) {
        next++;
        if (!line.toString().isBlank()) {
          break;
        }
      }
    }
    return Optional.of(line.toString().strip()).filter(text -> !text.isEmpty());
  }

  /** Waits until the buffer has a character; false at the end of the output. */
  private boolean fill() throws IOException {
    if (next >= filled) {
      filled = output.read(buffer);
      next = 0;
    }
    return filled > 0;
  }

  String readAnswer() throws IOException {
    return read().orElseThrow(EOFException::new);
  }

  /** Ends its input, and returns whether it writes more than was read, within the limit. */
  boolean hasMoreLines(Duration limit) {
    return within(
        limit,
        "the end of its input",
        it -> {
          try {
            endInput();
            while (fill() && Character.isWhitespace(buffer[next])) {
              next++;
            }
            return next < filled;
          } catch (IOException e) { // It was killed at the limit, which is no mistake here.
            return false;
          }
        });
  }

  /** Waits for its end. */
  void requireSuccess() throws IOException {
    if (process.onExit().join().exitValue() != 0) {
      throw new EOFException();
    }
  }

  @Override
  public void close() {
    watchdog.cancel(false);
    LocalProgram.kill(process);
  }
}
