package minos.sim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import minos.cluster.Network;
import minos.cluster.Traced;
import minos.link.FaultyLinks;
import minos.link.PartitionPacketFilter;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Delivers messages between simulated processes. Each message has a random delay, so messages
 * overtake one another. A partition also stops messages that were already on their way: it drops
 * them, or they arrive late, as from a connection that outlives the partition.
 */
final class SimNetwork {
  private final Time time;
  private final List<String> nodes;
  private SimSettings settings;
  private final RandomGenerator random;
  private ExtraDelayGenerator biased;

  /** The running process of each name; never iterated, since its order is not deterministic. */
  private final Map<String, SimProcess> processes = new HashMap<>();

  private final FaultyLinks links;
  private @Nullable Consumer<Traced> viewer;
  private long sent;

  SimNetwork(Time time, List<String> nodes, SimSettings settings, RandomGenerator random) {
    this.time = time;
    this.nodes = nodes;
    this.settings = settings;
    this.random = random;
    this.biased = new ExtraDelayGenerator(settings.bias(), nodes.size(), random);
    this.links =
        new FaultyLinks(
            nodes, () -> this.settings.tcp().resend(), time::nanos, "the simulated network");
  }

  List<String> nodes() {
    return nodes;
  }

  /** Where faults are injected. */
  Network links() {
    return links;
  }

  SimSettings settings() {
    return settings;
  }

  /** Changes the settings for all messages that are sent from now on. */
  void become(SimSettings other) {
    settings = other;
    biased = new ExtraDelayGenerator(other.bias(), nodes.size(), random);
  }

  void join(SimProcess process) {
    processes.put(process.name(), process);
  }

  /** Removes a process that has ended, and notifies its peers of the broken connections. */
  void leave(SimProcess process) {
    processes.remove(process.name(), process);
    process
        .callers()
        .values()
        .forEach(
            caller -> tell(caller, process.place(), () -> caller.disconnected(process.name())));
  }

  /** Reports every message and event from now on. */
  void trace(Consumer<Traced> to) {
    viewer = to;
  }

  /** Reports a log line of a process. */
  void noted(String process, Supplier<String> line) {
    seen(() -> new Traced.Noted(time.nanos(), process, line.get()));
  }

  /** Reports an event to the viewer; creates the event only if there is a viewer. */
  private void seen(Supplier<Traced> event) {
    if (viewer != null) {
      viewer.accept(event.get());
    }
  }

  private void dropped(Packet packet, String why) {
    seen(() -> new Traced.Dropped(time.nanos(), packet.number, why));
  }

  void send(SimProcess from, String to, Object message) {
    @Nullable SimProcess target = processes.get(to);
    int place = placeOf(to, target);
    boolean betweenNodes =
        from.place() != PartitionPacketFilter.CLIENTS && place != PartitionPacketFilter.CLIENTS;
    Packet packet =
        new Packet(
            sent++, from, to, target, message, betweenNodes && chance(settings.tcp().retried()));
    from.sends(to, packet.number);
    seen(() -> new Traced.Sent(time.nanos(), packet.number, from.name(), to, message));
    if (betweenNodes && chance(settings.loss())) {
      dropped(packet, "lost");
      return;
    }
    if (!betweenNodes && chance(settings.resets())) {
      dropped(packet, "connection reset");
      reset(from, to, target);
      return;
    }
    travel(packet, place);
    if (betweenNodes && chance(settings.duplication())) {
      travel(packet, place);
    }
  }

  private void travel(Packet packet, int place) {
    int source = packet.from.place();
    if (source == PartitionPacketFilter.CLIENTS || place == PartitionPacketFilter.CLIENTS) {
      packet.leaves(travelNanos());
      return;
    }
    long usual = travelNanos() + biased.waitNanos(source, time.nanos());
    List<Long> fate = links.fate(source, place, random);
    for (long more : fate) {
      packet.leaves(usual + more);
    }
    if (fate.isEmpty()) {
      dropped(packet, "disturbed");
    }
  }

