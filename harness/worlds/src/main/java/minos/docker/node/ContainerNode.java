package minos.docker.node;

import com.github.dockerjava.api.command.InspectContainerResponse.Mount;
import com.github.dockerjava.api.exception.DockerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.cluster.Resources;
import minos.cluster.StoredFiles;
import minos.cluster.SystemCalls;
import minos.cluster.capability.HasFiles;
import minos.cluster.capability.HasResources;
import minos.cluster.capability.HasSystemCalls;
import minos.docker.ContainerSpec;
import minos.docker.Engine;
import minos.docker.engine.ContainerLogs;
import minos.host.HostNode;
import minos.host.SavedAssertions;
import minos.host.ServerFile;
import minos.host.clock.ServerClocks;
import minos.host.cluster.FileGlob;
import minos.host.disk.DataFolderFiles;
import minos.host.syscall.CallFaultInjector;
import minos.host.syscall.ContainerSupervisor;
import minos.host.syscall.Supervisor;
import minos.host.syscall.SyscallStatistics;
import minos.sighting.MarkedFiles;
import minos.sighting.SightingLog;

/** A node in a container. Adds the faults that need Docker: resource limits and file damage. */
public final class ContainerNode extends HostNode
    implements HasSystemCalls, HasFiles, HasResources {
  private final Engine engine;
  private final ContainerProcesses serverContainer;

  private volatile ContainerSpec.NodeSpec spec;
  private volatile boolean hasCopiedFiles;
  private final SavedAssertions assertions;

  /** Intercepts the server's system calls, to inject faults into them. */
  private Optional<Supervisor> supervisor = Optional.empty();

  private Optional<SystemCalls> syscalls = Optional.empty();

  ContainerNode(Engine engine, ContainerHost host, ContainerSpec.NodeSpec spec) {
    super(host, host.server());
    this.engine = engine;
    this.serverContainer = host.server();
    this.spec = spec;
    this.assertions =
        new SavedAssertions(
            () -> this.spec.environment(), file -> new ContainerFiles(engine, id()).read(file));
  }

  /**
   * The first start copies all of the node's files over the image's files. Later starts restore
   * only files that a fault deleted.
   */
  @Override
  public synchronized void start() throws FaultNotInjected {
    List<ServerFile> filesToCopy = spec.settings().copiedFiles();
    if (!filesToCopy.isEmpty() && state() == State.GONE) {
      ContainerFiles containerFiles = new ContainerFiles(engine, id());
      for (ServerFile file : filesToCopy) {
        try {
          if (!hasCopiedFiles || !containerFiles.exists(file.path())) {
            containerFiles.put(file, /* folder= */ "/", containerFiles.user());
          }
        } catch (IOException | DockerException e) {
          throw new FaultNotInjected(
              "%s cannot get the file %s: %s".formatted(name(), file.path(), e.getMessage()), e);
        }
      }
      hasCopiedFiles = true;
    }
    if (supervisor.isPresent() && state() == State.GONE) {
      openSupervisorSocket(supervisor.get());
    }
    if (state() == State.GONE) {
      assertions.beforeStart();
    }
    super.start();
  }

  @Override
  public void losePower() throws FaultNotInjected {
    assertions.save();
    super.losePower();
  }

  /** Enables system call faults if the spec requests them. Call before the first start. */
  public void watchSyscalls(SyscallStatistics statistics, SightingLog sightings) {
    if (spec.settings().watchedCalls()) {
      List<PathMatcher> logFileMatchers =
          spec.files().stream().map(log -> new FileGlob(log).matcher()).toList();
      Predicate<Path> isLogFile =
          file -> logFileMatchers.stream().anyMatch(log -> log.matches(file));
      Supervisor syscallSupervisor =
          new ContainerSupervisor(Path.of(spec.dataPath()), isLogFile, statistics);
      syscallSupervisor.reportTo(new MarkedFiles(name(), sightings));
      supervisor = Optional.of(syscallSupervisor);
      syscalls = Optional.of(new CallFaultInjector(this, syscallSupervisor, this::losePower));
    }
  }

  /** Opens the supervisor's socket through a link: the volume's path is too long for a socket. */
  private void openSupervisorSocket(Supervisor syscallSupervisor) throws FaultNotInjected {
    try {
      Path volume = volumeAt(ServerStartConfigurer.SOCKET_FOLDER);
      Path folder = Files.createTempDirectory("minos-calls");
      Path link = Files.createSymbolicLink(folder.resolve("link"), volume);
      try {
        Path socket = link.resolve(ServerStartConfigurer.SUPERVISOR_SOCKET.getFileName());
        syscallSupervisor.restartListenerAt(socket);
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw-rw-"));
      } finally {
        Files.delete(link);
        Files.delete(folder);
      }
    } catch (IOException | DockerException e) {
      throw new FaultNotInjected(name() + ": cannot watch its system calls: " + e.getMessage(), e);
    }
  }

  @Override
  public Optional<SystemCalls> systemCalls() {
    return syscalls;
  }

  /** Stops supervising the server's system calls, so the intercepted calls fail from then on. */
  public void stopWatchingSyscalls() {
    supervisor.ifPresent(Supervisor::close);
  }

  String id() {
    return serverContainer.id();
  }

  public ContainerSpec.NodeSpec spec() {
    return spec;
  }

  /** Replaces the container of this node, which must be down; {@link #start} starts the new one. */
  void replaceContainer(String container, ContainerSpec.NodeSpec newSpec) {
    serverContainer.replaceContainer(container);
    spec = newSpec;
  }

  /** Enables disk faults if the node has dedicated disks. The container must be running. */
  public void enableDiskFaults() throws FaultNotInjected {
    if (spec.diskMegabytes() > 0) {
      enableLoopDiskFaults(dataFolders());
    }
  }

  @Override
  public Resources resources() {
    return new Cgroup(engine, this);
  }

  @Override
  public StoredFiles files() throws FaultNotInjected {
    if (state() == State.RUNNING) {
      throw new FaultNotInjected(name() + " is running, so its files cannot be changed");
    }
    assertions.save();
    return storedFiles();
  }

  @Override
  public boolean hasFile(StoredFiles.Kind kind) throws FaultNotInjected {
    return !storedFiles().list(kind).isEmpty();
  }

  @Override
  public List<Long> localPids() throws FaultNotInjected {
    long pid = serverContainer.pid();
    ProcessHandle process = ProcessHandle.of(pid).orElse(null);
    if (process == null || !NodeShell.isLocalProcessOf(id(), pid)) {
      return List.of();
    }
    return Stream.concat(Stream.of(process), process.descendants())
        .map(ProcessHandle::pid)
        .toList();
  }

  /** The container's root, as a path on the Docker host. */
  Path rootFolder() throws FaultNotInjected {
    return Path.of("/proc", String.valueOf(serverContainer.pid()), "root");
  }

  /** The node's first data folder, if the current user can read it on this machine. */
  public Optional<Path> readableDataFolder() {
    try {
      return Optional.of(dataFolders().firstEntry().getValue()).filter(Files::isReadable);
    } catch (FaultNotInjected noVolume) {
      return Optional.empty();
    }
  }

  /** Copies the node's output across all restarts, and the files named in its spec. */
  public void collectLogs(Path folder) throws IOException {
    try {
      ContainerLogs.collect(engine, serverContainer.allIds(), spec.files(), folder);
      assertions.writeTo(folder);
    } catch (DockerException e) {
      throw new IOException("logs of " + name() + ": " + Engine.reason(e), e);
    }
  }

  /**
   * Maps each data folder's container path to its Docker host path. If the spec lists no data
   * folders, as in a cluster that an earlier run left running, uses all Minos volumes except the
   * one that holds Minos's own tools.
   */
  public SequencedMap<String, Path> dataFolders() throws FaultNotInjected {
    List<Path> dataPaths = spec.dataPaths().stream().map(Path::of).toList();
    SequencedMap<String, Path> folders = new LinkedHashMap<>();
    mounts()
        .filter(it -> dataPaths.isEmpty() ? isMinosData(it) : dataPaths.contains(target(it)))
        .sorted(Comparator.comparingInt(it -> dataPaths.indexOf(target(it))))
        .forEach(it -> folders.put(target(it).toString(), source(it)));
    if (folders.isEmpty()) {
      throw new FaultNotInjected(name() + " has no volume with files to change");
    }
    return folders;
  }

  /** The Docker host path of the volume that is mounted at a folder of the container. */
  private Path volumeAt(String folder) throws FaultNotInjected {
    return mounts()
        .filter(mount -> target(mount).equals(Path.of(folder)))
        .map(ContainerNode::source)
        .findFirst()
        .orElseThrow(() -> new FaultNotInjected(name() + " has no volume at " + folder));
  }

  private Stream<Mount> mounts() {
    List<Mount> mounts = engine.inspect(id()).getMounts();
    return mounts == null ? Stream.empty() : mounts.stream();
  }

  private static boolean isMinosData(Mount mount) {
    return String.valueOf(mount.getName()).startsWith("minos-")
        && !target(mount).equals(Path.of(ServerClocks.TOOLS_FOLDER));
  }

  private static Path source(Mount mount) {
    return Path.of(String.valueOf(mount.getSource()));
  }

  private static Path target(Mount mount) {
    return Path.of(mount.getDestination() == null ? "" : mount.getDestination().getPath());
  }

  /**
   * Files in the first data folder are named by their relative paths, and all other files by their
   * full paths in the container.
   */
  private StoredFiles storedFiles() throws FaultNotInjected {
    try {
      SequencedMap<String, Path> byPrefix = new LinkedHashMap<>();
      dataFolders()
          .forEach((path, folder) -> byPrefix.put(byPrefix.isEmpty() ? "" : path + "/", folder));
      return new DataFolderFiles(byPrefix, spec.layout(), loopDisk().isPresent());
    } catch (RuntimeException e) {
      throw new FaultNotInjected(name() + ": its volume: " + Engine.reason(e), e);
    }
  }
}
