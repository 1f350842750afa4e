package minos.docker.engine;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.LogContainerCmd;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Frame;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import minos.cluster.LogArrivalTimes;
import minos.docker.Engine;
import minos.host.cluster.FileGlob;
import minos.text.CrashReasonFinder;
import minos.text.LineSplitter;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Copies the output and files of a container, which need not be running. */
public final class ContainerLogs {
  private static final int TAIL_LINES = 1 << 14;
  private static final int ERROR_SEARCH_CHARS = 1 << 14;

  private ContainerLogs() {}

  /** A container's stdout and stderr; empty if the container is removed or being removed. */
  public static String readAll(Engine engine, String container) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    copyOutput(engine.client().logContainerCmd(container).withTailAll(), text::writeBytes);
    return text.toString(StandardCharsets.UTF_8);
  }

  /**
   * Streams a container's output lines to the listener, from its latest start until it exits. Does
   * not block.
   */
  public static void follow(Engine engine, String container, Consumer<String> listener) {
    String startedAt = engine.inspect(container).getState().getStartedAt();
    LineSplitter lines = new LineSplitter(listener);
    LogContainerCmd logs =
        engine
            .client()
            .logContainerCmd(container)
            .withFollowStream(true)
            .withSince((int) Instant.parse(String.valueOf(startedAt)).getEpochSecond());
    Thread.ofVirtual()
        .start(() -> {
          try {
            copyOutput(logs, lines::add);
          } catch (RuntimeException e) {
            // The engine is gone; the run detects that elsewhere.
          }
        });
  }

  /** When the engine received the container's last output; {@link Instant#MIN} if there is none. */
  public static Instant lastOutputTime(Engine engine, String container) {
    try {
      return lastFrames(engine, container, /* lines= */ 1).stream()
          .flatMap(frame -> frame.receivedAt().stream())
          .max(Instant::compareTo)
          .orElse(Instant.MIN);
    } catch (DockerException e) {
      return Instant.MIN; // Some logging drivers cannot be read.
    }
  }

  /**
   * The last {@code TAIL_LINES} lines of output.
   *
   * @param after output up to this time is left out. The engine's own filter is too coarse for
   *     that: it knows only whole seconds
   */
  public static String tail(Engine engine, String container, Instant after) {
    ByteArrayOutputStream tail = new ByteArrayOutputStream();
    for (TimedFrame frame : lastFrames(engine, container, TAIL_LINES)) {
      boolean isTooOld = frame.receivedAt().filter(time -> !time.isAfter(after)).isPresent();
      if (!isTooOld) {
        tail.writeBytes(frame.output());
      }
    }
    return tail.toString(StandardCharsets.UTF_8);
  }

  private static List<TimedFrame> lastFrames(Engine engine, String container, int lines) {
    List<TimedFrame> frames = new ArrayList<>();
    copyOutput(
        engine.client().logContainerCmd(container).withTimestamps(true).withTail(lines),
        frame -> frames.add(TimedFrame.parse(frame)));
    return frames;
  }

  /** In one line: the last error in the {@linkplain #tail tail}, or else the end of the tail. */
  public static String lastErrorOrOutput(Engine engine, String container, Instant after) {
    String text = tail(engine, container, after);
    String reason =
        CrashReasonFinder.reasonIn(text.substring(Math.max(0, text.length() - ERROR_SEARCH_CHARS)));
    return reason.isEmpty() ? "none" : reason;
  }

  /**
   * Copies the output of containers to {@code container.log} in a folder, and copies files from the
   * last container.
   *
   * @param filePatterns patterns of the files to copy; see {@link FileGlob}
   */
  public static void collect(
      Engine engine, List<String> containers, List<String> filePatterns, Path folder)
      throws IOException {
    try (TimedLog log = new TimedLog(folder.resolve("container.log"))) {
      for (String container : containers) {
        copyOutput(
            engine.client().logContainerCmd(container).withTimestamps(true).withTailAll(),
            log::add);
      }
    }
    for (String pattern : filePatterns) {
      copyFiles(engine, containers.getLast(), new FileGlob(pattern), folder);
    }
  }

  /**
   * Writes a container's output to a file, and the engine's timestamp of each frame (chunk of
   * output) to a sibling file.
   */
  private static final class TimedLog implements AutoCloseable {
    private final OutputStream log;
    private final LogArrivalTimes.Recorder times;
    private long bytesWritten;

    TimedLog(Path file) throws IOException {
      log = Files.newOutputStream(file);
      times = new LogArrivalTimes.Recorder(file);
    }

    void add(byte[] payload) {
      TimedFrame frame = TimedFrame.parse(payload);
      try {
        log.write(frame.output());
        bytesWritten += frame.output().length;
        if (frame.receivedAt().isPresent()) {
          times.recordSize(bytesWritten, frame.receivedAt().get());
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() throws IOException {
      times.close();
      log.close();
    }
  }

  /**
   * Copies stdout and stderr in the order in which the engine received them; nothing if the
   * container is being removed.
   */
  private static void copyOutput(LogContainerCmd logs, Consumer<byte[]> sink) {
    try {
      logs.withStdOut(true).withStdErr(true).exec(payloadsTo(sink)).awaitCompletion();
    } catch (ConflictException | NotFoundException e) {
      // The container is removed or being removed.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while reading logs", e);
    }
  }

  /** A callback that passes the payload of each output frame to the sink. */
  public static ResultCallback.Adapter<Frame> payloadsTo(Consumer<byte[]> sink) {
    return new ResultCallback.Adapter<>() {
      @Override
      public void onNext(Frame frame) {
        sink.accept(frame.getPayload());
      }
    };
  }

  /** Copies files out of a container into a folder; does nothing if none exists. */
  private static void copyFiles(Engine engine, String container, FileGlob glob, Path folder)
      throws IOException {
    Path root = glob.root();
    try (InputStream stream =
            engine.client().copyArchiveFromContainerCmd(container, root.toString()).exec();
        TarArchiveInputStream tar = new TarArchiveInputStream(stream)) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        // The name of each entry begins with the last element of the root.
        Path file = root.resolveSibling(entry.getName()).normalize();
        if (entry.isFile() && file.startsWith(root) && glob.matches(file)) {
          Path target = folder.resolve(glob.relativeCopyPath(file));
          Files.createDirectories(target.getParent());
          Files.copy(tar, target, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    } catch (NotFoundException e) {
      // The node has never written these files.
    }
  }

  /** A frame of a container's log, such as {@code 2026-01-31T12:00:00.123456789Z listening}. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record TimedFrame(Optional<Instant> receivedAt, byte[] output) {
    static TimedFrame parse(byte[] payload) {
      String text = new String(payload, StandardCharsets.ISO_8859_1);
      String firstWord = text.split(" ", 2)[0];
      try {
        int outputStart = Math.min(firstWord.length() + 1, payload.length);
        return new TimedFrame(
            Optional.of(Instant.parse(firstWord)),
            Arrays.copyOfRange(payload, outputStart, payload.length));
      } catch (DateTimeParseException e) {
        return new TimedFrame(/* receivedAt= */ Optional.empty(), payload);
      }
    }
  }
}
