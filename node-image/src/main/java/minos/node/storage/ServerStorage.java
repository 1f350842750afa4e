package minos.node.storage;

import java.io.Closeable;
import java.io.IOException;
import java.util.function.Consumer;
import minos.disk.Disk;
import minos.raft.RecoveredState;

/**
 * A server's persistent state: log and snapshots.
 *
 * @param recovered the state recovered at startup
 */
public record ServerStorage(DurableLog log, SnapshotStore snapshots, RecoveredState recovered)
    implements Closeable {

  /**
   * Opens log and snapshots, and creates them if there are none.
   *
   * @throws SnapshotCorruptedException if the snapshot is damaged or missing, and neither the log
   *     nor other servers can restore it
   */
  public static ServerStorage open(Disk disk, DurableLog.Settings settings, Consumer<String> logger)
      throws IOException {
    DurableLog log = DurableLog.open(disk, settings, logger);
    try {
      return new StorageRecovery(disk, settings, logger, log, log.takeRecovered()).recover();
    } catch (IOException e) {
      log.close();
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    try (log) { // closes the log even if closing the snapshots fails
      snapshots.close();
    }
  }
}
