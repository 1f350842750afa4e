package minos.app.shell.verb;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import minos.app.shell.cluster.ShellCluster;
import minos.client.CallOutcome;
import minos.client.ClientCall;
import minos.client.ClusterAdminRequest;
import minos.client.socket.SocketClient;
import minos.cluster.ClusterFailed;
import minos.raft.Membership;
import minos.raft.NodeId;
import minos.time.RealTime;

/**
 * The state of one shell: the client for the cluster, and the names of objects that were used so
 * far.
 */
public final class ShellSession implements AutoCloseable {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_OBJECT_NAMES = 1000;

  private final RealTime clock = new RealTime();
  private final ShellCluster cluster;
  private final Consumer<String> out;
  private final boolean interactive;
  private SocketClient client;
  private Map<NodeId, InetSocketAddress> connectedAddresses;
  private final Set<String> objectNames = new TreeSet<>();

  /**
   * Opens a session.
   *
   * @param out receives whole lines, from any thread
   * @param interactive whether a user can interrupt commands that never end
   */
  public ShellSession(ShellCluster cluster, Consumer<String> out, boolean interactive) {
    this.cluster = cluster;
    this.out = out;
    this.interactive = interactive;
    this.connectedAddresses = new LinkedHashMap<>(cluster.addresses());
    this.client = newClient(connectedAddresses);
  }

  private SocketClient newClient(Map<NodeId, InetSocketAddress> addresses) {
    return new SocketClient(
        addresses,
        cluster.credentials(),
        CALL_TIMEOUT,
        /* seed= */ System.identityHashCode(this),
        clock::nanos);
  }

  /** The time of a monotonic clock. */
  public long nanos() {
    return clock.nanos();
  }

  ShellCluster cluster() {
    return cluster;
  }

  boolean isInteractive() {
    return interactive;
  }

  /** Prints a line while a command is running. */
  void printLine(String line) {
    out.accept(line);
  }

  /** The names of all objects that were used so far, for completion. */
  public synchronized Set<String> objectNames() {
    return new TreeSet<>(objectNames);
  }

  synchronized void rememberName(String name) {
    if (objectNames.size() < MAX_OBJECT_NAMES) {
      objectNames.add(name);
    }
  }

  /** Makes a call, and waits for its outcome or for Ctrl-C. */
  CallOutcome call(ClientCall call) {
    BlockingQueue<CallOutcome> outcome = new ArrayBlockingQueue<>(1);
    client.call(call, outcome::add);
    try {
      return outcome.take();
    } catch (InterruptedException e) {
      return call instanceof ClientCall.Read
          ? new CallOutcome.Rejected("interrupted")
          : new CallOutcome.Indeterminate("interrupted");
    }
  }

  CallOutcome administer(ClusterAdminRequest request) {
    return call(new ClientCall.Administer(request));
  }

  /**
   * Adopts a new cluster membership, and reconnects if the addresses changed.
   *
   * @throws ClusterFailed if a removed server cannot be stopped
   */
  void adoptMembership(Membership membership) throws ClusterFailed {
    cluster.adoptMembership(membership);
    Map<NodeId, InetSocketAddress> currentAddresses = cluster.addresses();
    if (!currentAddresses.equals(connectedAddresses)) {
      client.close();
      connectedAddresses = new LinkedHashMap<>(currentAddresses);
      client = newClient(connectedAddresses);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