  /**
   * Breaks the connection between a client and a node instead of delivering a message; only the
   * client is notified.
   */
  private void reset(SimProcess from, String to, @Nullable SimProcess target) {
    if (from.place() == PartitionPacketFilter.CLIENTS) {
      tell(from, placeOf(to, target), () -> from.disconnected(to));
    } else if (target != null) {
      tell(target, from.place(), () -> target.disconnected(from.name()));
    }
  }

  private long travelNanos() {
    long travel = settings.network().draw(random);
    return chance(settings.tcp().resent()) ? travel + settings.tcp().resend().draw(random) : travel;
  }

  /**
   * The index of the receiver, even if it is a node without a process: a partition drops messages
   * to dead nodes, too.
   */
  private int placeOf(String name, @Nullable SimProcess process) {
    return process == null ? nodes.indexOf(name) : process.place();
  }

  private boolean chance(double share) {
    return share > 0 && random.nextDouble() < share;
  }

  private void arrive(Packet packet) {
    @Nullable SimProcess target = processes.get(packet.to);
    int source = packet.from.place();
    int place = placeOf(packet.to, target);
    if (!links.passes(source, place)) {
      links.countDropped(source, place);
      if (packet.isRetried && !links.rejects()) {
        packet.retry();
        return;
      }
      dropped(packet, "cut");
      if (links.rejects()) {
        // The reset comes from the receiver's kernel, and passes the partition.
        time.after(settings.network().draw(random), () -> packet.from.disconnected(packet.to));
      }
    } else if (target != null && (packet.target == null || packet.target == target)) {
      seen(() -> new Traced.Received(time.nanos(), packet.number));
      target.receive(packet.from, packet.message);
    } else if (packet.target == null) {
      dropped(packet, "receiver down");
      tell(packet.from, place, () -> packet.from.unreachable(packet.to, packet.number));
    } else {
      dropped(packet, "receiver restarted");
      // Otherwise it was already notified when that process ended.
      if (!packet.target.callers().containsKey(packet.from.name())) {
        tell(packet.from, place, () -> packet.from.disconnected(packet.to));
      }
    }
  }

  /** Notifies a process after a network delay, unless a partition drops the notification. */
  private void tell(SimProcess caller, int place, Runnable news) {
    time.after(
        settings.network().draw(random),
        () -> {
          if (links.passes(place, caller.place())) {
            news.run();
          }
        });
  }

  /** A message in transit. */
  private final class Packet implements Runnable {
    private final long number;
    private final SimProcess from;
    private final String to;

    /**
     * The process that should receive the message; null if none was running, so that the next one
     * of that name may receive it.
     */
    private final @Nullable SimProcess target;

    private final Object message;
    private final long sentNanos = time.nanos();

    /** Whether the message arrives after a partition that stops it. */
    private final boolean isRetried;

    Packet(
        long number,
        SimProcess from,
        String to,
        @Nullable SimProcess target,
        Object message,
        boolean isRetried) {
      this.number = number;
      this.from = from;
      this.to = to;
      this.target = target;
      this.message = message;
      this.isRetried = isRetried;
    }

    void leaves(long nanos) {
      if (target != null) {
        target.expects();
      }
      time.after(nanos, this);
    }

    /**
     * Sends the message once more, after a pause that doubles each time, as TCP does, unless the
     * sender has ended by then.
     */
    void retry() {
      long pause = Math.max(settings.tcp().resend().draw(random), time.nanos() - sentNanos);
      // Meanwhile it does not count as in transit: the sender's memory holds it, not the network.
      time.after(
          pause,
          () -> {
            if (processes.get(from.name()) == from) {
              arrive(this);
            } else {
              dropped(this, "sender ended");
            }
          });
    }

    @Override
    public void run() {
      if (target != null) {
        target.arrived();
      }
      arrive(this);
    }
  }
}
