package minos.host.cluster;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.Network;
import minos.cluster.Node;
import minos.cluster.NodeClock;
import minos.cluster.ServerExit;
import minos.cluster.StartProgress;
import minos.host.Host;
import minos.host.HostNode;
import minos.host.ParallelTasks;
import minos.host.clock.ClockProbe;
import minos.host.clock.ServerClocks;
import minos.host.clock.VdsoClock;
import minos.host.disk.LoopDiskSaboteur;
import minos.host.net.HostNetwork;
import minos.local.MachineLoad;
import minos.time.Attempt;
import minos.time.Time;

/**
 * Servers that each run on a {@link Host}, with process, network and clock faults. Subclasses
 * describe the servers and remove them. Here, {@link FaultNotInjected} means that any command on a
 * host failed.
 *
 * @param <N> the world's node type
 */
public abstract class HostServers<N extends HostNode> implements Servers {
  protected final List<N> nodes;
  protected final Time time;
  private final HostNetwork network;
  private final Map<String, ServerClocks> clocks = new TreeMap<>();
  private volatile Optional<ExitWatch> exitWatch = Optional.empty();

  /**
   * Creates the servers and their network.
   *
   * @param nodes the nodes, which have not been started yet
   */
  protected HostServers(List<N> nodes, Time time) {
    this.nodes = List.copyOf(nodes);
    this.time = time;
    this.network = new HostNetwork(List.copyOf(nodes), time);
  }

