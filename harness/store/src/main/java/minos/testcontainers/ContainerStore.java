package minos.testcontainers;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.docker.AdoptedContainers;
import minos.docker.ContainerCluster;
import minos.docker.Engine;
import minos.docker.EngineFaultLimits;
import minos.docker.Kernel;
import minos.docker.image.ToolsImage;
import minos.host.cluster.ServerCluster;
import minos.store.driver.DefiniteFailureException;
import minos.time.Time;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ComposeContainer;
import org.testcontainers.containers.GenericContainer;

/**
 * A store whose nodes are containers of Testcontainers, and whose clients are its own Java driver.
 * Immutable.
 *
 * {@snippet :
 * ContainerStore.of(nodes, node -> new Driver(node.host(), node.port(7000)))
 *     .read((driver, key) -> driver.get(key))
 *     .write((driver, key, value) -> driver.put(key, value));
 * }
 *
 * <p>Containers that are not running are started before the run and stopped after it; those that
 * were already running are left running. Each run has keys of its own, so the store need not be
 * empty.
 *
 * <p>If an operation throws, its outcome is unknown, and the driver is closed and replaced. Give
 * the driver a timeout of a second or two, and turn its retries off: a write that is sent twice
 * looks like a bug of the store.
 *
 * @param <D> the driver; it is closed if it is {@link AutoCloseable}
 */
public final class ContainerStore<D> implements SystemUnderTest {
  private final UserContainers containers;
  private final DriverCalls<D> calls;

  /** Creates a driver for one client at one node. */
  @FunctionalInterface
  public interface Connector<D> {
    D connect(NodeAddress node) throws Exception;
  }

  /** Reads an object. */
  @FunctionalInterface
  public interface Read<D> {
    /**
     * Returns a number or numeric string, or null if the key has no value; for a set or a list,
     * returns a collection of them.
     */
    @Nullable Object read(D driver, String key) throws Exception;
  }

  /** Writes a register; the value is a number as a string. */
  @FunctionalInterface
  public interface Write<D> {
    void write(D driver, String key, String value) throws Exception;
  }

  /** Changes a register only if it has the expected value. */
  @FunctionalInterface
  public interface CompareAndSet<D> {
    /** Returns false if the register had another value. */
    boolean compareAndSet(D driver, String key, String expected, String next) throws Exception;
  }

  /** Performs any other operation of a workload. */
  @FunctionalInterface
  public interface Call<D> {
    /**
     * Returns the result, which is ignored if the operation has none.
     *
     * @param argument the value of the invocation in the history; numbers are {@code Long}
     */
    @Nullable Object call(D driver, String key, @Nullable Object argument) throws Exception;
  }

  private ContainerStore(UserContainers containers, DriverCalls<D> calls) {
    if (containers.count() == 0) {
      throw new IllegalArgumentException(
          "a ContainerStore has no nodes; give it at least one container");
    }
    this.containers = containers;
    this.calls = calls;
  }

  /** A store whose nodes {@code n1, n2, ...} are these containers, which share a network. */
  public static <D> ContainerStore<D> of(
      List<? extends GenericContainer<?>> nodes, Connector<D> connector) {
    return new ContainerStore<>(
        new UserContainers.Individual(List.copyOf(nodes)), new DriverCalls<>(connector, Map.of()));
  }

  /** A store whose nodes {@code n1, n2, ...} are these services; faults hit no other service. */
  public static <D> ContainerStore<D> of(
      ComposeContainer compose, List<String> services, Connector<D> connector) {
    return new ContainerStore<>(
        new UserContainers.ComposeServices(compose, List.copyOf(services)),
        new DriverCalls<>(connector, Map.of()));
  }

  public ContainerStore<D> read(Read<D> read) {
    return operation("read", (driver, key, noArgument) -> read.read(driver, key));
  }

  public ContainerStore<D> write(Write<D> write) {
    return operation(
        "write",
        (driver, key, value) -> {
          write.write(driver, key, String.valueOf(value));
          return value;
        });
  }

