package minos.sim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import minos.cluster.Network;
import minos.cluster.Traced;
import minos.link.DelayDistribution;
import minos.link.FaultyLinks;
import minos.link.PartitionPacketFilter;
import minos.sighting.MarkScanner;
import minos.sighting.SightingLog;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Delivers messages between simulated processes. Each message has a random delay, so messages are
 * reordered. A partition also affects messages in flight: they are dropped, or arrive after it
 * heals, as on a surviving TCP connection.
 */
final class SimNetwork {
  private final Time time;
  private final List<String> nodes;
  private SimSettings settings;
  private final RandomGenerator random;
  private ExtraDelayGenerator extraDelays;

  /** The running processes by name. Never iterate over this map: its order is not deterministic. */
  private final Map<String, SimProcess> processes = new HashMap<>();

  private final FaultyLinks links;
  private @Nullable Consumer<Traced> tracer;
  private long sentCount;
  private @Nullable Function<Object, byte[]> encoder;
  final SightingLog sightings = new SightingLog();

  SimNetwork(Time time, List<String> nodes, SimSettings settings, RandomGenerator random) {
    this.time = time;
    this.nodes = nodes;
    this.settings = settings;
    this.random = random;
    this.extraDelays = new ExtraDelayGenerator(settings.extraDelay(), nodes.size(), random);
    this.links = new FaultyLinks(nodes, time::nanos, "the simulated network");
  }

  List<String> nodes() {
    return nodes;
  }

  /** The links between the nodes, into which network faults are injected. */
  Network links() {
    return links;
  }

  SimSettings settings() {
    return settings;
  }

  /** Changes the settings for all messages that are sent from now on. */
  void setSettings(SimSettings newSettings) {
    settings = newSettings;
    extraDelays = new ExtraDelayGenerator(newSettings.extraDelay(), nodes.size(), random);
  }

  void register(SimProcess process) {
    processes.put(process.name(), process);
  }

  /** Removes a process that has ended, and notifies its peers of the broken connections. */
  void unregister(SimProcess process) {
    processes.remove(process.name(), process);
    process
        .inboundPeers()
        .values()
        .forEach(caller ->
            notifyAfterDelay(
                caller, process.nodeIndex(), () -> caller.onDisconnect(process.name())));
  }

  /** Reports every message and event from now on. */
  void trace(Consumer<Traced> listener) {
    tracer = listener;
  }

  /** Sets how a message between nodes becomes the bytes in which marks are sought. */
  void setEncoder(Function<Object, byte[]> messageEncoder) {
    encoder = messageEncoder;
  }

  private void reportMarks(Packet packet) {
    if (encoder != null && sightings.isRecording()) {
      sightings.heard(packet.to, sightings.nanos());
      MarkScanner.scan(
          encoder.apply(packet.message),
          mark -> sightings.received(sightings.nanos(), mark, packet.to, packet.from.name()));
    }
  }

  /** Reports a log line of a process. */
  void traceLogLine(String process, Supplier<String> line) {
    emitTrace(() -> new Traced.Noted(time.nanos(), process, line.get()));
  }

  /** Traces an event; creates the event only if tracing is on. */
  private void emitTrace(Supplier<Traced> event) {
    if (tracer != null) {
      tracer.accept(event.get());
    }
  }

  private void traceDrop(Packet packet, String why) {
    emitTrace(() -> new Traced.Dropped(time.nanos(), packet.id, why));
  }

  void send(SimProcess from, String to, Object message) {
    @Nullable SimProcess target = processes.get(to);
    int targetIndex = nodeIndexOf(to, target);
    boolean betweenNodes =
        from.nodeIndex() != PartitionPacketFilter.CLIENTS
            && targetIndex != PartitionPacketFilter.CLIENTS;
    boolean survivesPartition =
        betweenNodes && drawWithProbability(settings.retransmission().partitionRetryRate());
    Packet packet = new Packet(sentCount++, from, to, target, message, survivesPartition);
    from.recordSend(to, packet.id);
    emitTrace(() -> new Traced.Sent(time.nanos(), packet.id, from.name(), to, message));
    if (betweenNodes && drawWithProbability(settings.lossRate())) {
      traceDrop(packet, "lost");
      return;
    }
    if (!betweenNodes && drawWithProbability(settings.resetRate())) {
      traceDrop(packet, "connection reset");
      resetConnection(from, to, target);
      return;
    }
    transmit(packet, targetIndex);
    if (betweenNodes && drawWithProbability(settings.duplicationRate())) {
      transmit(packet, targetIndex);
    }
  }

  private void transmit(Packet packet, int targetIndex) {
    int sourceIndex = packet.from.nodeIndex();
    if (sourceIndex == PartitionPacketFilter.CLIENTS
        || targetIndex == PartitionPacketFilter.CLIENTS) {
      packet.scheduleArrival(drawLatency());
      return;
    }
    long latencyNanos = drawLatency() + extraDelays.drawDelayNanos(sourceIndex, time.nanos());
    List<Long> extraDelayPerCopy = links.drawDelays(sourceIndex, targetIndex, random);
    for (long extraNanos : extraDelayPerCopy) {
      packet.scheduleArrival(latencyNanos + extraNanos);
    }
    boolean isDroppedByFault = extraDelayPerCopy.isEmpty();
    if (isDroppedByFault) {
      traceDrop(packet, "disturbed");
    }
  }

