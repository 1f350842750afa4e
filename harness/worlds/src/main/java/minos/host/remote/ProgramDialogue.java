package minos.host.remote;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import minos.cluster.FaultNotInjected;
import minos.local.LocalProgram;

/** A program that stays open, and whose output is read up to certain lines. */
public final class ProgramDialogue implements AutoCloseable {
  private final Process process;

  /** Empty marks the end. */
  private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

  /**
   * @param before the output up to the wanted line
   * @param line empty if the program has ended, or the time was up
   */
  public record Answer(String before, Optional<String> line) {
    /** The last thing that it said, for a message. */
    public String lastLine() {
      return before.strip().lines().reduce((first, second) -> second).orElse("no answer");
    }
  }

  public ProgramDialogue(LocalProgram program) throws FaultNotInjected {
    try {
      process = program.start();
    } catch (IOException e) {
      throw new FaultNotInjected(String.valueOf(e.getMessage()), e);
    }
    // A platform thread, since reading from a process would occupy the carrier of a virtual one.
    Thread.ofPlatform().daemon().name("minos-remote").start(this::read);
  }

  private void read() {
    try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
      reader.lines().forEach(line -> lines.add(Optional.of(line)));
    } catch (IOException | UncheckedIOException e) {
      // Killing the program has closed the stream.
    }
    lines.add(Optional.empty());
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** If that fails, the next {@link #await} says why. */
  public void send(String text) {
    try {
      process.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
    } catch (IOException e) {
      process.destroy();
    }
  }

  public void endInput() {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      process.destroy();
    }
  }

  /**
   * Reads up to a line with this beginning.
   *
   * @param silence the longest wait for any one line
   */
  public Answer await(String beginning, Duration silence) {
    List<String> before = new ArrayList<>();
    try {
      for (Optional<String> line = next(silence); line.isPresent(); line = next(silence)) {
        if (line.get().startsWith(beginning)) {
          return new Answer(String.join("\n", before), line);
        }
        before.add(line.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return new Answer(String.join("\n", before), Optional.empty());
  }

  private Optional<String> next(Duration limit) throws InterruptedException {
    return Objects.requireNonNullElse(
        lines.poll(limit.toMillis(), TimeUnit.MILLISECONDS), Optional.empty());
  }

  @Override
  public void close() {
    LocalProgram.kill(process);
  }
}
