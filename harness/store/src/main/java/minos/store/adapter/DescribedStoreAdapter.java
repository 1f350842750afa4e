package minos.store.adapter;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import minos.cluster.Capability;
import minos.cluster.Client;
import minos.cluster.ClusterFailed;
import minos.cluster.CustomFaults;
import minos.cluster.FaultBounds;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.cluster.Node;
import minos.cluster.NodeRole;
import minos.cluster.NodeVersions;
import minos.cluster.Roles;
import minos.cluster.StoreEvent;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.capability.HasFiles;
import minos.history.Op;
import minos.host.cluster.ClusterReadiness;
import minos.host.cluster.ServerCluster;
import minos.host.cluster.Servers;
import minos.process.ClientPrograms;
import minos.store.client.AnswerGuard;
import minos.store.client.ClientProgramPool;
import minos.store.client.DescribedStoreClient;
import minos.store.client.ExternalProgramClient;
import minos.store.client.OffsetTrackingClient;
import minos.store.client.RunKeys;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.RoleDescription;
import minos.store.description.ServerFiles;
import minos.store.description.StoreDescription;
import minos.store.description.StoreWorkloads;
import minos.store.driver.StoreDriver;
import minos.store.request.RequestSender;
import minos.store.world.StoreWorld;
import minos.time.Polling;
import minos.time.Time;

/** The cluster of a store defined by a YAML description, wherever its servers run. */
public class DescribedStoreAdapter extends ServerCluster {
  /** The maximum time to send requests while clock faults are verified. */
  private static final Duration CLOCK_PROOF_TIMEOUT = Duration.ofMinutes(1);

  /** A server that has not read its clock by then may read it only for writes. */
  private static final Duration READS_ALONE_TIME = Duration.ofSeconds(2);

  private final StoreDescription store;
  private final Setup setup;
  private final Servers servers;
  private final ClusterPlaceholders placeholders;
  private final Time time;
  private final RequestSender sender;
  private final ServerProbe probe;
  private final SetupRunner steps;
  private final FirstLeaderWait firstLeader;
  private final FaultCommandInjector faultInjector;
  private final RunningVersions versions;
  private final Optional<Members> members;
  private final ServerOutputWatch outputWatch;

  /** A watch for each role (the nodes of one program) that has a leader, by role name. */
  private final Map<String, LeaderWatch> leaderWatches = new HashMap<>();

  private final Optional<ClientPrograms> programs;
  private final Optional<ClientProgramPool> clientPool;
  private final UnaryOperator<Client> offsetTracker;
  private final UnaryOperator<Client> answerGuard = AnswerGuard.wrapperForRun();
  private final RunKeys keys;

  /** The current roles. They change when a fault starts a spare node, which then joins a role. */
  private volatile Roles roles;

  /** The built-in client's driver, created lazily. */
  private Optional<StoreDriver> driver = Optional.empty();

  private volatile Optional<MaintenanceWatch> maintenance = Optional.empty();

  /**
   * Creates the cluster from prepared servers.
   *
   * @param programs runs the client program, if the store has one
   */
  @SuppressWarnings("this-escape") // the parts call back only once the servers are started
  public DescribedStoreAdapter(
      Setup setup,
      StoreWorld.PreparedServers prepared,
      Optional<ClientPrograms> programs,
      RunKeys keys,
      Time time) {
    super(prepared.servers());
    this.keys = keys;
    this.programs = programs;
    this.placeholders = prepared.placeholders();
    this.store = placeholders.store();
    this.roles = store.nodeRoles();
    this.setup = setup;
    this.servers = prepared.servers();
    this.time = time;
    this.sender = new RequestSender(store.source().folder(), store.clients().connection().tls());
    this.probe = new ServerProbe(placeholders, servers, sender);
    this.firstLeader = new FirstLeaderWait(probe, setup, role -> !primaries(role).isEmpty());
    ServerShell shell =
        new ServerShell(
            servers::host, placeholders.asSeenByPeers(), placeholders.asSeenFromMinos(), sender);
    this.steps = new SetupRunner(probe, shell, setup);
    this.faultInjector = new FaultCommandInjector(store, shell);
    this.versions = new RunningVersions(store, probe::isServing, prepared.upgrade());
    this.members =
        store.faultTargetRoles().stream()
            .filter(role -> role.requests().members().isPresent())
            .findFirst()
            .map(role ->
                new DescribedStoreMembers(role, placeholders, sender, new RoleServers(role)));
    this.outputWatch =
        new ServerOutputWatch(
            store.profile().logFormat(),
            store.profile().logLineRules().triggers(),
            roles.nodes(role -> role.use() != NodeRole.Use.HELPER).stream()
                .<Node>map(servers::node)
                .toList());
    store.faultTargetRoles().stream()
        .filter(role -> role.nodeRole().hasLeader())
        .forEach(role ->
            leaderWatches.put(
                role.name(), new LeaderWatch(store.nodesAndSpares(role), leaderQuery(role), time)));
    this.clientPool =
        programs.map(it ->
            new ClientProgramPool(store.clients().program().orElseThrow(), placeholders, it, time));
    this.offsetTracker = OffsetTrackingClient.wrapperForRun(setup.workload(), time);
  }

