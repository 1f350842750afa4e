package minos.systems;

import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import minos.client.CallOutcome;
import minos.client.socket.SocketClient;
import minos.cluster.Capability;
import minos.cluster.Client;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.cluster.SystemUnderTest.Setup;
import minos.docker.Containers;
import minos.history.Op;
import minos.host.cluster.HostServers;
import minos.host.cluster.ServerCluster;
import minos.raft.NodeId;
import minos.raft.RaftRules;
import minos.raft.flaw.Flaws;
import minos.secure.Credentials;
import minos.ssh.Machines;
import minos.systems.kv.KvOperationTranslator;
import minos.systems.kv.RaftKvMembers;
import minos.systems.simulated.RaftKvSimulation;
import minos.time.Time;

/** The store adapter for real (not simulated) reference store servers. */
final class RaftKvAdapter extends ServerCluster {
  static final int PORT = 7000;

  private final HostServers<?> servers;
  private final Map<String, InetSocketAddress> clientAddresses;
  private final RaftKvAdmin admin;
  private final Time time;
  private final Setup setup;
  private final RaftRules rules;

  /**
   * Creates the adapter for running servers.
   *
   * @param clientAddresses the client address of each node
   * @param adminAddresses the admin address of each node
   */
  RaftKvAdapter(
      HostServers<?> servers,
      Map<String, InetSocketAddress> clientAddresses,
      Map<String, InetSocketAddress> adminAddresses,
      Time time,
      Setup setup) {
    super(servers);
    this.servers = servers;
    this.clientAddresses = clientAddresses;
    this.admin = new RaftKvAdmin(servers, adminAddresses);
    this.time = time;
    this.setup = setup;
    this.rules =
        Flaws.planted(
            setup.deployment().flaws().stream().flatMap(id -> Flaws.byId(id).stream()).toList());
    if (needsFaultCommands(setup)) {
      if (servers instanceof Containers containers) {
        containers.control(admin::control, /* hasFaketime= */ hasClockFaults(setup));
      } else {
        setup.nodes().forEach(node -> servers.node(node).enableFaults(admin.control(node)));
      }
    }
  }

  /** Whether the run has faults that the servers must inject themselves. */
  static boolean needsFaultCommands(Setup setup) {
    return hasClockFaults(setup)
        || mayLosePower(setup)
        || setup.needsAny(
            Capability.CRASH_POINT,
            Capability.DISK_SLOW,
            Capability.DISK_TROUBLE,
            Capability.DISK_ROT);
  }

  static boolean mayLosePower(Setup setup) {
    return setup.needsAny(Capability.POWER_LOSS, Capability.TORN_WRITES, Capability.SYSTEM_CALLS);
  }

  static boolean hasClockFaults(Setup setup) {
    return setup.needsAny(Capability.CLOCK_WALL, Capability.CLOCK_RATE);
  }

  /** Opens a client that is connected to one of the nodes; clients are spread evenly. */
  @Override
  public Client open(int process) {
    List<String> nodes = setup.nodes();
    Map<NodeId, InetSocketAddress> addresses = new LinkedHashMap<>();
    for (int i = 0; i < nodes.size(); i++) {
      String name = nodes.get((process + i) % nodes.size());
      addresses.put(new NodeId(name), Objects.requireNonNull(clientAddresses.get(name)));
    }
    return new SocketKvClient(
        new SocketClient(
            addresses,
            Credentials.NONE,
            RaftKvSimulation.CALL_TIMEOUT,
            rules,
            setup.seed() + process,
            time::nanos),
        RaftKv.allowsFollowerReads(setup),
        time);
  }

  @Override
  public List<String> primaries() {
    return admin.claimedLeaders();
  }

  /** On machines, this prepares the clock faults to see which of them work. */
  @Override
  protected Map<Capability, String> prepareFaults() throws FaultNotInjected {
    if (hasClockFaults(setup) && servers instanceof Containers) {
      servers.proveClocks();
    }
    if (mayLosePower(setup)) {
      servers.learnDisks(); // asks each node for its kind of disk
    }
    return hasClockFaults(setup) && servers instanceof Machines
        ? servers.prepareClocks(setup.nodes())
        : Map.of();
  }

  @Override
  public Optional<Members> members() {
    return Optional.of(new RaftKvMembers(this, node -> RaftKvWorlds.peerAddress(servers, node)));
  }

  @Override
  protected void disconnect() {
    admin.close();
  }

  /**
   * A client of the reference store over sockets; it reports answers on the event loop of the run.
   *
   * @param readsAnywhere whether any server answers reads, instead of only the leader
   */
  private record SocketKvClient(SocketClient client, boolean readsAnywhere, Time time)
      implements Client {
    @Override
    public void invoke(Op invocation, Consumer<Completion> done) {
      if (invocation.extra().get(CONTINUE_AT) instanceof String node) {
        client.setReadServer(new NodeId(node));
      }
      send(KvOperationTranslator.of(invocation), done);
    }

    private void send(KvOperationTranslator translator, Consumer<Completion> done) {
      client.call(
          translator.call(readsAnywhere),
          outcome -> time.after(0, () -> onOutcome(translator, outcome, done)));
    }

    private void onOutcome(
        KvOperationTranslator translator, CallOutcome outcome, Consumer<Completion> done) {
      switch (translator.nextStep(outcome, /* node= */ Optional.empty())) {
        case KvOperationTranslator.Step.NextRequest(KvOperationTranslator next) -> send(next, done);
        case KvOperationTranslator.Step.End(Completion completion) -> done.accept(completion);
      }
    }

    @Override
    public void close() {
      client.close();
    }
  }
}
