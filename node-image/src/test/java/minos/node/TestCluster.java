package minos.node;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import minos.client.CallOutcome;
import minos.client.ClientCall;
import minos.client.ClusterAdminRequest;
import minos.client.socket.SocketClient;
import minos.disk.Disk;
import minos.kv.Command.Change;
import minos.kv.Reply;
import minos.kv.StateQuery;
import minos.node.config.LogAndSecurityOptions;
import minos.node.config.ServerOptions;
import minos.node.config.ServerOptions.RaftOptions;
import minos.node.config.ServerOptions.StorageOptions;
import minos.node.net.HostPort;
import minos.node.storage.DurableLog;
import minos.raft.CompactionSettings;
import minos.raft.MembershipChange;
import minos.raft.NodeId;
import minos.raft.RaftRules;
import minos.raft.RaftTimeouts;
import minos.secure.Credentials;

/** Servers in this process, with real sockets and disks. */
public final class TestCluster implements AutoCloseable {
  /** No event log, no TLS, no token. */
  static final LogAndSecurityOptions PLAIN =
      new LogAndSecurityOptions(
          Optional.empty(), Optional.empty(), Optional.empty(), List.of(), false);

  final Map<NodeId, HostPort> addresses = new LinkedHashMap<>();
  final ConcurrentLinkedQueue<Throwable> fatal = new ConcurrentLinkedQueue<>();
  final ConcurrentLinkedQueue<String> log = new ConcurrentLinkedQueue<>();

  /** Options of each server; set before it starts. */
  Function<NodeId, LogAndSecurityOptions> operation = node -> PLAIN;

  /** Shortest election timeout of each server; set before it starts. */
  Function<NodeId, Duration> electionTimeout = node -> Duration.ofMillis(300);

  /** When servers take snapshots; set before they start. */
  CompactionSettings compaction = CompactionSettings.DEFAULT;

  /** Wraps the disk of each server; set before it starts. */
  Function<NodeId, UnaryOperator<Disk>> disks = node -> UnaryOperator.identity();

  /**
   * Below the ports that connections get, so that none of them takes a port before its server
   * starts.
   */
  private static final int FIRST_PORT = 10_000;

  private static final int PORTS = 20_000;

  /** Test processes that run side by side begin at different ports. */
  private static final AtomicInteger NEXT_PORT =
      new AtomicInteger((int) (ProcessHandle.current().pid() * 61 % PORTS));

  /** Credentials of the clients. */
  Credentials credentials = Credentials.NONE;

  private final Path folder;
  private final Map<NodeId, KvServer> running = new LinkedHashMap<>();
  private final List<SocketClient> clients = new ArrayList<>();

  TestCluster(Path folder, int size) throws IOException {
    this.folder = folder;
    for (int i = 1; i <= size; i++) {
      HostPort unused = reserve(new NodeId("n" + i));
    }
  }

  /** Reserves an address for another server, which does not start yet. */
  HostPort reserve(NodeId node) throws IOException {
    HostPort address = new HostPort("127.0.0.1", freePort());
    addresses.put(node, address);
    return address;
  }

  private static int freePort() throws IOException {
    for (int tried = 0; tried < PORTS; tried++) {
      int port = FIRST_PORT + NEXT_PORT.getAndIncrement() % PORTS;
      try {
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        return port;
      } catch (BindException e) {
        // another process has it
      }
    }
    throw new IOException("no port is free");
  }

  TestCluster startAll() throws IOException {
    for (NodeId node : addresses.keySet()) {
      start(node);
    }
    return this;
  }

  void start(NodeId node) throws IOException {
    start(node, addresses, false);
  }

  /** Starts a server that waits until the cluster adds it. */
  void startAlone(NodeId node) throws IOException {
    HostPort address = Optional.ofNullable(addresses.get(node)).orElseThrow();
    start(node, Map.of(node, address), true);
  }