  public ContainerStore<D> compareAndSet(CompareAndSet<D> cas) {
    return operation(
        "cas",
        (driver, key, value) -> {
          List<?> pair = (List<?>) Objects.requireNonNull(value);
          String expected = String.valueOf(pair.getFirst());
          String next = String.valueOf(pair.getLast());
          boolean succeeded = cas.compareAndSet(driver, key, expected, next);
          if (!succeeded) {
            throw DefiniteFailureException.mismatch("another value");
          }
          return value;
        });
  }

  /** Adds an operation by its name in histories, such as {@code add} or {@code enqueue}. */
  public ContainerStore<D> operation(String name, Call<D> call) {
    return new ContainerStore<>(containers, calls.with(name, call));
  }

  @Override
  public String name() {
    return "testcontainers";
  }

  @Override
  public String summary() {
    return "the containers of a JUnit test";
  }

  @Override
  public Set<World> worlds() {
    return Set.of(World.DOCKER);
  }

  @Override
  public OptionalInt definedNodes() {
    return OptionalInt.of(containers.count());
  }

  @Override
  public int minNodes() {
    return containers.count();
  }

  @Override
  public boolean clientsSwitchNodes() {
    return true;
  }

  @Override
  public boolean hasCostlyClients() {
    return true;
  }

  @Override
  public boolean tellsWhoLeads() {
    return false;
  }

  @Override
  public Optional<String> workload() {
    return Optional.of(calls.supports("cas") ? "register" : "read-write");
  }

  @Override
  public Optional<String> faults() {
    return containers.count() == 1 ? Optional.of("kill,pause") : Optional.empty();
  }

  @Override
  public Optional<String> unavailable(World world) {
    return ContainerCluster.unavailable(ToolsImage.NAME);
  }

  @Override
  public Map<Capability, String> lacks(World world) {
    Map<Capability, String> missing = EngineFaultLimits.unavailableCapabilities(ToolsImage.NAME);
    for (Capability capability : Capability.values()) {
      boolean needsStoreSupport = capability.needsHelp();
      if (needsStoreSupport || capability == Capability.CPU || capability == Capability.MEMORY) {
        missing.put(
            capability,
            "Minos did not create these containers; use a store description for this fault");
      }
    }
    return missing;
  }

  /** For each capability that can be implemented in several ways, the way that is used here. */
  @Override
  public Map<Capability, String> means(World world) {
    return Kernel.of(ToolsImage.NAME).means();
  }

  @Override
  public List<String> removeLeftovers(World world, List<BrokenOff> abandonedRuns)
      throws ClusterFailed {
    return ContainerCluster.removeLeftovers(abandonedRuns);
  }

  @Override
  public Cluster start(Setup setup, Time time) throws ClusterFailed {
    if (!calls.supports("read")) {
      throw new ClusterFailed("the ContainerStore cannot read; add .read((driver, key) -> ...)");
    }
    List<Runnable> cleanUps = new CopyOnWriteArrayList<>();
    try {
      AdoptedContainers servers =
          AdoptedContainers.adopt(containers.start(cleanUps), sessionLabels(), setup, time);
      return ServerCluster.start(
          servers,
          () -> new DriverAdapter(servers, calls, setup, time, () -> runOnce(cleanUps)),
          time,
          setup.progress());
    } catch (ClusterFailed | RuntimeException e) {
      runOnce(cleanUps);
      throw e instanceof ClusterFailed failed
          ? failed
          : new ClusterFailed("Testcontainers did not start the nodes: " + Engine.reason(e), e);
    }
  }

  /** Ryuk, the reaper of Testcontainers, removes the containers with these labels. */
  private static Map<String, String> sessionLabels() {
    Map<String, String> labels = new HashMap<>(DockerClientFactory.DEFAULT_LABELS);
    labels.put(DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL, DockerClientFactory.SESSION_ID);
    return labels;
  }

  /** Runs and removes the clean-ups, so that each runs only once, even with concurrent callers. */
  private static void runOnce(List<Runnable> cleanUps) {
    for (Runnable cleanUp : List.copyOf(cleanUps)) {
      if (cleanUps.remove(cleanUp)) {
        cleanUp.run();
      }
    }
  }
}
