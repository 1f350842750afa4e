package minos.host.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import minos.cluster.FaultNotInjected;
import minos.cluster.LogArrivalTimes;
import minos.local.LocalProgram;
import minos.text.LineSplitter;
import minos.time.Polling;
import minos.time.WallClock;

/**
 * Streams the output of a server to a local file and records arrival times, so that the output
 * survives the loss of the host.
 */
final class RemoteOutput implements AutoCloseable {
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(10);
  private static final int BUFFER_BYTES = 1 << 14;

  private final RemoteHost host;
  private final Path file;
  private final OutputStream localCopy;
  private final LogArrivalTimes.Recorder arrivalTimes;
  private Optional<Process> tailProcess = Optional.empty();
  private LineSplitter lines = new LineSplitter(line -> {});
  private long localCopyBytes;

  /** The offset in the local copy at which the host's current output file starts. */
  private long startOffset;

  RemoteOutput(RemoteHost host, Path file) throws IOException {
    this.host = host;
    this.file = file;
    this.localCopy = Files.newOutputStream(file);
    this.arrivalTimes = new LogArrivalTimes.Recorder(file);
  }

  /** Tails the host's output file until the current {@link HostLease} ends. */
  synchronized void follow() throws FaultNotInjected {
    tailProcess.ifPresent(LocalProgram::kill);
    startOffset = localCopyBytes;
    try {
      Process process =
          host.outputFollower().builder().redirectError(ProcessBuilder.Redirect.DISCARD).start();
      tailProcess = Optional.of(process);
      Thread.ofPlatform().daemon().name("minos-output").start(() -> read(process));
    } catch (IOException e) {
      throw new FaultNotInjected(host.name() + ": " + e.getMessage(), e);
    }
  }

  private void read(Process process) {
    byte[] buffer = new byte[BUFFER_BYTES];
    try (InputStream in = process.getInputStream()) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        add(Arrays.copyOf(buffer, count));
      }
    } catch (IOException e) {
      // collect() detects the incomplete log.
    }
  }

  private synchronized void add(byte[] bytes) throws IOException {
    localCopy.write(bytes);
    localCopyBytes += bytes.length;
    arrivalTimes.recordSize(localCopyBytes, WallClock.now());
    lines.add(bytes);
  }

  /** Passes all lines so far, and then each new one, to the listener. */
  synchronized void setListener(Consumer<String> listener) {
    lines = new LineSplitter(listener);
    try {
      lines.add(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private synchronized long receivedBytes() {
    return localCopyBytes - startOffset;
  }

  /** Copies the output received so far to a folder, and throws if it is incomplete. */
  void collect(Path folder) throws IOException, FaultNotInjected {
    try {
      long remoteBytes =
          host.isConnected()
              ? Long.parseLong(host.runOrFail("stat -c %s " + host.folder() + "/output"))
              : 0;
      if (!Polling.until(CATCH_UP_TIMEOUT, () -> receivedBytes() >= remoteBytes)) {
        throw new FaultNotInjected(host.name() + ": the end of its output has not arrived");
      }
    } finally {
      copyTo(folder.resolve("server.log"));
    }
  }

  private synchronized void copyTo(Path log) throws IOException {
    arrivalTimes.flush();
    Files.copy(file, log, StandardCopyOption.REPLACE_EXISTING);
    Files.copy(
        LogArrivalTimes.timesFile(file),
        LogArrivalTimes.timesFile(log),
        StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public synchronized void close() throws IOException {
    tailProcess.ifPresent(LocalProgram::kill);
    arrivalTimes.close();
    localCopy.close();
  }
}
