package minos.external;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import minos.local.LocalProgram;
import minos.text.CrashReasonFinder;

/** The process of a {@link UserProgram}; it is killed if it takes too long. */
final class RunningUserProgram implements AutoCloseable {
  static final ScheduledExecutorService TIMERS = timers();

  private static final int LINE_MAX = 1 << 24;
  private static final int ERRORS_MAX = 1 << 14;

  private final UserProgram program;
  private final Process process;
  private final BufferedReader output;
  private final CompletableFuture<String> errors = new CompletableFuture<>();

  /** What to write to the program, and how to read its answer. */
  interface Exchange<T> {
    T with(RunningUserProgram running) throws IOException;
  }

  RunningUserProgram(UserProgram program, Process process) {
    this.program = program;
    this.process = process;
    this.output = process.inputReader(StandardCharsets.UTF_8);
    Thread.ofPlatform().daemon().name("errors of a program").start(this::keepErrors);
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
    AtomicBoolean isLate = new AtomicBoolean();
    Future<?> timer =
        TIMERS.schedule(
            () -> {
              isLate.set(true);
              close();
            },
            limit.toMillis(),
            TimeUnit.MILLISECONDS);
    try {
      return exchange.with(this);
    } catch (IOException e) {
      throw program.failure(
          isLate.get()
              ? "did not answer %s within %d s; does it flush its output?"
                  .formatted(UserProgram.quoted(about), limit.toSeconds())
              : "%s before it answered %s%s"
                  .formatted(fate(), UserProgram.quoted(about), lastError()));
    } finally {
      timer.cancel(false);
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
    for (int next = output.read();
        next >= 0 && (next != '\n' || line.toString().isBlank());
        next = output.read()) {
      if (line.append((char) next).length() > LINE_MAX) {
        throw program.failure("wrote a line of more than 16 MB");
      }
    }
    return Optional.of(line.toString().strip()).filter(text -> !text.isEmpty());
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
            int next = output.read();
            while (next >= 0 && Character.isWhitespace(next)) {
              next = output.read();
            }
            return next >= 0;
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
    LocalProgram.kill(process);
  }
}