  private void start(NodeId node, Map<NodeId, HostPort> known, boolean joins) throws IOException {
    ServerOptions options =
        new ServerOptions(
            node,
            new StorageOptions(
                folder.resolve(node.name()),
                StorageOptions.Kind.REAL,
                compaction,
                DurableLog.SEGMENT_BYTES),
            Optional.empty(),
            Optional.of(new HostPort("127.0.0.1", 0)),
            new RaftOptions(
                new RaftTimeouts(electionTimeout.apply(node), Duration.ofMillis(50)),
                List.of(),
                Optional.empty(),
                OptionalDouble.empty()),
            operation.apply(node),
            new ServerOptions.Peers(known, joins));
    running.put(
        node,
        KvServer.start(
            options,
            RaftRules.OF_THE_PAPER,
            disks.apply(node),
            line -> log.add(node + " " + line),
            fatal::add));
  }

  void stop(NodeId node) throws IOException {
    KvServer server = running.remove(node);
    assertTrue(server != null, () -> node + " does not run");
    if (server != null) {
      server.close();
    }
  }

  void kill(NodeId node) throws IOException {
    server(node).kill();
    running.remove(node);
  }

  void stopAll() throws IOException {
    for (NodeId node : List.copyOf(running.keySet())) {
      stop(node);
    }
  }

  KvServer server(NodeId node) {
    return Optional.ofNullable(running.get(node)).orElseThrow();
  }

  /** Waits for a leader and returns it. */
  NodeId leader() {
    List<NodeId> found = new ArrayList<>();
    eventually(
        "a leader",
        () -> {
          running.forEach((node, server) -> {
            if (server.status().contains("\"role\":\"leader\"")) {
              found.add(node);
            }
          });
          return !found.isEmpty();
        });
    return found.getLast();
  }

  Caller client() {
    return client(Duration.ofSeconds(10));
  }

  /** A client with this time limit for each call. */
  Caller client(Duration limit) {
    Map<NodeId, InetSocketAddress> servers = new LinkedHashMap<>();
    addresses.forEach((node, address) -> servers.put(node, address.resolve()));
    SocketClient client =
        new SocketClient(servers, credentials, limit, clients.size(), System::nanoTime);
    clients.add(client);
    return new Caller(client, limit);
  }

  @Override
  public void close() throws IOException {
    clients.forEach(SocketClient::close);
    stopAll();
    assertTrue(fatal.isEmpty(), () -> "a server gave up: " + fatal);
  }

  /** Waits until a condition holds; fails after a limit. */
  public static void eventually(String what, BooleanSupplier condition) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        fail("not within 60 s: " + what);
      }
      try {
        Thread.sleep(10);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        fail("interrupted");
      }
    }
  }

  /** A client whose calls block until they have an outcome. */
  record Caller(SocketClient client, Duration limit) {
    CallOutcome members() {
      return call(new ClientCall.Administer(new ClusterAdminRequest.Members()));
    }

    CallOutcome change(MembershipChange change) {
      return call(new ClientCall.Administer(new ClusterAdminRequest.Change(change)));
    }

    CallOutcome change(Change change) {
      return call(new ClientCall.Change(change));
    }

    CallOutcome transfer(Optional<NodeId> target) {
      return call(new ClientCall.Administer(new ClusterAdminRequest.Transfer(target)));
    }

    CallOutcome put(String key, String value) {
      return change(new Change.Put(key, value));
    }

    CallOutcome get(String key) {
      return call(new ClientCall.Read(new StateQuery.Get(key), false));
    }

    /** Waits longer than the client does, whose outcome says why a call has failed. */
    private CallOutcome call(ClientCall call) {
      CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
      client.call(call, outcome::complete);
      return outcome.orTimeout(limit.toSeconds() + 15, TimeUnit.SECONDS).join();
    }
  }

  static CallOutcome value(String value) {
    return new CallOutcome.Ok(new Reply.Value(Optional.of(value)));
  }

  static CallOutcome done() {
    return new CallOutcome.Ok(new Reply.Done());
  }

  static CallOutcome swapped(boolean matched) {
    return new CallOutcome.Ok(new Reply.Swapped(matched));
  }
}
