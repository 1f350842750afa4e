package minos.process.message;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import minos.cluster.Disturbance;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.cluster.Latency;
import minos.cluster.Network;
import minos.link.DelayDistribution;
import minos.link.FaultyLinks;
import minos.link.PartitionPacketFilter;
import minos.time.Time;
import tools.jackson.databind.node.ObjectNode;

/**
 * The network between programs and their clients, with simulated latency and faults. What happens
 * to a link's n-th message depends on the seed, the link and n, but not on timing. Client messages
 * are never delayed, since that would only hide bugs. They are dropped only by a partition that
 * includes the clients. Thread-safe; delivers on the run's event loop.
 */
public final class MessageNetwork implements Network {
  private static final long MICROSECOND = 1_000;
  private static final long MILLISECOND = 1_000_000;

  /** A fast local network: 0.1 to 0.5 ms, one message in a hundred up to 5 ms. */
  private static final DelayDistribution LAN_LATENCY =
      new DelayDistribution(
          100 * MICROSECOND, 500 * MICROSECOND, /* tailProbability= */ 0.01, 5 * MILLISECOND);

  private final Time time;
  private final List<String> nodes;
  private final Optional<Latency> latency;
  private final long seed;
  private final MessageLog log;
  private final Map<String, Consumer<ObjectNode>> receivers = new HashMap<>();
  private final Map<String, SplittableRandom> randomByLink = new HashMap<>();

  private final MessageDeliveryFaults scriptedFaults;

  /** Minos's built-in services. Their messages have normal latency but no faults. */
  private final Set<String> services = new HashSet<>();

  private final FaultyLinks links;
  private long nextId;
  private long nodeMessageCount;
  private long serviceMessageCount;

  /**
   * Creates a network without receivers.
   *
   * @param latency the latency between nodes; empty for a fast local network
   */
  public MessageNetwork(
      Time time, List<String> nodes, Optional<Latency> latency, long seed, MessageLog log) {
    this.time = time;
    this.nodes = nodes;
    this.latency = latency;
    this.seed = seed;
    this.log = log;
    this.scriptedFaults =
        new MessageDeliveryFaults(latency.map(Latency::mishaps).orElse(List.of()));
    this.links = new FaultyLinks(nodes, time::nanos, "Minos' own network");
  }

  /** Adds a receiver for all messages to this name. */
  public synchronized void register(String name, Consumer<ObjectNode> receiver) {
    receivers.put(name, receiver);
  }

  /** Adds a service of Minos that nodes can call. */
  public synchronized void registerService(String name, Consumer<ObjectNode> receiver) {
    services.add(name);
    register(name, receiver);
  }

  /** Removes a receiver; messages to it are lost. */
  public synchronized void unregister(String name) {
    receivers.remove(name);
  }

  /** Whether there is a receiver of that name. */
  public synchronized boolean hasReceiver(String name) {
    return receivers.containsKey(name);
  }

  /** Sends a message, which must not be changed afterwards. */
  public synchronized void send(String source, String target, ObjectNode message) {
    long id = nextId++;
    log.logSend(id, time.nanos(), source, target, message);
    int from = endpointIndex(source);
    int to = endpointIndex(target);
    boolean isBetweenNodes =
        from != PartitionPacketFilter.CLIENTS && to != PartitionPacketFilter.CLIENTS && from != to;
    if (!isBetweenNodes) {
      boolean involvesService = services.contains(source) || services.contains(target);
      serviceMessageCount += involvesService ? 1 : 0;
      long latencyNanos = involvesService ? drawLatency(linkRandom(source, target)) : 0;
      time.after(latencyNanos, () -> deliver(id, source, target, message));
      return;
    }
    nodeMessageCount++;
    SplittableRandom linkRandom = linkRandom(source, target);
    long latencyNanos = drawLatency(linkRandom);
    // An extra delay for each copy that arrives: none for a lost message, several for a duplicate.
    List<Long> copyDelays =
        scriptedFaults
            .nextDelays(source, target)
            .orElseGet(() -> links.drawDelays(from, to, linkRandom));
    if (copyDelays.isEmpty()) {
      log.logOutcome(id, time.nanos(), "lost", source, target);
    }
    for (long extraNanos : copyDelays) {
      time.after(latencyNanos + extraNanos, () -> deliver(id, source, target, message));
    }
  }

  /**
   * A node's index. Clients and services get -1, which is {@link PartitionPacketFilter#CLIENTS}.
   */
  private int endpointIndex(String name) {
    return nodes.indexOf(name);
  }

  private long drawLatency(SplittableRandom linkRandom) {
    return latency.isPresent() ? latency.get().draw(linkRandom) : LAN_LATENCY.draw(linkRandom);
  }

  private SplittableRandom linkRandom(String source, String target) {
    return randomByLink.computeIfAbsent(
        source + " " + target, link -> new SplittableRandom(seed + 31L * link.hashCode()));
  }

  /** Delivers a message; a partition also drops messages that were already in transit. */
  private synchronized void deliver(long id, String source, String target, ObjectNode message) {
    int from = endpointIndex(source);
    int to = endpointIndex(target);
    Consumer<ObjectNode> receiver = receivers.get(target);
    boolean involvesService = services.contains(source) || services.contains(target);
    if (!involvesService && !links.isOpen(from, to)) {
      links.countDropped(from, to);
      log.logOutcome(id, time.nanos(), "cut", source, target);
    } else if (receiver == null) {
      log.logOutcome(id, time.nanos(), "nobody", source, target);
    } else {
      log.logOutcome(id, time.nanos(), "arrived", source, target);
      receiver.accept(message);
    }
  }

  /** The number of messages between nodes so far. */
  public synchronized long nodeMessageCount() {
    return nodeMessageCount;
  }

  /** The number of messages to and from services of Minos so far. */
  synchronized long serviceMessageCount() {
    return serviceMessageCount;
  }

  @Override
  public synchronized Evidence drop(Grudge grudge) throws FaultNotInjected {
    return links.drop(grudge);
  }

  @Override
  public synchronized Evidence heal() throws FaultNotInjected {
    return links.heal();
  }

  /** Starts a packet fault, such as loss or delay; {@link #calm} ends it. */
  @Override
  public synchronized Evidence disturb(Disturbance fault) throws FaultNotInjected {
    return links.disturb(fault);
  }

  @Override
  public synchronized Evidence calm() {
    return links.calm();
  }
}
