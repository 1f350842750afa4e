package minos.systems;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.StartProgress;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.docker.ContainerCluster;
import minos.docker.Engine;
import minos.docker.Images;
import minos.docker.image.ImagePuller;
import minos.log.MinosLog;
import minos.store.DescribedStoreSystem;
import minos.text.BundledText;
import minos.time.Time;

/**
 * Runs etcd from the Debian package in containers, using the bundled store description etcd.yaml
 * and the image named there.
 */
public final class Etcd implements SystemUnderTest {
  private static final MinosLog LOG = MinosLog.of(Etcd.class);
  private static final String IMAGE = "minos-etcd";
  private static final String DOCKERFILE = "etcd.Dockerfile";
  private static final String DESCRIPTION = "etcd.yaml";

  /** Delays parsing the store description until this system is used. */
  private static final class LazySystem {
    static final DescribedStoreSystem SYSTEM =
        DescribedStoreSystem.fromDescription(
            DESCRIPTION, BundledText.read(Etcd.class, DESCRIPTION));
  }

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public String summary() {
    return "etcd from Debian's package, through its JSON gateway";
  }

  @Override
  public boolean clientsSwitchNodes() {
    return true;
  }

  @Override
  public boolean needsMajority() {
    return true;
  }

  @Override
  public Set<World> worlds() {
    return Set.of(World.DOCKER);
  }

  /** For an unsupported workload, returns the list of supported ones. */
  @Override
  public Optional<String> refuses(String workload) {
    List<String> supportedWorkloads = LazySystem.SYSTEM.workloads();
    return supportedWorkloads.contains(workload)
        ? Optional.empty()
        : Optional.of(String.join(", ", supportedWorkloads));
  }

  @Override
  public Map<Capability, String> lacks(World world) {
    Map<Capability, String> unavailable = LazySystem.SYSTEM.lacks(world);
    unavailable.put(Capability.CLOCK_RATE, "libfaketime has no effect on Go programs");
    return unavailable;
  }

  @Override
  public Optional<String> unavailable(World world) {
    return ContainerCluster.unavailable(IMAGE);
  }

  /** The mechanism that injects each kind of fault. */
  @Override
  public Map<Capability, String> means(World world) {
    return LazySystem.SYSTEM.means(world);
  }

  @Override
  public List<String> removeLeftovers(World world, List<BrokenOff> abandonedRuns)
      throws ClusterFailed {
    return ContainerCluster.removeLeftovers(abandonedRuns);
  }

  @Override
  public Cluster start(Setup setup, Time time) throws ClusterFailed {
    if (setup.deployment().image().isEmpty()) {
      ensureImage(setup.progress());
    }
    return LazySystem.SYSTEM.start(setup, time);
  }

  private static void ensureImage(StartProgress progress) throws ClusterFailed {
    String dockerfile = BundledText.read(Etcd.class, DOCKERFILE);
    String fingerprint = dockerfile.replaceAll("\\s+", " ");
    try (Engine engine = Engine.connect()) {
      boolean needsBuild = Images.current(engine, IMAGE, fingerprint).isEmpty();
      if (needsBuild) {
        ImagePuller.pullIfMissing(engine, Images.BASE, progress);
        String ignored =
            Images.ensure(
                engine,
                IMAGE,
                fingerprint,
                folder -> Files.writeString(folder.resolve("Dockerfile"), dockerfile),
                Images.steps(IMAGE, progress, LOG::info));
      }
    }
  }
}
