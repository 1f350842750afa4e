package minos.systems.exec;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import minos.cluster.Client;
import minos.cluster.CustomFaults;
import minos.cluster.Members;
import minos.cluster.Node;
import minos.cluster.NodeVersions;
import minos.cluster.ServerLogFormat;
import minos.process.ClientPrograms;
import minos.process.ServerAdapter;
import minos.process.ServerLocation;
import minos.systems.driver.StoreDriver;
import minos.time.Time;

/**
 * Starts the servers of a cluster and sends requests to them, according to the store description.
 */
final class DescribedStoreServers implements ServerAdapter {
  /** A server that takes longer is down or paused. */
  private static final Duration PATIENCE = Duration.ofMillis(400);

  /** Time limit during the start, when answers may be slow. */
  private static final Duration START_PATIENCE = Duration.ofSeconds(2);

  /** The same for a command, which takes long to start on a machine that is starting a cluster. */
  private static final Duration START_COMMAND_PATIENCE = Duration.ofSeconds(30);

  private final StoreDescription store;
  private final List<ServerLocation> sites;
  private final List<ServerLocation> inside;
  private final Time time;
  private final RequestSender asker;
  private final Optional<ClientProgramPool> clients;
  private final RunningVersions versions;
  private final Optional<DescribedStoreMembers> members;
  private volatile Optional<LeaderWatch> leaders = Optional.empty();

  /**
   * The driver of the built-in client, which is created for the first client, when the addresses of
   * the servers are known.
   */
  private Optional<StoreDriver> driver = Optional.empty();

  /** Creates an adapter for servers that reach one another at the same addresses as Minos does. */
  DescribedStoreServers(
      StoreDescription store,
      Collection<ServerLocation> sites,
      Optional<ClientPrograms> programs,
      Time time) {
    this(store, sites, List.copyOf(sites), programs, time);
  }

  /**
   * @param inside the same servers at the addresses at which they reach one another
   * @param programs runs the client program, if the store has one
   */
  DescribedStoreServers(
      StoreDescription store,
      Collection<ServerLocation> sites,
      List<ServerLocation> inside,
      Optional<ClientPrograms> programs,
      Time time) {
    this.store = store;
    this.sites = List.copyOf(sites);
    this.inside = List.copyOf(inside);
    this.time = time;
    this.asker = new RequestSender(store.server().folder());
    this.members =
        store
            .members()
            .map(calls ->
                new DescribedStoreMembers(store, calls, this.sites, inside, asker, this::serves));
    this.versions =
        new RunningVersions(store.versions(), this.sites, this::serves, (node, version) -> {});
    this.clients =
        programs.map(
            it -> new ClientProgramPool(store.client().orElseThrow(), this.sites, it, time));
  }

  @Override
  public Command command(ServerLocation site) {
    return versions.server(site.node()).command(site, sites);
  }

  /**
   * Whether a server answers the request {@code ready}; without such a request, whether it accepts
   * connections.
   */
  boolean serves(ServerLocation server) {
    return store
        .ready()
        .map(call -> succeeds(call, server, PATIENCE))
        .orElseGet(() -> server.silentPorts().isEmpty());
  }

  /** Sends a request that changes nothing, so that the server does some work. */
  void sendAnyRequest(ServerLocation server) {
    Optional<RequestDescription> call =
        store.ready().or(() -> Optional.ofNullable(store.calls().get(StoreOperation.READ)));
    call.ifPresent(it -> {
      Map<String, String> values = values(it.request(), server);
      values.put("key", "0");
      RequestResult ignored = asker.ask(it.request(), values, PATIENCE);
    });
  }

  @Override
  public boolean isReady(ServerLocation site) {
    return store.ready().map(call -> succeeds(call, site, startPatience(call))).orElse(true);
  }

  private static Duration startPatience(RequestDescription call) {
    return call.request() instanceof RequestTemplate.Command
        ? START_COMMAND_PATIENCE
        : START_PATIENCE;
  }

  private boolean succeeds(RequestDescription call, ServerLocation site, Duration patience) {
    return call.isOk(ask(call, site, patience));
  }

  @Override
  public Client open(int process) {
    driver = driver.or(() -> store.driver().map(it -> it.connect(sites, store.isolation(), time)));
    return driver
        .map(it -> it.open(process))
        .or(() -> clients.map(pool -> new ExternalProgramClient(pool, process)))
        .orElseGet(() -> new DescribedStoreClient(store, sites, asker, process, time));
  }

  @Override
  public void collectClientOutput(Path folder) throws IOException {
    if (clients.isPresent()) {
      clients.get().copyOutput(folder);
    }
  }

  @Override
  public void collectServerLogs(Path folder) throws IOException {
    for (ServerLocation site : sites) {
      ServerLogCollector.copy(store.server().logs(site), folder.resolve(site.node()));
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
    return store.takeover();
  }

  @Override
  public Map<String, String> description() {
    return Map.of("store", store.text());
  }

  @Override
  public Optional<CustomFaults> customFaults() {
    return Optional.of(new FaultCommandInjector(store.faults(), shell()));
  }

  @Override
  public Optional<Members> members() {
    return members.map(it -> it);
  }

  @Override
  public Optional<NodeVersions> versions() {
    return store.versions().areSeveral() ? Optional.of(versions) : Optional.empty();
  }

  /** Returns a shell that runs commands on this machine. */
  ServerShell shell() {
    return new LocalServerShell(asker, sites);
  }

  @Override
  public List<String> primaries() {
    return leaders.map(LeaderWatch::leaders).orElse(List.of());
  }

  @Override
  public void started(List<Node> nodes) {
    watchLeaders(nodes, this::ask);
  }

  /**
   * @param ask sends a request to a server
   */
  void watchLeaders(
      List<Node> nodes, BiFunction<RequestDescription, ServerLocation, RequestResult> ask) {
    leaders =
        store
            .leads()
            .<LeaderWatch.Question>map(
                call -> node -> call.term(ask.apply(call, LocalServerShell.server(sites, node))))
            .or(() ->
                store
                    .logFormat()
                    .filter(ServerLogFormat::hasRoles)
                    .map(format -> new LoggedLeadership(format, nodes)))
            .map(question ->
                new LeaderWatch(nodes.stream().map(Node::name).toList(), question, time));
  }

  @Override
  public boolean answersWhoLeads() {
    return store.leads().isPresent();
  }

  /** Sends a request whose answer may take long, since nothing waits for it. */
  RequestResult ask(RequestDescription call, ServerLocation server) {
    return ask(call, server, startPatience(call));
  }

  private RequestResult ask(RequestDescription call, ServerLocation server, Duration patience) {
    RequestTemplate request = call.request();
    return asker.ask(request, values(request, server), patience);
  }

  private Map<String, String> values(RequestTemplate request, ServerLocation server) {
    Map<String, String> values = Placeholders.ofClient(server, request.destination());
    values.put(Placeholders.MEMBERS, String.join(",", store.server().members(inside)));
    return values;
  }

  @Override
  public void close() {
    leaders.ifPresent(LeaderWatch::close);
    clients.ifPresent(ClientProgramPool::close);
    driver.ifPresent(StoreDriver::close);
    asker.close();
  }
}