  private List<String> faultTargetNodes() {
    return store.nodeRoles().nodes(NodeRole::isFaultTarget);
  }

  private LeaderWatch.LeaderQuery leaderQuery(RoleDescription role) {

    return role.requests()
        .leaderCheck()
        .map(probe::leaderQuery)
        .<LeaderWatch.LeaderQuery>map(query ->
            node ->
                roles.roleOf(node).isFaultTarget() ? query.leaderTerm(node) : OptionalLong.empty())
        .orElse(outputWatch);
  }

  @Override
  public Roles roles() {
    return roles.orSingleRole(setup.nodes());
  }

  @Override
  protected void startServers(ClusterReadiness readiness) throws ClusterFailed {
    new ClusterStart(probe, steps, readiness, setup.progress()).run();
  }

  @Override
  protected boolean isReady() {
    return firstLeader.isOver();
  }

  @Override
  protected String whyNotReady() {
    return firstLeader.describe();
  }

  @Override
  public FaultBounds faultBounds() {
    return store.promises().bounds();
  }

  /**
   * Tests whether clock faults work, and returns those that do not, each with the reason. Sends
   * requests meanwhile, since some servers read their clocks only to handle a request.
   */
  @Override
  protected Map<Capability, String> prepareFaults() {
    if (!setup.needsAny(Capability.CLOCK_WALL, Capability.CLOCK_RATE)) {
      return Map.of();
    }
    AtomicBoolean isVerificationOver = new AtomicBoolean();
    Thread ignored = Thread.startVirtualThread(() -> sendRequestsUntil(isVerificationOver));
    try {
      return servers.prepareClocks(faultTargetNodes());
    } finally {
      isVerificationOver.set(true);
    }
  }

  private void sendRequestsUntil(AtomicBoolean isVerificationOver) {
    if (!sendUntil(READS_ALONE_TIME, probe::sendNoOpRequest, isVerificationOver)) {
      Consumer<String> read = probe::sendNoOpRequest;
      Consumer<String> request = mayWriteSpareKey() ? read.andThen(probe::sendSpareWrite) : read;
      boolean ignored = sendUntil(CLOCK_PROOF_TIMEOUT, request, isVerificationOver);
    }
  }

  private boolean sendUntil(Duration limit, Consumer<String> request, AtomicBoolean isOver) {
    return Polling.until(
        limit,
        () -> {
          faultTargetNodes().forEach(request);
          return isOver.get();
        });
  }

  /** In an attached store, that key may hold real data. */
  private boolean mayWriteSpareKey() {
    return store.attachment().isEmpty()
        && new StoreWorkloads(store).whyNoBallast(setup.workload()).isEmpty();
  }

  @Override
  public Optional<CustomFaults> customFaults() {
    return Optional.of(faultInjector);
  }

  @Override
  public Optional<Members> members() {
    return members;
  }

  @Override
  public Client open(int process) {
    if (driver.isEmpty() && store.clients().driver().isPresent()) {
      var builtIn = store.clients().driver().get();
      var targets = placeholders.clientFacingServers();
      driver = Optional.of(builtIn.createDriver(placeholders, targets, keys.prefix(), time));
    }
    Client client =
        driver
            .map(it -> it.open(process))
            .or(() -> clientPool.map(pool -> new ExternalProgramClient(pool, process)))
            .orElseGet(() ->
                new DescribedStoreClient(
                    store, placeholders.clientFacingServers(), sender, process, time));
    Client withRunKeys = keys.wrap(withStateQuery(client, process));
    return offsetTracker.apply(answerGuard.apply(withRunKeys));
  }

  /** Wraps a client so that {@code state} requests bypass it and go directly to the server. */
  private Client withStateQuery(Client client, int process) {
    if (store.clients().stateRequest().isEmpty()) {
      return client;
    }
    Client stateClient =
        new DescribedStoreClient(store, placeholders.clientFacingServers(), sender, process, time);
    return new Client() {
      @Override
      public void invoke(Op op, Consumer<Completion> done) {
        Client target = op.f().equals(STATE) ? stateClient : client;
        target.invoke(op, done);
      }

      @Override
      public void prepare(Op read, Runnable ready) {
        client.prepare(read, ready);
      }

      @Override
      public void close() {
        client.close();
      }
    };
  }

