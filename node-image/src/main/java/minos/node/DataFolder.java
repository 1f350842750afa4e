package minos.node;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import minos.disk.Disk;
import minos.disk.ForwardingDisk;
import minos.disk.VolatileDisk;
import minos.kv.StateMachine;
import minos.node.KvServer.OpenedResources;
import minos.node.admin.ServerCounters;
import minos.node.config.ServerOptions;
import minos.node.disk.FolderDisk;
import minos.node.replica.QueuedSnapshotOperations;
import minos.node.storage.DataFormatCheck;
import minos.node.storage.DurableLog;
import minos.node.storage.IdentityFile;
import minos.node.storage.ServerStorage;
import minos.raft.RaftRules;
import minos.raft.RecoveredState;

/**
 * Opens the files in a server's data folder. Errors have a one-line message for the user.
 *
 * @param diskWrapper wraps the disk, for tests
 * @param log receives lines for the server's log
 */
record DataFolder(
    ServerOptions options,
    UnaryOperator<Disk> diskWrapper,
    EventRecorder recorder,
    Consumer<String> log) {

  /** The state recovered at startup; {@code incarnation} is the random id of the server's disk. */
  record Contents(long incarnation, ServerStorage storage, StateMachine machine) {}

  /**
   * Opens the folder and recovers the server's state.
   *
   * @param resources closes the files if startup fails
   */
  Contents open(RaftRules rules, OpenedResources resources) throws IOException {
    try {
      Disk disk = openDisk();
      long incarnation = IdentityFile.readOrCreate(disk, new SecureRandom().nextLong());
      ServerStorage storage = resources.add(openStorage(disk, rules));
      return new Contents(
          incarnation, storage, QueuedSnapshotOperations.restoreNewest(storage.snapshots(), rules));
    } catch (IOException e) {
      throw new IOException("--data " + options.storage().folder() + ": " + describe(e), e);
    }
  }

  private Disk openDisk() throws IOException {
    FolderDisk folder = new FolderDisk(options.storage().folder());
    DataFormatCheck.requireSupported(folder);
    Disk disk =
        switch (options.storage().diskKind()) {
          case REAL -> folder;
          case VOLATILE -> new VolatileDisk(folder);
          case TORN -> VolatileDisk.withTornWrites(folder, new SplittableRandom(System.nanoTime()));
        };
    return new MeasuredDisk(diskWrapper.apply(disk), recorder.counters());
  }

  private ServerStorage openStorage(Disk disk, RaftRules rules) throws IOException {
    boolean bootstrapsWithPeers =
        !options.peers().joinsExisting() && options.peers().servers().size() > 1;
    DurableLog.Settings settings =
        new DurableLog.Settings(
            options.id(),
            /* folderId= */ System.nanoTime(),
            options.storage().segmentBytes(),
            /* hasPeers= */ options.peers().joinsExisting() || bootstrapsWithPeers,
            rules);
    ServerStorage storage = ServerStorage.open(disk, settings, log);
    RecoveredState recovered = storage.recovered();
    log.accept(
        "recovered from %s: term %s%s, %s log entries"
            .formatted(
                options.storage().folder(),
                recovered.termAndVote().term(),
                recovered
                    .snapshot()
                    .map(snapshot -> ", snapshot up to " + snapshot.index())
                    .orElse(""),
                recovered.log().size()));
    if (recovered.isEmpty() && bootstrapsWithPeers) {
      log.accept(
          "new cluster: starts once all of"
              + options.peers().servers().keySet().stream().map(id -> " " + id).collect(joining())
              + " are running");
    }
    return storage;
  }

  private static String describe(IOException e) {
    return e instanceof FileSystemException
        ? e.getClass().getSimpleName() + " " + e.getMessage()
        : String.valueOf(e.getMessage());
  }

  /** A disk that measures how long its writes and fsyncs take. */
  private static final class MeasuredDisk extends ForwardingDisk {
    private final ServerCounters counters;

    MeasuredDisk(Disk disk, ServerCounters counters) {
      super(disk);
      this.counters = counters;
    }

    @Override
    protected File wrap(String name, File file) {
      return new ForwardingFile(file) {

        @Override
        public void write(long position, ByteBuffer bytes) throws IOException {
          long start = System.nanoTime();
          super.write(position, bytes);
          counters.writeLatency.record(System.nanoTime() - start);
        }

        @Override
        public void fsync() throws IOException {
          long start = System.nanoTime();
          super.fsync();
          counters.fsyncLatency.record(System.nanoTime() - start);
        }
      };
    }
  }
}
