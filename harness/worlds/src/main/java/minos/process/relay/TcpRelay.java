package minos.process.relay;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import minos.cluster.Disturbance;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.cluster.Latency;
import minos.cluster.Network;
import minos.cluster.Trouble;
import minos.host.cluster.ServerLocation;
import minos.link.DelayDistribution;
import minos.link.FaultyLinks;
import minos.link.PartitionPacketFilter;
import minos.time.Polling;
import minos.time.Time;

/**
 * A TCP proxy between servers, which reach each other through its ports. Faults behave as they
 * would over real TCP: a lost packet delays all later bytes, and a partition holds data until it
 * heals. The calling node is identified by the port from {@link #portForRedirect}, or else by
 * looking up the socket's owner. A {@code source} or {@code target} is a node's index, or {@link
 * PartitionPacketFilter#CLIENTS}.
 */
final class TcpRelay implements Network, AutoCloseable {
  private static final int PACKET_BYTES = 1500;

  /** How long Linux tries to connect to a server whose backlog is full. */
  private static final long CONNECT_TIMEOUT_NANOS = 127_000_000_000L;

  private static final long RECHECK_MILLIS = 50;
  private static final Duration FIRST_CONNECTION_TIMEOUT = Duration.ofSeconds(2);

  /**
   * How long {@link #requireNoBypass} trusts its last success; that check is too slow to repeat for
   * every fault.
   */
  private static final long BYPASS_CHECK_INTERVAL_NANOS = 5_000_000_000L;

  private final Time time;
  private final List<String> nodes;
  private final Optional<Latency> latency;
  private final long seed;
  private final ConnectionOwners socketOwners;
  private final RelayedMessageLog log;
  private final RelayPorts ports = new RelayPorts(this::connect);
  private final Set<AutoCloseable> openSockets = ConcurrentHashMap.newKeySet();

  /** Number of connections between nodes so far. */
  private final AtomicLong peerConnectionCount = new AtomicLong();

  private volatile long nextBypassCheckNanos;
  private volatile boolean isPartitioned;
  private volatile boolean hasPacketFault;

  /** Guards all fields below. */
  private final ReentrantLock lock = new ReentrantLock();

  private final Condition faultsChanged = lock.newCondition();
  private final FaultyLinks links;
  private final Map<String, SplittableRandom> randomByLink = new HashMap<>();
  private Optional<Trouble> packetFaultType = Optional.empty();
  private CountDownLatch holdLatch = new CountDownLatch(1);
  private boolean partitionDiscardsData;
  private volatile boolean closed;

  TcpRelay(
      Time time,
      List<String> nodes,
      Optional<Latency> latency,
      long seed,
      ConnectionOwners socketOwners,
      RelayedMessageLog log) {
    this.log = log;
    this.time = time;
    this.nodes = nodes;
    this.latency = latency;
    this.seed = seed;
    this.socketOwners = socketOwners;
    this.links = new FaultyLinks(nodes, time::nanos, "Minos' relay between them");
  }

  RelayPorts ports() {
    return ports;
  }

  /** Returns the relay port to which a node's connection to a server is redirected. */
  int portForRedirect(String caller, ServerLocation server, InetSocketAddress target) {
    return isRejected(nodes.indexOf(caller), nodes.indexOf(server.node()))
        ? RelayPorts.REFUSING_PORT
        : ports.portForRedirect(caller, server, target);
  }

