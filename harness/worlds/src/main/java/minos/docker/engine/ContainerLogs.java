package minos.docker.engine;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.LogContainerCmd;
import com.github.dockerjava.api.exception.ConflictException;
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
import java.util.List;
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
  private static final int LAST_CHARACTERS = 1 << 14;

  private ContainerLogs() {}

  /** Output and errors of a container; empty if the engine has removed it, or is about to. */
  public static String text(Engine engine, String container) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    copy(engine, container, false, text::writeBytes);
    return text.toString(StandardCharsets.UTF_8);
  }

  /**
   * Passes on the lines that a container has written since its latest start, and later ones until
   * it ends. Does not wait.
   */
  public static void follow(Engine engine, String container, Consumer<String> listener) {
    String started =
        engine.client().inspectContainerCmd(container).exec().getState().getStartedAt();
    LineSplitter lines = new LineSplitter(listener);
    LogContainerCmd logs =
        engine
            .client()
            .logContainerCmd(container)
            .withFollowStream(true)
            .withSince((int) Instant.parse(String.valueOf(started)).getEpochSecond());
    Thread.ofVirtual()
        .start(() -> {
          try {
            copy(logs, lines::add);
          } catch (RuntimeException e) {
            // The engine has gone, which the run notices by itself.
          }
        });
  }

  /** The last lines of the output: as many as {@link #lastOutput} needs characters. */
  public static String end(Engine engine, String container) {
    ByteArrayOutputStream end = new ByteArrayOutputStream();
    copy(engine.client().logContainerCmd(container).withTail(LAST_CHARACTERS), end::writeBytes);
    return end.toString(StandardCharsets.UTF_8);
  }

  /** The last error in the output, or the end of the output, in one line. */
  public static String lastOutput(Engine engine, String container) {
    String text = end(engine, container);
    String last =
        CrashReasonFinder.in(text.substring(Math.max(0, text.length() - LAST_CHARACTERS)));
    return last.isEmpty() ? "none" : last;
  }

  /**
   * Copies the output of containers to {@code container.log} in a folder, and files of the last
   * one.
   *
   * @param files see {@link FileGlob}
   */
  public static void collect(
      Engine engine, List<String> containers, List<String> files, Path folder) throws IOException {
    try (TimedLog log = new TimedLog(folder.resolve("container.log"))) {
      for (String container : containers) {
        copy(engine, container, true, log::add);
      }
    }
    for (String pattern : files) {
      copyFiles(engine, containers.getLast(), new FileGlob(pattern), folder);
    }
  }

  /**
   * Writes the output of a container to a file, and the time at which the engine received each part
   * to another file beside it.
   */
  private static final class TimedLog implements AutoCloseable {
    private final OutputStream log;
    private final LogArrivalTimes.Recorder times;
    private long size;

    TimedLog(Path file) throws IOException {
      log = Files.newOutputStream(file);
      times = new LogArrivalTimes.Recorder(file);
    }

    void add(byte[] part) {
      int space = 0;
      while (space < part.length && part[space] != ' ') {
        space++;
      }
      try {
        addAfterTime(part, space);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private void addAfterTime(byte[] part, int space) throws IOException {
      try {
        Instant received = Instant.parse(new String(part, 0, space, StandardCharsets.US_ASCII));
        int text = Math.min(space + 1, part.length);
        log.write(part, text, part.length - text);
        size += part.length - text;
        times.reached(size, received);
      } catch (DateTimeParseException e) {
        log.write(part); // This engine gives no times.
        size += part.length;
      }
    }

    @Override
    public void close() throws IOException {
      times.close();
      log.close();
    }
  }

  /**
   * Passes on output and errors, in the order in which the engine received them; nothing if the
   * container is being removed.
   */
  private static void copy(
      Engine engine, String container, boolean withTimes, Consumer<byte[]> to) {
    copy(engine.client().logContainerCmd(container).withTimestamps(withTimes).withTailAll(), to);
  }

  private static void copy(LogContainerCmd logs, Consumer<byte[]> to) {
    try {
      logs.withStdOut(true).withStdErr(true).exec(payloadsTo(to)).awaitCompletion();
    } catch (ConflictException | NotFoundException e) {
      // The engine gives no logs of a container that it removes.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while reading logs", e);
    }
  }

  /** Passes on the bytes that the engine sends of a container's or a command's output. */
  public static ResultCallback.Adapter<Frame> payloadsTo(Consumer<byte[]> to) {
    return new ResultCallback.Adapter<>() {
      @Override
      public void onNext(Frame frame) {
        to.accept(frame.getPayload());
      }
    };
  }

  /** Copies files out of a container into a folder; does nothing if none exists. */
  private static void copyFiles(Engine engine, String container, FileGlob files, Path folder)
      throws IOException {
    Path root = files.root();
    try (InputStream stream =
            engine.client().copyArchiveFromContainerCmd(container, root.toString()).exec();
        TarArchiveInputStream tar = new TarArchiveInputStream(stream)) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        Path file = root.resolveSibling(entry.getName()).normalize();
        if (entry.isFile() && file.startsWith(root) && files.matches(file)) {
          Path target = folder.resolve(files.collected(file));
          Files.createDirectories(target.getParent());
          Files.copy(tar, target, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    } catch (NotFoundException e) {
      // The node has never written it.
    }
  }
}
