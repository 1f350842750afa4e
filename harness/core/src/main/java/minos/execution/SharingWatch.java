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
  private static final Duration INTERVAL = Duration.ofMillis(250);

  /** For so many intervals a store must have served before others may start beside it. */
  private static final int TRIAL_INTERVALS = 4;

  /** During the trial. A file may be open for only a moment. */
  private static final Duration FILE_INTERVAL = Duration.ofMillis(5);

  private final Neighbourhood.Stay stay;
  private final List<Server> servers = new ArrayList<>();
  private final boolean needsFiles;
  private final BooleanSupplier isStarting;
  private final RealTime clock = new RealTime();
  private volatile boolean isOver;

  private record Server(HasRealProcess process, Path dataFolder) {}

  /** The process of a server, and the size and time of each of its files. */
  private record DataState(Optional<Long> pid, Map<Path, List<Long>> files) {}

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
      Path dataFolder = servers.getFirst().dataFolder().toRealPath();
      OutsidePlaces places = new OutsidePlaces(Objects.requireNonNull(dataFolder.getParent()));
      while (!isOver && isStarting.getAsBoolean()) {
        look(places, FILE_INTERVAL);
      }
      // Files that are opened for each write can escape every look. So the data must be seen.
      boolean hasOwnData = !needsFiles;
      List<DataState> before = dataStates();
      int intervals = 0;
      while (!isOver) {
        look(places, ++intervals <= TRIAL_INTERVALS ? FILE_INTERVAL : INTERVAL);
        hasOwnData = hasOwnData || (hasWrittenSince(before) && !isOver);
        if (intervals >= TRIAL_INTERVALS && hasOwnData) {
          stay.keepsOwnData();
        }
      }
      if (intervals > TRIAL_INTERVALS && !hasOwnData) {
        stay.provesNothing("Minos saw no write to {data}, so its data may be in a fixed folder");
      }
    } catch (IOException | FaultNotInjected e) {
      stay.provesNothing("Minos could not watch its servers: " + e.getMessage());
    }
  }

  /** Takes one interval. */
  private void look(OutsidePlaces places, Duration fileInterval) throws FaultNotInjected {
    List<Long> pids = new ArrayList<>();
    for (Server server : servers) {
      pids.addAll(server.process().localPids());
    }
    stay.uses(places.socketsAndMappings(pids));
    long end = clock.nanos() + INTERVAL.toNanos();
    while (!isOver && clock.nanos() < end) {
      stay.uses(places.openFiles(pids));
      Polling.pause(fileInterval);
    }
  }

  /** A fault or a restart changes files, too, so only a server that has kept running counts. */
  private boolean hasWrittenSince(List<DataState> before) throws FaultNotInjected {
    List<DataState> now = dataStates();
    for (int index = 0; index < servers.size(); index++) {
      DataState earlier = before.get(index);
      if (earlier.pid().isPresent()
          && earlier.pid().equals(now.get(index).pid())
          && !earlier.files().equals(now.get(index).files())) {
        return true;
      }
    }
    return false;
  }

  private List<DataState> dataStates() throws FaultNotInjected {
    List<DataState> states = new ArrayList<>();
    for (Server server : servers) {
      Map<Path, List<Long>> files = new HashMap<>();
      try {
        for (Path file : Folders.files(server.dataFolder())) {
          files.put(file, List.of(file.toFile().length(), file.toFile().lastModified()));
        }
      } catch (IOException | UncheckedIOException e) {
        files.put(server.dataFolder(), List.of()); // A file has vanished, which is a change, too.
      }
      states.add(new DataState(server.process().localPids().stream().min(Long::compare), files));
    }
    return states;
  }
}
