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

/**
 * A long-running child process. Callers send it input, then read its output up to a marker line.
 */
public final class InteractiveProcess implements AutoCloseable {
  private final Process process;

  /** The output lines; an empty Optional marks the end of the stream. */
  private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

  /**
   * The output up to a marker line.
   *
   * @param priorOutput the output before the marker line
   * @param markerLine the marker line; empty if the program has ended or the wait timed out
   */
  public record Answer(String priorOutput, Optional<String> markerLine) {
    /** The last line of the preceding output, for an error message. */
    public String lastLine() {
      return priorOutput.strip().lines().reduce((earlier, later) -> later).orElse("no answer");
    }
  }

  public InteractiveProcess(LocalProgram program) throws FaultNotInjected {
    try {
      process = program.start();
    } catch (IOException e) {
      throw new FaultNotInjected(String.valueOf(e.getMessage()), e);
    }
    // Not a virtual thread: reading from a process would pin its carrier.
    Thread.ofPlatform().daemon().name("minos-remote").start(this::queueOutputLines);
  }

  private void queueOutputLines() {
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

  /**
   * Writes to the program's input. If the write fails, the program is ended, and the next {@link
   * #readUntilLine} returns what it has printed.
   */
  public void send(String text) {
    try {
      process.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
    } catch (IOException e) {
      process.destroy();
    }
  }

  public void closeStdin() {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      process.destroy();
    }
  }

  /**
   * Reads up to a line with this prefix.
   *
   * @param lineTimeout the timeout for each line
   */
  public Answer readUntilLine(String markerPrefix, Duration lineTimeout) {
    List<String> priorOutput = new ArrayList<>();
    try {
      for (Optional<String> line = nextLine(lineTimeout);
          line.isPresent();
          line = nextLine(lineTimeout)) {
        if (line.get().startsWith(markerPrefix)) {
          return new Answer(String.join("\n", priorOutput), line);
        }
        priorOutput.add(line.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return new Answer(String.join("\n", priorOutput), Optional.empty());
  }

  private Optional<String> nextLine(Duration timeout) throws InterruptedException {
    return Objects.requireNonNullElse(
        lines.poll(timeout.toMillis(), TimeUnit.MILLISECONDS), Optional.empty());
  }

  @Override
  public void close() {
    LocalProgram.kill(process);
  }
}
