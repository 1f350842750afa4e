package minos.execution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.capability.HasRealProcess;
import minos.local.Folders;
import minos.local.OutsidePlaces;
import minos.local.ProcFolder;
import minos.run.series.Neighbourhood;
import minos.time.Polling;
import minos.time.RealTime;

/** Tells a {@link Neighbourhood} which files and ports the servers of a run use. */
final class SharingWatch {
  /** Between two looks at the sockets and the data, while the store is on trial. */
  private static final Duration INTERVAL = Duration.ofMillis(250);

  /** For so many intervals a store must have served before others may start beside it. */
  private static final int TRIAL_INTERVALS = 4;

  /** During the trial. A file may be open for only a moment. */
  private static final Duration FILE_INTERVAL = Duration.ofMillis(5);

  /** Afterwards. A look at the sockets costs tens of milliseconds, which the servers need. */
  private static final Duration LATER_INTERVAL = Duration.ofSeconds(4);

  private static final Duration LATER_FILE_INTERVAL = Duration.ofSeconds(1);

  private final Neighbourhood.Stay stay;
  private final List<Server> servers = new ArrayList<>();
  private final boolean needsFiles;
  private final BooleanSupplier isStarting;
  private final RealTime clock = new RealTime();
  private volatile boolean isOver;

  /** One server, and what it was seen to do with its data folder. */
  private static final class Server {
    final HasRealProcess process;
    final Path dataFolder;
    private Optional<Long> pid = Optional.empty();
    private Map<Path, List<Long>> files = Map.of();

    /** The first process has served before the watch begins, so its start is over. */
    private int looksSinceStart = TRIAL_INTERVALS;

    Server(HasRealProcess process, Path dataFolder) {
      this.process = process;
      this.dataFolder = dataFolder;
    }

    /** Since the last call. Faults and restarts change files, too, and do not count. */
    boolean hasWritten() throws FaultNotInjected {
      Map<Path, List<Long>> filesBefore = files;
      Optional<Long> pidBefore = pid;
      files = sizesAndTimes(dataFolder);
      pid = process.localPids().stream().min(Long::compare);
      boolean hasKeptRunning = pid.isPresent() && pid.equals(pidBefore);
      if (pid.isEmpty() || (pidBefore.isPresent() && !hasKeptRunning)) {
        looksSinceStart = 0;
      }
      return hasKeptRunning && ++looksSinceStart > TRIAL_INTERVALS && !files.equals(filesBefore);
    }
  }

  /**
   * Prepares to watch a cluster that has started.
   *
   * @param needsFiles whether the store promises to keep its data through a restart
   */
  SharingWatch(
      Neighbourhood.Stay stay, Cluster cluster, boolean needsFiles, BooleanSupplier isStarting) {
    this.stay = stay;
    this.needsFiles = needsFiles;
    this.isStarting = isStarting;
    Map<String, Path> folders = cluster.remains();
    for (Node node : cluster.nodes()) {
      if (node instanceof HasRealProcess process && folders.containsKey(node.name())) {
        servers.add(new Server(process, folders.get(node.name())));
      }
    }
  }

  void start() {
    if (!ProcFolder.exists() || servers.isEmpty()) {
      stay.provesNothing("Minos cannot see the files and ports of its servers on this system");
      return;
    }
    Thread.ofPlatform().daemon().name("sharing watch").start(this::watch);
  }

  void stop() {
    isOver = true;
  }

  private void watch() {
    try {
      Path dataFolder = servers.getFirst().dataFolder.toRealPath();
      OutsidePlaces places = new OutsidePlaces(Objects.requireNonNull(dataFolder.getParent()));
      // Files that are opened for each write can escape every look. So the data must be seen.
      boolean hasOwnData = !needsFiles;
      int intervals = 0;
      while (!isOver) {
        boolean isOnTrial = !stay.isSeparate();
        for (Server server : servers) {
          hasOwnData = hasOwnData || (isOnTrial && server.hasWritten() && !isOver);
        }
        if (intervals >= TRIAL_INTERVALS && hasOwnData) {
          stay.keepsOwnData();
        }
        boolean isServing = !isStarting.getAsBoolean();
        if (isOnTrial) {
          look(places, INTERVAL, intervals < TRIAL_INTERVALS ? FILE_INTERVAL : INTERVAL);
        } else {
          look(places, LATER_INTERVAL, LATER_FILE_INTERVAL);
        }
        intervals += isServing ? 1 : 0;
      }
      if (intervals > TRIAL_INTERVALS && !hasOwnData) {
        stay.provesNothing("Minos saw no write to {data}, so its data may be in a fixed folder");
      }
    } catch (IOException | FaultNotInjected e) {
      stay.provesNothing("Minos could not watch its servers: " + e.getMessage());
    }
  }

  private void look(OutsidePlaces places, Duration length, Duration fileInterval)
      throws FaultNotInjected {
    List<Long> pids = new ArrayList<>();
    for (Server server : servers) {
      pids.addAll(server.process.localPids());
    }
    stay.uses(places.socketsAndMappings(pids));
    long end = clock.nanos() + length.toNanos();
    while (!isOver && clock.nanos() < end) {
      stay.uses(places.openFiles(pids));
      Polling.pause(fileInterval);
    }
  }

  private static Map<Path, List<Long>> sizesAndTimes(Path folder) {
    Map<Path, List<Long>> files = new HashMap<>();
    try {
      for (Path file : Folders.files(folder)) {
        files.put(file, List.of(file.toFile().length(), file.toFile().lastModified()));
      }
    } catch (IOException | UncheckedIOException e) {
      files.put(folder, List.of()); // A file has vanished, which is a change, too.
    }
    return files;
  }
}
