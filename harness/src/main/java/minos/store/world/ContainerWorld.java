package minos.store.world;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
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
import minos.docker.engine.VolumeAccessCheck;
import minos.docker.image.ToolsImage;
import minos.host.clock.VdsoClock;
import minos.store.description.StoreDescription;
import minos.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the servers of a described store in containers. */
public final class ContainerWorld implements StoreWorld {
  private static final Logger LOG = LoggerFactory.getLogger(ContainerWorld.class);

  /** Matches error messages about a server rather than about the container engine. */
  private static final Pattern NODE_FAILED = Pattern.compile("(a node exited .*: )?n\\d+ ");

  /** Faults that only the reference store supports, since they need its help. */
  private static final Map<Capability, String> ALWAYS =
      Map.of(
          Capability.WIPE_RESTART,
          "only the reference store notices that a restarted member has lost its disk",
          Capability.CRASH_POINT,
          "only the reference store can crash at points of its protocol",
          Capability.MEMBER_ROLES,
          "in a store of your own, Minos can add and remove members, but not change their roles");

  @Override
  public World world() {
    return World.DOCKER;
  }

  @Override
  public Optional<String> unavailable() {
    return ContainerCluster.unavailable(ToolsImage.NAME);
  }

  @Override
  public Map<Capability, String> lacks(Optional<StoreDescription> store) {
    Map<Capability, String> lacks = EngineFaultLimits.of(ToolsImage.NAME);
    lacks.putAll(ALWAYS);
    store
        .filter(it -> it.control().members().isEmpty())
        .ifPresent(it ->
            lacks.putIfAbsent(
                Capability.WIPE,
                it.source().file()
                    + " does not define in 'members' how a server that lost its disk rejoins"));
    Optional<String> withoutLibrary = store.flatMap(ServerContainerSpecs::clockObstacle);
    EngineFaultLimits.add(lacks, withoutLibrary, Capability.CLOCK_RATE);
    EngineFaultLimits.add(
        lacks,
        withoutLibrary.flatMap(why ->
            VolumeAccessCheck.obstacle().or(VdsoClock::obstacle).map(more -> why + "; " + more)),
        Capability.CLOCK_WALL);
    EngineFaultLimits.add(
        lacks,
        Containers.diskObstacle(),
        Capability.POWER_LOSS,
        Capability.TORN_WRITES,
        Capability.DISK_TROUBLE,
        Capability.DISK_SLOW);
    return lacks;
  }

  @Override
  public Map<Capability, String> means() {
    return Kernel.of(ToolsImage.NAME).means();
  }

  @Override
  public List<String> removeLeftovers(List<BrokenOff> broken) throws ClusterFailed {
    return ContainerCluster.removeLeftovers(broken);
  }

  @Override
  public Started start(StoreDescription store, Setup setup, Time time) throws ClusterFailed {
    String asked = setup.deployment().image();
    ServerContainerSpecs layout =
        new ServerContainerSpecs(asked.isEmpty() ? store : store.inImage(asked), setup);
    AtomicReference<VersionImages> images = new AtomicReference<>();
    Containers containers =
        Containers.start(
            engine -> {
              images.set(images(layout, engine));
              return layout.spec(images.get());
            },
            time,
            setup.progress());
    return new Started(
        containers,
        layout.fromHere(containers),
        layout.locations(images.get()),
        (node, version) -> containers.replace(layout.container(node, version, images.get())));
  }

  private static VersionImages images(ServerContainerSpecs layout, Engine engine)
      throws ClusterFailed {
    StoreDescription store = layout.store();
    ToolsImage.ensure(engine, line -> LOG.info("{}", line));
    Set<String> ignored = new TreeSet<>();
    store.compose().services().forEach(service -> ignored.addAll(service.ignored()));
    if (!ignored.isEmpty()) {
      String file = store.compose().services().getFirst().place().file();
      layout.setup().progress().at(file + ": starting without " + String.join(", ", ignored), "");
    }
    VersionImages images =
        VersionImages.ensure(layout.versions(), engine, layout.setup().progress());
    if (store.server().program().command().isEmpty()
        && store.compose().services().isEmpty()
        && !images.of(store.versions().initial(1)).startsServer()) {
      throw new ClusterFailed(
          store.placeOfServer() + ": the image starts no server; add 'command'");
    }
    return images;
  }

  @Override
  public ClusterFailed explain(ClusterFailed failure, StoreDescription store, Setup setup) {
    String message = String.valueOf(failure.getMessage());
    return NODE_FAILED.matcher(message).lookingAt()
        ? new ClusterFailed(store.placeOfServer() + ": " + message, failure)
        : failure;
  }
}
