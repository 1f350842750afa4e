package minos.store.adapter;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import minos.cluster.Capability;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.CustomFaults;
import minos.cluster.Members;
import minos.cluster.NodeVersions;
import minos.cluster.StoreEvent;
import minos.cluster.SystemUnderTest.Setup;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.Servers;
import minos.host.cluster.StoreAdapter;
import minos.process.ClientPrograms;
import minos.store.client.ClientProgramPool;
import minos.store.client.DescribedStoreClient;
import minos.store.client.ExternalProgramClient;
import minos.store.description.StoreDescription;
import minos.store.driver.StoreDriver;
import minos.store.request.RequestSender;
import minos.store.world.StoreWorld;
import minos.time.Polling;
import minos.time.Time;

/** Uses the servers of a store as its description says, in any world. */
public final class DescribedStoreAdapter implements StoreAdapter {
  /**
   * The maximum time for which requests are sent while the clock faults are verified; the
   * verification takes less.
   */
  private static final Duration PROOF_LIMIT = Duration.ofMinutes(1);

  private final StoreDescription store;
  private final Setup setup;
  private final Servers servers;
  private final List<ServerLocation> sites;
  private final Time time;
  private final RequestSender sender;
  private final ServerProbe probe;
  private final CustomFaults faults;
  private final RunningVersions versions;
  private final Optional<Members> members;
  private final ServerOutputWatch output;
  private final Optional<LeaderWatch> leaders;
  private final Optional<ClientProgramPool> clients;

  /** The servers that have not served yet. */
  private final List<ServerLocation> late;

  /** The driver of the built-in client, which is created for the first client. */
  private Optional<StoreDriver> driver = Optional.empty();

  /**
   * @param programs runs the client program, if the store has one
   */
  public DescribedStoreAdapter(
      StoreDescription store,
      Setup setup,
      StoreWorld.Started started,
      Optional<ClientPrograms> programs,
      Time time) {
    this.store = store;
    this.setup = setup;
    this.servers = started.servers();
    this.sites = started.fromHere();
    this.time = time;
    this.late = new CopyOnWriteArrayList<>(sites);
    this.sender = new RequestSender(store.server().program().folder());
    this.probe = new ServerProbe(store, started, sender);
    this.faults =
        new FaultCommandInjector(
            store.control().faults(),
            new HostShell(servers::host, started.inside(), new LocalServerShell(sender, sites)));
    this.versions = new RunningVersions(store.versions(), sites, probe::serves, started.upgrade());
    this.members =
        store
            .control()
            .members()
            .map(calls ->
                new DescribedStoreMembers(
                    store, calls, sites, started.inside(), sender, probe::serves));
    this.output =
        new ServerOutputWatch(
            store.control().leader().logFormat(),
            store.control().logLines().triggers(),
            servers.nodes());
    this.leaders = leaderQuestion().map(question -> new LeaderWatch(setup.nodes(), question, time));
    this.clients =
        programs.map(
            it -> new ClientProgramPool(store.clients().program().orElseThrow(), sites, it, time));
  }

  private Optional<LeaderWatch.Question> leaderQuestion() {
    return store
        .control()
        .leader()
        .request()
        .<LeaderWatch.Question>map(
            call -> node -> probe.term(call, LocalServerShell.server(sites, node)))
        .or(() -> Optional.of(output).filter(ServerOutputWatch::hasRoles));
  }

  /** Whether all servers have served, since clients use each of them. */
  @Override
  public boolean isReady() {
    late.removeIf(probe::hasStarted);
    return late.isEmpty()
        && (store.control().leader().request().isEmpty()
            || !StoreWorld.of(setup.deployment().world()).waitsForLeader()
            || !primaries().isEmpty());
  }

  @Override
  public String whyNotReady() {
    return late.isEmpty()
        ? store.source().place("leads") + ": the request 'leads' succeeds on no server"
        : probe.whyNotStarted(late.getFirst());
  }

  /**
   * Verifies the clock faults; sends requests meanwhile, because some servers read their clocks
   * only then.
   */
  @Override
  public Map<Capability, String> lacks() {
    if (!setup.needsAny(Capability.CLOCK_WALL, Capability.CLOCK_RATE)) {
      return Map.of();
    }
    AtomicBoolean proven = new AtomicBoolean();
    Thread ignored = Thread.startVirtualThread(() -> sendRequestsUntil(proven));
    try {
      return servers.prepareClocks();
    } finally {
      proven.set(true);
    }
  }

  private void sendRequestsUntil(AtomicBoolean proven) {
    boolean ignored =
        Polling.until(
            PROOF_LIMIT,
            () -> {
              sites.forEach(probe::sendAnyRequest);
              return proven.get();
            });
  }

  @Override
  public Optional<CustomFaults> customFaults() {
    return Optional.of(faults);
  }

  @Override
  public Optional<Members> members(Cluster cluster) {
    return members;
  }

  @Override
  public List<String> remarks() {
    return new UntestedParts(store, setup).lines();
  }

  @Override
  public Client open(int process) {
    driver =
        driver.or(
            () -> store.clients().driver().map(it -> it.connect(sites, store.isolation(), time)));
    return driver
        .map(it -> it.open(process))
        .or(() -> clients.map(pool -> new ExternalProgramClient(pool, process)))
        .orElseGet(() -> new DescribedStoreClient(store, sites, sender, process, time));
  }

  @Override
  public void collectClientOutput(Path folder) throws IOException {
    if (clients.isPresent()) {
      clients.get().copyOutput(folder);
    }
  }

  @Override
  public Duration startLimit() {
    return store.server().startLimit();
  }

  @Override
  public boolean restarts() {
    return store.server().restarts();
  }

  @Override
  public Duration takeover() {
    return store.control().leader().takeover();
  }

  @Override
  public Map<String, String> description() {
    return Map.of("store", store.source().text());
  }

  @Override
  public Optional<NodeVersions> versions() {
    return store.versions().areSeveral() ? Optional.of(versions) : Optional.empty();
  }

  @Override
  public List<String> primaries() {
    return leaders.map(LeaderWatch::leaders).orElse(List.of());
  }

  @Override
  public void watch(Consumer<StoreEvent> listener) {
    leaders.ifPresent(watch ->
        watch.onClaim(node -> listener.accept(new StoreEvent(StoreEvent.Kind.LEADER, node))));
    output.watch(event -> {
      if (event.kind() == StoreEvent.Kind.LEADER) {
        leaders.ifPresent(watch -> watch.askNow(event.node()));
      } else {
        listener.accept(event);
      }
    });
  }

  /** Needless if the servers log their roles, since each such line makes Minos ask. */
  @Override
  public void expectElection() {
    leaders.filter(any -> !output.hasRoles()).ifPresent(LeaderWatch::hurry);
  }

  @Override
  public boolean answersWhoLeads() {
    return store.control().leader().request().isPresent();
  }

  @Override
  public void close() {
    leaders.ifPresent(LeaderWatch::close);
    clients.ifPresent(ClientProgramPool::close);
    driver.ifPresent(StoreDriver::close);
    sender.close();
  }
}