  private boolean isRejected(int source, int target) {
    lock.lock();
    try {
      // awaitOpenLink does not block if the partition sends resets.
      return links.sendsResets() && !awaitOpenLink(source, target);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Updates the relay ports that lead to the sender, so that they accept or refuse connections as
   * the sender now does. This must precede forwarding, since the data may tell a peer that the
   * sender has opened a port or exited.
   */
  void beforeForwarding(int source, boolean isEof) {
    if (source == PartitionPacketFilter.CLIENTS) {
      return;
    }
    if (isEof) {
      ports.refreshLinksTo(nodes.get(source));
    } else {
      ports.refreshRefusingLinksTo(nodes.get(source));
    }
  }

  private void connect(
      Socket caller, Optional<String> knownCaller, ServerLocation serverLocation, int port) {
    int target = nodes.indexOf(serverLocation.node());
    String callerAddress = caller.getInetAddress().getHostAddress();
    Socket server = null;
    try {
      caller.setTcpNoDelay(true);
      // Connect before identifying the caller. Identifying is expensive, and would be wasted on
      // the frequent attempts to reach a dead peer.
      if (!isPartitioned) {
        server = connectToServer(serverLocation, callerAddress, port);
      }
      Optional<String> callerNode =
          knownCaller.isPresent() ? knownCaller : socketOwners.findCaller(caller);
      int source = callerNode.map(nodes::indexOf).orElse(PartitionPacketFilter.CLIENTS);
      // During a fault, reject an unidentified caller, since the fault might apply to it.
      boolean mustReject = callerNode.isEmpty() && (isPartitioned || hasPacketFault);
      if (mustReject || !awaitOpenLink(source, target) || !awaitOpenLink(target, source)) {
        throw new ConnectException("a fault resets it");
      }
      if (source != PartitionPacketFilter.CLIENTS && source != target) {
        peerConnectionCount.incrementAndGet();
      }
      if (server == null) {
        server = connectToServer(serverLocation, callerAddress, port);
      }
      openSockets.add(caller);
      openSockets.add(server);
      RelayedStream.Endpoint from = new RelayedStream.Endpoint(caller, source);
      RelayedStream.Endpoint to = new RelayedStream.Endpoint(server, target);
      RelayedStream.startBothDirections(this, time, from, to, log);
    } catch (IOException e) {
      ports.refreshLinksTo(serverLocation.node());
      RelayedStream.reset(caller); // The connection is accepted, so it is too late to refuse it.
      if (server != null) {
        RelayedStream.reset(server);
      }
    }
  }

  private Socket connectToServer(ServerLocation location, String callerAddress, int port)
      throws IOException {
    long deadline = time.nanos() + CONNECT_TIMEOUT_NANOS;
    while (true) {
      try {
        return location.connect(callerAddress, port);
      } catch (SocketTimeoutException e) {
        if (closed || time.nanos() > deadline) {
          throw e;
        }
      }
    }
  }

  void close(Socket... sockets) {
    for (Socket socket : sockets) {
      openSockets.remove(socket);
      closeQuietly(socket);
    }
  }

  static void closeQuietly(AutoCloseable resource) {
    try {
      resource.close();
    } catch (Exception e) {
      // It is closed anyway.
    }
  }

  /**
   * Waits as long as a partition blocks this direction.
   *
   * @return false if the connection must be reset instead
   */
  boolean awaitOpenLink(int source, int target) {
    if (!isPartitioned) {
      return true;
    }
    lock.lock();
    try {
      boolean isDropCounted = false;
      boolean wasDataDiscarded = false;
      while (!closed && !links.isOpen(source, target)) {
        if (!isDropCounted) {
          links.countDropped(source, target);
          isDropCounted = true;
        }
        wasDataDiscarded |= partitionDiscardsData;
        if (links.sendsResets()) {
          return false;
        }
        faultsChanged.await(RECHECK_MILLIS, TimeUnit.MILLISECONDS);
      }
      return !closed && !wasDataDiscarded;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      lock.unlock();
    }
  }

  /** What happens to a chunk in transit. */
  sealed interface Delivery {
    record Delayed(long nanos) implements Delivery {}

    /** These bytes and all later bytes of the connection are lost. */
    record Lost() implements Delivery {}

    /** The bytes are held until the fault ends, and all later bytes wait behind them. */
    record Held(CountDownLatch holdLatch) implements Delivery {}
  }

  Delivery drawDelivery(int source, int target, int bytes) {
    boolean isBetweenNodes =
        source != PartitionPacketFilter.CLIENTS
            && target != PartitionPacketFilter.CLIENTS
            && source != target;
    if (!isBetweenNodes || (!hasPacketFault && latency.isEmpty())) {
      return new Delivery.Delayed(0);
    }
    lock.lock();
    try {
      SplittableRandom random =
          randomByLink.computeIfAbsent(
              source + " " + target, link -> new SplittableRandom(seed + 31L * link.hashCode()));
      long maxDelayNanos = 0;
      for (int offset = 0; offset < bytes; offset += PACKET_BYTES) {
        // One delay for each copy of the packet that arrives.
        List<Long> copyDelays = links.drawDelays(source, target, random);
        boolean isDropped = copyDelays.isEmpty();
        if (isDropped && packetFaultIs(Trouble.HALF_OPEN)) {
          return new Delivery.Lost();
        }
        if (isDropped && packetFaultIs(Trouble.HOLD) && links.isOpen(source, target)) {
          return new Delivery.Held(holdLatch);
        }
        long extraNanos =
            isDropped ? DelayDistribution.RETRANSMISSION.draw(random) : copyDelays.getFirst();
        maxDelayNanos = Math.max(maxDelayNanos, extraNanos);
      }
      return new Delivery.Delayed(maxDelayNanos + latency.map(it -> it.draw(random)).orElse(0L));
    } finally {
      lock.unlock();
    }
  }

  private boolean packetFaultIs(Trouble type) {
    return packetFaultType.equals(Optional.of(type));
  }

  /** Refuses a fault if some connections between nodes bypass the relay. */
  private void requireNoBypass() throws FaultNotInjected {
    if (time.nanos() < nextBypassCheckNanos) {
      return;
    }
    List<String> direct;
    try {
      direct = socketOwners.directConnections();
    } catch (IOException e) {
      throw new FaultNotInjected("cannot find the owners of connections: " + e.getMessage(), e);
    }
    if (!direct.isEmpty()) {
      throw new FaultNotInjected(
          "these connections bypass Minos, so it cannot cut them: "
              + String.join(", ", direct)
              + "; make the servers listen on the ports that Minos gives them, or reach each other"
              + " at {PORT.link}, which Minos relays");
    }
    nextBypassCheckNanos = time.nanos() + BYPASS_CHECK_INTERVAL_NANOS;
  }

  private void awaitFirstConnection() throws FaultNotInjected {
    if (!Polling.until(FIRST_CONNECTION_TIMEOUT, () -> peerConnectionCount.get() > 0)) {
      requireNoBypass();
      throw new FaultNotInjected(
          "no node has connected to another through its link yet, so there is nothing to cut or"
              + " disturb");
    }
  }

  private Evidence changeFaultsAndSignal(FaultChange change) throws FaultNotInjected {
    lock.lock();
    try {
      Evidence evidence = change.apply();
      faultsChanged.signalAll();
      return evidence;
    } finally {
      lock.unlock();
    }
  }

  private interface FaultChange {
    Evidence apply() throws FaultNotInjected;
  }

  @Override
  public Evidence drop(Grudge grudge) throws FaultNotInjected {
    awaitFirstConnection();
    isPartitioned = true;
    Evidence evidence =
        changeFaultsAndSignal(() -> {
          partitionDiscardsData = grudge.manner() == Grudge.Manner.DISCARD;
          return links.drop(grudge);
        });
    // This check takes 20 ms, so it comes last: the cut may have to follow an event at once.
    requireNoBypass();
    return evidence;
  }

  @Override
  public Evidence heal() throws FaultNotInjected {
    Evidence evidence = changeFaultsAndSignal(links::heal);
    isPartitioned = false;
    return evidence;
  }

  /** Starts a packet fault, such as loss or delay; {@link #calm} ends it. */
  @Override
  public Evidence disturb(Disturbance fault) throws FaultNotInjected {
    awaitFirstConnection();
    requireNoBypass();
    hasPacketFault = true;
    return changeFaultsAndSignal(() -> {
      packetFaultType = Optional.of(fault.trouble());
      return links.disturb(fault);
    });
  }

  @Override
  public Evidence calm() throws FaultNotInjected {
    Evidence evidence =
        changeFaultsAndSignal(() -> {
          holdLatch.countDown();
          holdLatch = new CountDownLatch(1);
          return links.calm();
        });
    hasPacketFault = false;
    return evidence;
  }

  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      holdLatch.countDown();
      faultsChanged.signalAll();
    } finally {
      lock.unlock();
    }
    ports.close();
    openSockets.forEach(TcpRelay::closeQuietly);
  }
}