  @Override
  public void collectLogs(Path folder) throws IOException {
    super.collectLogs(folder);
    if (programs.isPresent()) {
      programs.get().copyOutput(folder);
    }
  }

  @Override
  public Duration startTimeout() {
    return Collections.max(
        store.roles().stream().map(role -> role.server().startTimeout()).toList());
  }

  @Override
  protected boolean restarts(String node) {
    return store.roleOf(node).autoRestarts(node);
  }

  @Override
  public Duration takeover() {
    return store.failoverTime();
  }

  @Override
  public Map<String, String> description() {
    Map<String, String> description = super.description();
    description.put("store", store.source().text());
    return description;
  }

  @Override
  public Optional<NodeVersions> versions() {
    return versions.names().isEmpty() ? Optional.empty() : Optional.of(versions);
  }

  @Override
  public List<String> primaries() {
    return primaries(store.mainRole().name());
  }

  @Override
  public List<String> primaries(String role) {
    return Optional.ofNullable(leaderWatches.get(role)).map(LeaderWatch::leaders).orElse(List.of());
  }

  @Override
  public long termOf(String node) {
    return mainLeaderWatch().map(watch -> watch.termOf(node)).orElse(0L);
  }

  @Override
  public void watch(Consumer<StoreEvent> listener) {
    mainLeaderWatch()
        .ifPresent(watch ->
            watch.onLeadershipChange(
                node -> listener.accept(new StoreEvent(StoreEvent.Kind.LEADER, node))));
    MaintenanceWatch maintenanceWatch = new MaintenanceWatch(time, listener);
    maintenance = Optional.of(maintenanceWatch);
    outputWatch.watch(
        event -> {
          if (event.kind() == StoreEvent.Kind.LEADER) {
            leaderWatches.values().forEach(each -> each.pollNow(event.node()));
          } else {
            listener.accept(event);
          }
        },
        maintenanceWatch::onOutputLine);
    for (String node : faultTargetNodes()) {
      ServerFiles files = store.roleOf(node).server().files();
      boolean isLocalProcess = servers.host(node).isEmpty() && store.attachment().isEmpty();
      if (!files.globsByKind().isEmpty() && isLocalProcess) {
        maintenanceWatch.watchFiles(
            placeholders.asSeenByPeers(node), files.kindMatcher(placeholders.asSeenByPeers(node)));
      }
    }
  }

  private Optional<LeaderWatch> mainLeaderWatch() {
    return Optional.ofNullable(leaderWatches.get(store.mainRole().name()));
  }

  /**
   * Polls for the leader more often. Not needed if the servers log who leads, since each such line
   * triggers a poll.
   */
  @Override
  public void expectElection() {
    if (!outputWatch.showsLeader()) {
      mainLeaderWatch().ifPresent(LeaderWatch::pollFaster);
    }
  }

  @Override
  public boolean answersWhoLeads() {
    return store.mainRole().requests().leaderCheck().isPresent();
  }

  @Override
  protected void disconnect() {
    steps.close();
    // With --keep, a cluster that Minos has started keeps its faults.
    if (store.attachment().isPresent() || !setup.keep()) {
      faultInjector.healRemaining();
    }
    leaderWatches.values().forEach(LeaderWatch::close);
    maintenance.ifPresent(MaintenanceWatch::close);
    programs.ifPresent(ClientPrograms::close);
    driver.ifPresent(StoreDriver::close);
    sender.close();
  }

  /** The servers of the role that supports membership changes. */
  private final class RoleServers implements DescribedStoreMembers.Servers {
    private final RoleDescription role;

    RoleServers(RoleDescription role) {
      this.role = role;
    }

    @Override
    public void start(String node) throws FaultNotInjected {
      servers.node(node).keepDown(false);
      servers.node(node).start();
      roles = roles.withNodeMoved(node, role.name());
    }

    @Override
    public void restartEmpty(String node) throws FaultNotInjected {
      servers.node(node).kill();
      int unusedFileCount = servers.node(node).require(HasFiles.class).files().wipe();
      servers.node(node).start();
    }

    @Override
    public boolean isServing(String node) {
      return probe.isServing(node);
    }

    @Override
    public Optional<List<String>> leaders() {
      return Optional.ofNullable(leaderWatches.get(role.name())).map(LeaderWatch::leaders);
    }
  }
}