  @Override
  public void start(List<String> names, StartProgress progress) throws ClusterFailed {
    AtomicInteger startedCount = new AtomicInteger();
    try {
      ParallelTasks.forEach(
          names,
          FaultNotInjected.class,
          name -> {
            node(name).startInitially();
            progress.at("starting nodes", startedCount.incrementAndGet() + " of " + names.size());
          });
    } catch (FaultNotInjected e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  /** Enables the clock faults of a node that starts with libfaketime. */
  protected void enableClockFaults(HostNode node, ClockProbe probe) {
    ServerClocks serverClocks = new ServerClocks(node, probe);
    clocks.put(node.name(), serverClocks);
    node.enableFaults(serverClocks);
  }

  @Override
  public N node(String name) {
    return nodes.stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no node " + name));
  }

  @Override
  public List<Node> nodes() {
    return List.copyOf(nodes);
  }

  @Override
  public Network network() {
    return network;
  }

  @Override
  public Optional<Host> host(String node) {
    return Optional.of(node(node).host());
  }

  @Override
  public boolean keepsClientsFrom(String node) {
    return network.isCutFromClients(node);
  }

  @Override
  public void requireRunning() throws ClusterFailed {
    try {
      Optional<String> exitDescription = fallen();
      if (exitDescription.isPresent()) {
        throw new ClusterFailed("a node exited during the start: " + exitDescription.get());
      }
    } catch (FaultNotInjected e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public void onStoreReady(Predicate<String> shouldRestart) {
    nodes.forEach(node -> node.loopDisk().ifPresent(LoopDiskSaboteur::startCountingWrites));
    exitWatch = Optional.of(new ExitWatch(List.copyOf(nodes), time, shouldRestart));
    exitWatch.get().schedulePoll();
  }

  @Override
  public boolean isExtinct() {
    return exitWatch.filter(ExitWatch::areAllGone).isPresent();
  }

  @Override
  public Map<Capability, String> prepareClocks(List<String> names) {
    List<N> targets = names.stream().map(this::node).toList();
    Map<Capability, String> unavailable = new EnumMap<>(Capability.class);
    try {
      proveClocks(targets);
    } catch (FaultNotInjected faketimeFailure) {
      // Fall back to patching the vDSO, which can shift the wall clock but not change its rate.
      unavailable.put(Capability.CLOCK_RATE, String.valueOf(faketimeFailure.getMessage()));
      try {
        ParallelTasks.map(targets, FaultNotInjected.class, HostServers::useVdsoClock);
      } catch (FaultNotInjected e) {
        unavailable.put(Capability.CLOCK_WALL, String.valueOf(e.getMessage()));
      }
    }
    return unavailable;
  }

  private static VdsoClock useVdsoClock(HostNode node) throws FaultNotInjected {
    if (node.localPids().isEmpty()) {
      throw new FaultNotInjected(
          node.name() + " cannot load libfaketime, and runs on another machine");
    }
    VdsoClock clock = new VdsoClock(node.name(), node::localPids);
    clock.selfTest();
    node.enableFaults(clock);
    return clock;
  }

  /** Verifies that libfaketime sets the clocks of all nodes, and that their timers are accurate. */
  public void proveClocks() throws FaultNotInjected {
    proveClocks(nodes);
  }

  private void proveClocks(List<N> targets) throws FaultNotInjected {
    for (HostNode node : targets) {
      NodeClock unused = node.clock(); // fails for a node without settable clocks
    }
    ParallelTasks.map(List.copyOf(clocks.values()), FaultNotInjected.class, ServerClocks::selfTest);
  }

  /** Describes the first unexpected exit of each node. */
  @Override
  public List<String> deaths() {
    return exits().stream().map(ServerExit::message).toList();
  }

  @Override
  public List<ServerExit> exits() {
    List<ServerExit> exits = new ArrayList<>();
    for (HostNode node : nodes) {
      try {
        node.firstUnexpectedExit().ifPresent(exits::add);
      } catch (FaultNotInjected e) {
        exits.add(
            ServerExit.fromMessage(
                node.name() + " does not report whether it is running: " + e.getMessage()));
      }
    }
    return exits;
  }

  /** Asks each node for its kind of disk, which decides what data survives a kill. */
  public void learnDisks() throws FaultNotInjected {
    ParallelTasks.map(nodes, FaultNotInjected.class, HostNode::queryDiskKind);
  }

  /**
   * Describes the first node that exited unexpectedly, with its last output; empty if there is
   * none.
   */
  public Optional<String> fallen() throws FaultNotInjected {
    for (HostNode node : nodes) {
      if (node.hasExitedByItself()) {
        return Optional.of(node.describeExit());
      }
    }
    return Optional.empty();
  }

  @Override
  public Optional<MachineLoad> machineLoad() {
    return nodes.stream().flatMap(node -> loadAt(node).stream()).findFirst();
  }

  private static Optional<MachineLoad> loadAt(HostNode node) {
    try {
      return MachineLoad.parse(node.host().run(MachineLoad.LOAD_COMMAND).output());
    } catch (FaultNotInjected e) {
      return Optional.empty(); // the caller then asks the next node
    }
  }

  /** Stops restarting servers; the world's subclass then removes them. */
  @Override
  public void close() {
    exitWatch.ifPresent(ExitWatch::close);
  }

  /**
   * Polls once a second for servers that exited without an injected fault. Restarts them if the
   * store normally runs under a service manager such as systemd.
   */
  private static final class ExitWatch {
    private static final long POLL_INTERVAL_NANOS = 1_000_000_000;

    /** A server that keeps exiting is broken; more restarts would only fill its log. */
    private static final int RESTARTS_MAX = 100;

    private final List<HostNode> nodes;
    private final Time time;
    private final Predicate<String> shouldRestart;

    private volatile boolean closed;
    private volatile boolean allGone;

    /**
     * Creates the watch; {@link #schedulePoll} starts it.
     *
     * @param shouldRestart selects the nodes to restart if they have exited
     */
    ExitWatch(List<HostNode> nodes, Time time, Predicate<String> shouldRestart) {
      this.nodes = nodes;
      this.time = time;
      this.shouldRestart = shouldRestart;
    }

    /** Schedules the next poll on the event loop, one second from now. */
    void schedulePoll() {
      time.after(POLL_INTERVAL_NANOS, () -> time.offload(this::poll, this::onPollResult));
    }

    /** Whether all nodes had exited permanently at the last poll. Does not block. */
    boolean areAllGone() {
      return allGone;
    }

    void close() {
      closed = true;
    }

    /**
     * Restarts exited nodes where allowed, and returns whether all nodes have exited and stay down.
     */
    private boolean poll() {
      boolean allStayDown = true;
      for (HostNode node : nodes) {
        boolean staysDown = !closed && staysDownOrRestart(node);
        allStayDown &= staysDown;
      }
      return allStayDown;
    }

    /** Returns true if the node has exited and may not restart; restarts it if it may. */
    private boolean staysDownOrRestart(HostNode node) {
      try {
        if (!node.hasExitedByItself()) {
          return false;
        }
        if (!shouldRestart.test(node.name()) || node.unexpectedExitCount() >= RESTARTS_MAX) {
          return true;
        }
        node.restartIfExited();
      } catch (FaultNotInjected e) {
        // The server exited again at once, or Docker is busy; the next poll tries again.
      }
      return false;
    }

    private void onPollResult(Attempt<Boolean> result) {
      if (result instanceof Attempt.Succeeded<Boolean>(Boolean allStayDown) && allStayDown) {
        allGone = true;
      }
      if (!closed && !allGone) {
        schedulePoll();
      }
    }
  }
}
