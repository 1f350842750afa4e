package minos.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.CustomFaults;
import minos.cluster.MachineLoad;
import minos.cluster.Members;
import minos.cluster.Network;
import minos.cluster.Node;
import minos.cluster.NodeVersions;
import minos.cluster.SystemUnderTest.Setup;
import minos.time.Attempt;
import minos.time.Polling;
import minos.time.Time;

/** A cluster of ordinary servers on this machine, with a relay between them. */
public final class RelayedServerCluster implements Cluster {
  private static final int RUNS = 250;

  /**
   * The number of clusters that this process has started so far. Those that run at the same time
   * have different addresses.
   */
  private static final AtomicInteger CLUSTERS = new AtomicInteger();

  private final Map<String, ServerLocation> sites = new LinkedHashMap<>();
  private final Setup setup;
  private final ClusterPrograms programs;
  private final TcpRelay relay;
  private final MessageLog log;
  private final RelayedMessageLog messages;
  private final ServerAdapter served;
  private final Time time;

  /** Number among the clusters of this process. */
  private final int number = CLUSTERS.getAndIncrement() % RUNS;

  private volatile boolean closed;
  private final Duration startLimit;

  private RelayedServerCluster(
      Setup setup,
      Path folder,
      Time time,
      List<ServerPort> ports,
      Function<Collection<ServerLocation>, ServerAdapter> kind)
      throws IOException {
    this.setup = setup;
    this.time = time;
    for (String node : setup.nodes()) {
      sites.put(node, site(node, folder, ports));
    }
    this.served = kind.apply(List.copyOf(sites.values()));
    Duration delay = MachineLoad.here().map(MachineLoad::delay).orElse(Duration.ZERO);
    this.startLimit = served.startLimit().plus(delay);
    this.programs =
        new ClusterPrograms(setup, folder, time, writings -> new ServerLauncher(time, writings));
    this.log = new MessageLog(folder);
    this.messages = new RelayedMessageLog(log, time, setup.nodes());
    this.relay =
        new TcpRelay(
            time,
            setup.nodes(),
            setup.deployment().latency(),
            setup.seed(),
            new ConnectionOwners(programs::processes),
            messages);
  }

  private final class ServerLauncher implements RunningProgram.Launcher {
    private final Time time;
    private final ProgramOutput output;

    ServerLauncher(Time time, ProgramOutput output) {
      this.time = time;
      this.output = output;
    }

    @Override
    public RunningProgram launch(String node, ProtocolViolations violations) throws IOException {
      ServerLocation site = Objects.requireNonNull(sites.get(node));
      return new ServerProgram(site, served.command(site), startLimit, time, output);
    }

    @Override
    public Duration startLimit() {
      return startLimit;
    }

    @Override
    public boolean restarts() {
      return served.restarts();
    }
  }

  private ServerLocation site(String node, Path folder, List<ServerPort> ports) throws IOException {
    int place = setup.nodes().indexOf(node) + 1;
    Map<String, Integer> own = new LinkedHashMap<>();
    Map<String, Integer> links = new LinkedHashMap<>();
    for (ServerPort port : ports) {
      own.put(port.name(), port.number().isPresent() ? port.number().getAsInt() : FreePorts.find());
      links.put(port.name(), FreePorts.find());
    }
    // Only Linux offers all addresses of 127.0.0.0/8 without configuration.
    long run = 1 + ProcessHandle.current().pid() % RUNS;
    String address =
        ConnectionOwners.isSupported()
            ? "127." + number + "." + run + "." + place
            : ServerLocation.LOCALHOST;
    Path data = Files.createDirectory(folder.resolve(node + ".data"));
    Set<String> optional =
        ports.stream()
            .filter(ServerPort::optional)
            .map(ServerPort::name)
            .collect(Collectors.toSet());
    return new ServerLocation(node, place, address, data, own, links, optional);
  }

  /** Why network faults between servers are not available on this machine; empty if they are. */
  public static Optional<String> whyUnsupported() {
    return ConnectionOwners.isSupported()
        ? Optional.empty()
        : Optional.of("Minos needs Linux to find the owners of connections");
  }

