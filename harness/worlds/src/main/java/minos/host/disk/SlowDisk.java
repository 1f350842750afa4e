package minos.host.disk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.cluster.FaultNotInjected;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.text.BundledText;

/** Slows down the {@link LoopDisk} of a node for as long as a helper process runs. */
public final class SlowDisk implements AutoCloseable {
  private static final Duration PROCESS_TIMEOUT = Duration.ofSeconds(10);
  private static final String SCRIPT = "slow-disk.pl";

  /** Matches dd's summary: {@code 4096 bytes (4.1 kB, 4.0 KiB) copied, 0.0213 s}. */
  private static final Pattern DD_SECONDS = Pattern.compile("copied, ([\\d.e-]+) s");

  private final Path folder;
  private final Path probeFile;
  private final long delayMillis;
  private final Process process;
  private boolean wasEverSlow;

  /**
   * Starts the process that delays writes.
   *
   * @param folder mount point
   * @param delayMillis how long a write waits on average
   */
  SlowDisk(Path folder, long delayMillis) throws FaultNotInjected {
    this.folder = folder;
    this.delayMillis = delayMillis;
    this.probeFile = folder.resolve(LoopDisk.PROBE_FILE);
    String script = BundledText.read(SlowDisk.class, SCRIPT);
    try {
      // Create the file now. Later, its creation would block before dd's timed write begins.
      Files.write(probeFile, new byte[0]);
      this.process =
          LocalProgram.of("perl", "-e", script, folder.toString(), String.valueOf(delayMillis))
              .start();
    } catch (IOException e) {
      throw new FaultNotInjected(folder + " could not be slowed down: " + e.getMessage(), e);
    }
  }

  long delayMillis() {
    return delayMillis;
  }

  /**
   * Times a test write (a probe), and returns whether it took more than half of the delay. The
   * process that delays the writes may legitimately exit when a power loss remounts the file
   * system.
   *
   * @throws FaultNotInjected if that process exited before any probe was slow
   */
  boolean isProbeWriteSlow() throws FaultNotInjected {
    if (!process.isAlive() && !wasEverSlow) {
      throw new FaultNotInjected(folder + " could not be slowed down: " + output());
    }
    CommandResult result =
        LocalProgram.of(
                "dd", "if=/dev/zero", "of=" + probeFile, "bs=4096", "count=1", "conv=fsync,notrunc")
            .withEnvironment("LC_ALL", "C")
            .run(PROCESS_TIMEOUT);
    Matcher seconds = DD_SECONDS.matcher(result.output());
    boolean isSlow =
        seconds.find() && Double.parseDouble(seconds.group(1)) * 1000 > delayMillis / 2.0;
    wasEverSlow |= isSlow;
    return isSlow;
  }

  private String output() {
    try (InputStream out = process.getInputStream()) {
      return new String(out.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /**
   * Ends the process that delays the writes.
   *
   * @throws FaultNotInjected if it does not end
   */
  void stopProcess() throws FaultNotInjected {
    process.destroy();
    try {
      if (!process.waitFor(PROCESS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new FaultNotInjected(folder + " is still slowed down by process " + process.pid());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Ends the delay, so that the disk is as fast as before. */
  @Override
  public void close() throws FaultNotInjected {
    stopProcess();
    try {
      Files.deleteIfExists(probeFile);
    } catch (IOException e) {
      // The node is down, and its disk not mounted.
    }
  }
}
