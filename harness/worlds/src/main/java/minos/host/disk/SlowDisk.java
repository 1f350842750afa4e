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

/** Slows down the {@link LoopDisk} of a node for as long as the node's process runs. */
public final class SlowDisk implements AutoCloseable {
  private static final Duration PROCESS_TIMEOUT = Duration.ofSeconds(10);
  private static final String SCRIPT = "slow-disk.pl";
  private static final Pattern DD_SECONDS = Pattern.compile("copied, ([\\d.e-]+) s");

  private final Path folder;
  private final Path probe;
  private final long millis;
  private final Process process;
  private boolean hadEffect;

  /**
   * Starts the process that delays writes.
   *
   * @param folder mount point
   * @param millis how long a write waits on average
   */
  SlowDisk(Path folder, long millis) throws FaultNotInjected {
    this.folder = folder;
    this.millis = millis;
    this.probe = folder.resolve(LoopDisk.PROBE);
    String script = BundledText.of(SlowDisk.class, SCRIPT);
    try {
      Files.write(probe, new byte[0]); // creating it later would wait before the measurement
      this.process =
          LocalProgram.of("perl", "-e", script, folder.toString(), String.valueOf(millis)).start();
    } catch (IOException e) {
      throw new FaultNotInjected(folder + " could not be slowed down: " + e.getMessage(), e);
    }
  }

  long millis() {
    return millis;
  }

  /**
   * Measures whether a write takes longer than usual now. The process may end after it had an
   * effect: a power loss shuts the file system down, and it is then mounted anew.
   *
   * @throws FaultNotInjected if the process ended without any effect, so that a slow write would
   *     have another reason
   */
  boolean probeSlowness() throws FaultNotInjected {
    if (!process.isAlive() && !hadEffect) {
      throw new FaultNotInjected(folder + " could not be slowed down: " + output());
    }
    CommandResult written =
        LocalProgram.of(
                "dd", "if=/dev/zero", "of=" + probe, "bs=4096", "count=1", "conv=fsync,notrunc")
            .withEnvironment("LC_ALL", "C")
            .run(PROCESS_TIMEOUT);
    Matcher took = DD_SECONDS.matcher(written.output());
    boolean isSlow = took.find() && Double.parseDouble(took.group(1)) * 1000 > millis / 2.0;
    hadEffect |= isSlow;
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
      Files.deleteIfExists(probe);
    } catch (IOException e) {
      // The node is down, and its disk not mounted.
    }
  }
}
