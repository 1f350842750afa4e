package minos.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Servers n1, n2, ... that a test controls step by step. Messages arrive at once and in order,
 * unless a server is isolated or down; writes are durable at once, unless a disk is told to stall.
 */
final class ScriptedCluster {
  private record Letter(NodeId from, NodeId to, Message message) {}

  private final Map<NodeId, ScriptedServer> servers = new TreeMap<>();
  private final Deque<Letter> letters = new ArrayDeque<>();
  private final Set<NodeId> cut = new HashSet<>();
  private final RaftRules rules;
  private final UnaryOperator<RaftConfig> settings;
  private Predicate<Message> lost = message -> false;
  private long now;

  ScriptedCluster(int servers, RaftRules rules) {
    this(servers, rules, CompactionSettings.DEFAULT);
  }

  ScriptedCluster(int servers, RaftRules rules, CompactionSettings compaction) {
    this(servers, rules, config -> config.with(compaction));
  }

  ScriptedCluster(int servers, RaftRules rules, UnaryOperator<RaftConfig> settings) {
    this.rules = rules;
    this.settings = settings;
    List<NodeId> ids = IntStream.rangeClosed(1, servers).mapToObj(ScriptedCluster::node).toList();
    for (NodeId id : ids) {
      start(new RaftConfig(id, ids, RaftTimeouts.DEFAULT, 1, 7));
    }
  }

  private void start(RaftConfig usual) {
    RaftConfig config = settings.apply(usual);
    NodeId id = config.self();
    servers.put(
        id,
        new ScriptedServer(
            config, rules, now, (to, message) -> letters.add(new Letter(id, to, message))));
  }

  /** Starts another server, which waits until the cluster adds it. */
  ScriptedCluster start(int number) {
    RaftConfig config =
        new RaftConfig(
            node(number), Member.UNKNOWN_INCARNATION, Membership.EMPTY, RaftTimeouts.DEFAULT, 1, 7);
    start(config);
    return this;
  }

  static NodeId node(int number) {
    return new NodeId("n" + number);
  }

  private ScriptedServer server(int number) {
    return Objects.requireNonNull(servers.get(node(number)));
  }

  /** Delivers messages until there are none left. */
  ScriptedCluster settle() {
    while (!letters.isEmpty()) {
      Letter letter = letters.removeFirst();
      if (!cut.contains(letter.from())
          && !cut.contains(letter.to())
          && !lost.test(letter.message())) {
        long incarnation = Objects.requireNonNull(servers.get(letter.from())).incarnation();
        Objects.requireNonNull(servers.get(letter.to()))
            .step(new Event.Received(letter.from(), incarnation, letter.message()));
      }
    }
    return this;
  }

  /** Lets the election timeout of one server elapse. */
  ScriptedCluster campaign(int number) {
    ScriptedServer server = server(number);
    now = Math.max(now, server.core().nextDeadlineNanos());
    server.step(new Event.Tick(now));
    return settle();
  }

  /** Advances the time for all servers, deadline by deadline. */
  ScriptedCluster pass(Duration time) {
    long end = now + time.toNanos();
    while (now < end) {
      long next = end;
      for (ScriptedServer server : servers.values()) {
        next = !server.isUp() ? next : Math.min(next, server.core().nextDeadlineNanos());
      }
      now = Math.max(next, now);
      servers.values().forEach(server -> server.step(new Event.Tick(now)));
      settle();
    }
    return this;
  }

  /** Lets the shortest election timeout elapse on all servers without messages of a leader. */
  ScriptedCluster forgetLeaders() {
    now += Duration.ofMillis(300).toNanos();
    servers.values().forEach(server -> server.step(new Event.Tick(now)));
    letters.clear();
    return this;
  }

  ScriptedCluster heartbeat(int number) {
    now += Duration.ofMillis(50).toNanos();
    server(number).step(new Event.Tick(now));
    return settle();
  }

  ScriptedCluster propose(int number, long request, String command) {
    server(number).step(new Event.Proposed(request, payload(command)));
    return this;
  }

  ScriptedCluster change(int number, long request, MembershipChange change) {
    server(number).step(new Event.MembershipProposed(request, change));
    return this;
  }

  ScriptedCluster transfer(int number, long request, int target) {
    server(number).step(new Event.TransferRequested(request, Optional.of(node(target))));
    return this;
  }

  ScriptedCluster read(int number, long request) {
    server(number).step(new Event.ReadRequested(request));
    return this;
  }

  static Payload payload(String command) {
    return new Payload(command.getBytes(UTF_8));
  }

  ScriptedCluster cut(int... numbers) {
    for (int number : numbers) {
      cut.add(node(number));
    }
    return this;
  }

  /** Loses all messages of this kind until the network heals. */
  ScriptedCluster lose(Predicate<Message> kind) {
    lost = kind;
    return this;
  }

  /** Delivers a message that no server has sent. */
  void receive(int number, int from, Message message) {
    server(number).step(new Event.Received(node(from), message));
  }

  ScriptedCluster heal() {
    lost = message -> false;
    cut.clear();
    return this;
  }

  ScriptedCluster stallDisk(int number) {
    server(number).stallDisk();
    return this;
  }

  ScriptedCluster resumeDisk(int number) {
    server(number).resumeDisk();
    return settle();
  }

  /** Simulates a power failure: writes that are not durable are lost. */
  ScriptedCluster crash(int number) {
    server(number).crash();
    return this;
  }

  ScriptedCluster restart(int number) {
    server(number).restart(now);
    return this;
  }

  /** Restarts a server with a log that has one entry for each of these terms. */
  ScriptedCluster startFrom(int number, long term, long... termsOfEntries) {
    server(number).startFrom(term, termsOfEntries, now);
    return this;
  }

  RaftCore.Status status(int number) {
    return server(number).core().status();
  }

  /** The terms of the entries on a server's disk. */
  List<Long> disk(int number) {
    return server(number).disk();
  }

  /** The commands in a server's snapshot and log. */
  List<String> state(int number) {
    return server(number).state();
  }

  /** The effects of this kind since the server started. */
  <T extends Effect> List<T> effects(int number, Class<T> kind) {
    return server(number).effects(kind);
  }

  /** The commands that a server has applied since it started. */
  List<String> applied(int number) {
    return effects(number, Effect.Apply.class).stream()
        .map(Effect.Apply::entry)
        .filter(entry -> entry.kind() == Entry.Kind.COMMAND)
        .map(entry -> new String(entry.payload().bytes(), UTF_8))
        .toList();
  }
}