  /**
   * Starts all servers and waits until they are ready.
   *
   * @param ports at which each server listens
   * @throws ClusterFailed with the last output of the first server that is not ready
   */
  public static RelayedServerCluster start(
      Setup setup,
      Time time,
      List<ServerPort> ports,
      Function<Collection<ServerLocation>, ServerAdapter> kind)
      throws ClusterFailed {
    Path folder = ClusterPrograms.folder();
    RelayedServerCluster cluster;
    try {
      cluster = new RelayedServerCluster(setup, folder, time, ports, kind);
    } catch (IOException e) {
      throw new ClusterFailed(
          "cannot allocate ports or folders for the servers: " + e.getMessage(), e);
    }
    try {
      cluster.openLinks();
      cluster.programs.start();
      cluster.served.started(cluster.nodes());
      cluster.awaitService();
      return cluster;
    } catch (RuntimeException e) {
      cluster.close();
      throw e;
    } catch (IOException | ClusterFailed e) {
      cluster.close();
      throw new ClusterFailed(
          "the servers of %s did not start: %s".formatted(started(setup), e.getMessage()), e);
    }
  }

  private static String started(Setup setup) {
    List<String> program = setup.deployment().program();
    return program.isEmpty() ? setup.deployment().system() : String.join(" ", program);
  }

  private void openLinks() throws IOException {
    for (ServerLocation site : sites.values()) {
      for (Map.Entry<String, Integer> link : site.links().entrySet()) {
        relay.open(link.getValue(), site, site.ports().getOrDefault(link.getKey(), 0));
      }
    }
  }

  private void awaitService() throws ClusterFailed {
    List<ServerLocation> late = new CopyOnWriteArrayList<>(sites.values());
    AtomicReference<Optional<Attempt<Boolean>>> polled = new AtomicReference<>(Optional.empty());
    time.offload(
        () ->
            Polling.untilAnswered(
                startLimit,
                () -> {
                  late.removeIf(served::isReady);
                  return late.isEmpty() || closed || !programs.diagnoses().isEmpty();
                }),
        ended -> polled.set(Optional.of(ended)));
    time.runUntil(() -> polled.get().isPresent());
    programs.requireSound();
    if (polled.get().orElseThrow() instanceof Attempt.Failed<Boolean>(Exception cause)) {
      throw new IllegalStateException(cause);
    }
    if (!late.isEmpty()) {
      String node = late.getFirst().node();
      throw programs.failure(
          node,
          "%s accepts connections, but is not ready after %d s"
              .formatted(node, startLimit.toSeconds()));
    }
  }

  @Override
  public List<Node> nodes() {
    return programs.nodes();
  }

  @Override
  public Network network() {
    return relay;
  }

  @Override
  public Client open(int process) {
    return served.open(process);
  }

  @Override
  public Optional<String> leader() {
    return primaries().stream().findFirst();
  }

  @Override
  public List<String> primaries() {
    return served.primaries();
  }

  @Override
  public boolean answersWhoLeads() {
    return served.answersWhoLeads();
  }

  @Override
  public Optional<CustomFaults> customFaults() {
    return served.customFaults();
  }

  @Override
  public Optional<Members> members() {
    return served.members();
  }

  @Override
  public Optional<NodeVersions> versions() {
    return served.versions();
  }

  @Override
  public Map<String, String> description() {
    String addresses =
        sites.values().stream()
            .map(site ->
                site.node() + "=" + site.reachedAt(site.ports().keySet()) + " " + site.ports())
            .collect(Collectors.joining(", "));
    Map<String, String> description = new TreeMap<>(served.description());
    description.put("program", String.join(" ", setup.deployment().program()));
    description.put("addresses", addresses);
    versions().ifPresent(it -> description.put("versions", it.describe(nodes())));
    description.put("network", "relay of Minos between the servers");
    MachineLoad.here().ifPresent(load -> description.put("machine", load.toString()));
    return description;
  }

  @Override
  public Duration takeover() {
    return served.takeover();
  }

  @Override
  public Optional<String> overload() {
    return MachineLoad.here().filter(MachineLoad::isHeavy).map(MachineLoad::toString);
  }

  @Override
  public List<String> deaths() {
    return programs.diagnoses();
  }

  @Override
  public boolean isExtinct() {
    return programs.areGoneForGood();
  }

  @Override
  public void collectLogs(Path target) throws IOException {
    messages.close();
    Files.createDirectories(target);
    log.copyTo(target);
    programs.copyWritings(target);
    served.collectClientOutput(target);
    served.collectServerLogs(target);
  }

  @Override
  public void close() {
    closed = true;
    served.close();
    programs.end();
    relay.close();
    messages.close();
    programs.close();
  }
}