  /**
   * Breaks the connection between a client and a node instead of delivering a message; only the
   * client is notified.
   */
  private void resetConnection(SimProcess from, String to, @Nullable SimProcess target) {
    if (from.nodeIndex() == PartitionPacketFilter.CLIENTS) {
      notifyAfterDelay(from, nodeIndexOf(to, target), () -> from.onDisconnect(to));
    } else if (target != null) {
      notifyAfterDelay(target, from.nodeIndex(), () -> target.onDisconnect(from.name()));
    }
  }

  private long drawLatency() {
    long latency = settings.networkDelay().draw(random);
    return drawWithProbability(settings.retransmission().retransmitRate())
        ? latency + DelayDistribution.RETRANSMISSION.draw(random)
        : latency;
  }

  /**
   * The receiver's node index. Also works for a dead node, since partitions apply to dead nodes
   * too.
   */
  private int nodeIndexOf(String name, @Nullable SimProcess process) {
    // For a client that has ended, indexOf returns -1, which is PartitionPacketFilter.CLIENTS.
    return process == null ? nodes.indexOf(name) : process.nodeIndex();
  }

  private boolean drawWithProbability(double probability) {
    return probability > 0 && random.nextDouble() < probability;
  }

  private void deliver(Packet packet) {
    @Nullable SimProcess target = processes.get(packet.to);
    int sourceIndex = packet.from.nodeIndex();
    int targetIndex = nodeIndexOf(packet.to, target);
    if (!links.isOpen(sourceIndex, targetIndex)) {
      links.countDropped(sourceIndex, targetIndex);
      if (packet.survivesPartition && !links.sendsResets()) {
        packet.retry();
        return;
      }
      traceDrop(packet, "cut");
      if (links.sendsResets()) {
        // The reset comes from the receiver's kernel, and passes the partition.
        time.after(settings.networkDelay().draw(random), () -> packet.from.onDisconnect(packet.to));
      }
    } else if (target != null && packet.mayBeReceivedBy(target)) {
      emitTrace(() -> new Traced.Received(time.nanos(), packet.id));
      if (sourceIndex != PartitionPacketFilter.CLIENTS
          && targetIndex != PartitionPacketFilter.CLIENTS) {
        reportMarks(packet);
      }
      target.receive(packet.from, packet.message);
    } else if (packet.targetAtSend == null) {
      traceDrop(packet, "receiver down");
      notifyAfterDelay(
          packet.from, targetIndex, () -> packet.from.onUnreachable(packet.to, packet.id));
    } else {
      traceDrop(packet, "receiver restarted");
      // A connected sender was already notified when the receiver exited.
      if (!packet.targetAtSend.inboundPeers().containsKey(packet.from.name())) {
        notifyAfterDelay(packet.from, targetIndex, () -> packet.from.onDisconnect(packet.to));
      }
    }
  }

  /** Notifies a process after a network delay, unless a partition drops the notification. */
  private void notifyAfterDelay(SimProcess recipient, int senderIndex, Runnable notification) {
    time.after(
        settings.networkDelay().draw(random),
        () -> {
          if (links.isOpen(senderIndex, recipient.nodeIndex())) {
            notification.run();
          }
        });
  }

  /** A message in transit. */
  private final class Packet implements Runnable {
    private final long id;
    private final SimProcess from;
    private final String to;

    /**
     * The receiving process; null if it was down at send time, in which case its next incarnation
     * may get the message.
     */
    private final @Nullable SimProcess targetAtSend;

    private final Object message;
    private final long sentNanos = time.nanos();

    /** Whether a partition only delays this message (by retransmission) instead of dropping it. */
    private final boolean survivesPartition;

    Packet(
        long id,
        SimProcess from,
        String to,
        @Nullable SimProcess target,
        Object message,
        boolean survivesPartition) {
      this.id = id;
      this.from = from;
      this.to = to;
      this.targetAtSend = target;
      this.message = message;
      this.survivesPartition = survivesPartition;
    }

    boolean mayBeReceivedBy(SimProcess process) {
      return targetAtSend == null || targetAtSend == process;
    }

    void scheduleArrival(long delayNanos) {
      if (targetAtSend != null) {
        targetAtSend.incrementInTransit();
      }
      time.after(delayNanos, this);
    }

    /** Resends the message with exponential backoff, as TCP does, unless the sender has ended. */
    void retry() {
      // Waiting as long as the message's age doubles the wait with each retry.
      long backoffNanos =
          Math.max(DelayDistribution.RETRANSMISSION.draw(random), time.nanos() - sentNanos);
      // Not counted as in transit during the backoff: the message sits in the sender's memory.
      time.after(
          backoffNanos,
          () -> {
            if (processes.get(from.name()) == from) {
              deliver(this);
            } else {
              traceDrop(this, "sender ended");
            }
          });
    }

    @Override
    public void run() {
      if (targetAtSend != null) {
        targetAtSend.decrementInTransit();
      }
      deliver(this);
    }
  }
}
