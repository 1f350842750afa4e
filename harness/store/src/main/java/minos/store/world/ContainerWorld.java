package minos.store.world;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.docker.ContainerCluster;
import minos.docker.Containers;
import minos.docker.Engine;
import minos.docker.EngineFaultLimits;
import minos.docker.Kernel;
import minos.docker.image.ToolsImage;
import minos.host.clock.VdsoClock;
import minos.log.MinosLog;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.RoleDescription;
import minos.store.description.StoreDescription;
import minos.time.Time;

/** Runs the servers of a described store in containers. */
public final class ContainerWorld implements StoreWorld {
  private static final MinosLog LOG = MinosLog.of(ContainerWorld.class);

  /**
   * Matches error messages about a server, such as "n2 ...", rather than about the container
   * engine.
   */
  private static final Pattern NODE_FAILED =
      Pattern.compile("(?:a node exited.*?: )?(?<node>n\\d+) ");

  /** Faults that only the reference store supports, since the server must cooperate. */
  private static final Map<Capability, String> ALWAYS_UNAVAILABLE =
      Map.of(
          Capability.CRASH_POINT, "only the reference store can crash at points of its protocol");

  @Override
  public World world() {
    return World.DOCKER;
  }

  @Override
  public Optional<String> unavailableReason() {
    return ContainerCluster.unavailable(ToolsImage.NAME);
  }

  @Override
  public Map<Capability, String> unavailableFaults(Optional<StoreDescription> store) {
    Map<Capability, String> missing =
        EngineFaultLimits.unavailableWithWatchedCalls(ToolsImage.NAME);
    missing.putAll(ALWAYS_UNAVAILABLE);
    Optional<String> whyNoClockLibrary = store.flatMap(ServerContainerSpecs::whyNoClockFaults);
    EngineFaultLimits.markUnavailable(missing, whyNoClockLibrary, Capability.CLOCK_RATE);
    // Wall clock faults are unavailable only if Minos can neither preload its clock library nor
    // patch the vDSO, the kernel's code through which a process reads the time.
    EngineFaultLimits.markUnavailable(
        missing,
        whyNoClockLibrary.flatMap(why ->
            EngineFaultLimits.volumeObstacle()
                .or(VdsoClock::whyUnsupported)
                .map(vdsoObstacle -> why + "; " + vdsoObstacle)),
        Capability.CLOCK_WALL);
    Optional<String> diskObstacle = EngineFaultLimits.diskObstacle();
    EngineFaultLimits.markUnavailable(
        missing,
        diskObstacle,
        Capability.POWER_LOSS,
        Capability.TORN_WRITES,
        Capability.DISK_TROUBLE,
        Capability.DISK_SLOW);
    // A power loss at a system call needs such a disk, too.
    diskObstacle.ifPresent(why -> missing.putIfAbsent(Capability.SYSTEM_CALLS, why));
    return missing;
  }

  @Override
  public Map<Capability, String> faultMechanisms() {
    return Kernel.of(ToolsImage.NAME).means();
  }

  @Override
  public List<String> removeLeftovers(List<BrokenOff> abandonedRuns) throws ClusterFailed {
    return ContainerCluster.removeLeftovers(abandonedRuns);
  }

  /** False with fixed IP addresses, which two Docker networks cannot share. */
  @Override
  public boolean canRunInParallel(StoreDescription store) {
    return store.roles().stream()
        .flatMap(role -> role.composeServices().stream())
        .allMatch(service -> service.network().address().isEmpty());
  }

  @Override
  public PreparedServers prepare(StoreDescription store, Setup setup, Time time)
      throws ClusterFailed {
    StoreDescription effectiveStore = store.withImage(setup.deployment().image());
    AtomicReference<ServerContainerSpecs> specs = new AtomicReference<>();
    Containers containers =
        Containers.create(
            engine -> {
              specs.set(
                  new ServerContainerSpecs(
                      effectiveStore, setup, ensureImages(effectiveStore, setup, engine)));
              return specs.get().layout();
            },
            time);
    Map<String, String> addresses =
        setup.nodes().stream()
            .collect(
                Collectors.toMap(
                    node -> node, node -> containers.host(node).orElseThrow().address()));
    return new PreparedServers(
        containers,
        new ClusterPlaceholders(
            effectiveStore,
            specs.get().locations(addresses),
            specs.get().externalLocations(containers)),
        (node, version) -> containers.replace(specs.get().container(node, version, addresses)));
  }

  private static VersionImages ensureImages(StoreDescription store, Setup setup, Engine engine)
      throws ClusterFailed {
    ToolsImage.buildIfNeeded(engine, line -> LOG.info("{}", line));
    VersionImages images = VersionImages.ensure(store, setup, engine);
    for (String node : setup.nodes()) {
      RoleDescription role = store.roleOf(node);
      boolean reliesOnImageCommand = !role.hasCommand() && role.composeServices().isEmpty();
      if (reliesOnImageCommand
          && !images.defaultsOf(node, role.initialVersion(node)).startsServer()) {
        throw new ClusterFailed(
            role.serverSourceLine(node) + ": the image starts no server; add 'command'");
      }
    }
    return images;
  }

  @Override
  public ClusterFailed explainFailure(ClusterFailed failure, StoreDescription store, Setup setup) {
    String message = String.valueOf(failure.getMessage());
    Matcher matcher = NODE_FAILED.matcher(message);
    if (!matcher.lookingAt() || !setup.nodes().contains(matcher.group("node"))) {
      return failure;
    }
    String node = matcher.group("node");
    return new ClusterFailed(store.roleOf(node).serverSourceLine(node) + ": " + message, failure);
  }
}
