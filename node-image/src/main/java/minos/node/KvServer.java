package minos.node;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import minos.disk.Disk;
import minos.node.admin.AdminEndpoint;
import minos.node.config.ServerOptions;
import minos.node.events.NodeEvent.Kind;
import minos.node.net.ConnectionAcceptor;
import minos.node.net.FlushBatcher;
import minos.node.net.HostPort;
import minos.node.net.NetworkResources;
import minos.node.net.PeerLinks;
import minos.node.net.Reactor;
import minos.node.replica.QueuedSnapshotOperations;
import minos.node.replica.Replica;
import minos.node.replica.ReplicaEnvironment;
import minos.raft.Effect;
import minos.raft.EntryId;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftConfig;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.secure.Credentials;
import minos.wire.Frame;
import minos.wire.TrafficCounters;

/** A complete server of the key-value store: disk, event loop, connections and admin endpoint. */
public final class KvServer implements AutoCloseable {
  /**
   * The maximum size of a batch of log entries: a quarter of the unacknowledged bytes allowed per
   * follower, so that several batches can be in flight.
   */
  private static final int MAX_BATCH_BYTES = 256 << 10;

  private final ServerOptions options;
  private final Consumer<String> log;
  private final Reactor reactor;
  private final PeerLinks peers;
  private final EventRecorder recorder;
  private volatile boolean shuttingDown;
  private final ReplicaLoop loop;
  private final ConnectionAcceptor acceptor;
  private final StatusReport report;
  private final Optional<AdminEndpoint> admin;

  /**
   * Starts a server.
   *
   * @param log receives one line per event
   * @param onFatal receives the cause if the server fails later; the server has then stopped
   *     sending messages
   * @throws IOException with a one-line message for the user; nothing is left open
   */
  public static KvServer start(
      ServerOptions options, RaftRules rules, Consumer<String> log, Consumer<Throwable> onFatal)
      throws IOException {
    return start(options, rules, /* diskWrapper= */ disk -> disk, log, onFatal);
  }

  /**
   * Starts a server on a wrapped disk.
   *
   * @param diskWrapper wraps the server's disk, for tests
   */
  static KvServer start(
      ServerOptions options,
      RaftRules rules,
      UnaryOperator<Disk> diskWrapper,
      Consumer<String> log,
      Consumer<Throwable> onFatal)
      throws IOException {
    try (OpenedResources resources = new OpenedResources()) {
      KvServer server = new KvServer(options, rules, diskWrapper, resources, log, onFatal);
      server.recorder.recordStart();
      server.loop.start();
      server.reactor.start();
      server.acceptor.start();
      server.admin.ifPresent(AdminEndpoint::start);
      resources.keepOpen();
      return server;
    }
  }

  private KvServer(
      ServerOptions options,
      RaftRules rules,
      UnaryOperator<Disk> diskWrapper,
      OpenedResources resources,
      Consumer<String> log,
      Consumer<Throwable> onFatal)
      throws IOException {
    this.options = options;
    this.log = log;
    this.recorder =
        resources.add(EventRecorder.open(options.id(), options.logAndSecurity().eventFile(), log));
    Credentials credentials = options.logAndSecurity().loadCredentials();
    options.logAndSecurity().notes().forEach(log);
    ServerSocket socket = resources.listen(options.listenAddress());
    this.admin = openAdmin();
    admin.ifPresent(resources::add);
    UnaryOperator<Disk> combinedDiskWrapper =
        options.logAndSecurity().acceptsFaultCommands()
            ? disk -> enableFaultCommands(diskWrapper.apply(disk))
            : diskWrapper;
    DataFolder folder = new DataFolder(options, combinedDiskWrapper, recorder, log);
    DataFolder.Contents folderContents = folder.open(rules, resources);
    this.reactor =
        resources.add(
            new Reactor(options.id().name(), this::runPendingTasks, cause -> fail(cause, onFatal)));
    NetworkResources network =
        new NetworkResources(
            /* detachedFromPeers= */ new AtomicBoolean(),
            credentials,
            new TrafficCounters(),
            reactor,
            new FlushBatcher());
    this.peers =
        new PeerLinks(
            new Frame.Caller(
                options.id(), folderContents.incarnation(), options.address().toString()),
            options.peers().servers(),
            network,
            log);
    this.loop =
        new ReplicaLoop(
            options.id().name(),
            folderContents.storage(),
            loop -> createReplica(folderContents, rules, loop),
            () -> timeNanos(rules),
            network.flushBatcher(),
            cause -> fail(cause, onFatal));
    this.acceptor =
        new ConnectionAcceptor(
            options.id(),
            socket,
            new InboundDispatcher(
                peers, loop, network.detachedFromPeers(), recorder.counters(), () -> shuttingDown),
            network,
            log);
    this.report =
        new StatusReport(
            options, loop, peers, recorder.counters(), network.traffic(), acceptor.clients());
  }

  private void fail(Throwable cause, Consumer<Throwable> onFatal) {
    recorder.record(Kind.FATAL, Map.of("why", cause.toString()));
    recorder.close();
    onFatal.accept(cause);
  }

  private Optional<AdminEndpoint> openAdmin() throws IOException {
    if (options.admin().isEmpty()) {
      return Optional.empty();
    }
    HostPort address = options.admin().get();
    try {
      // A lambda instead of report::metrics, since the constructor has not assigned report yet.
      return Optional.of(
          new AdminEndpoint(address.resolve(), this::status, () -> report.metrics()));
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException("--admin " + address + ": " + e.getMessage(), e);
    }
  }

  private Disk enableFaultCommands(Disk disk) {
    String kind = options.storage().diskKind().name().toLowerCase(Locale.ROOT);
    SabotageCommands sabotage = new SabotageCommands(disk, kind, log);
    admin.ifPresent(endpoint -> endpoint.enableFaultCommands(sabotage::execute));
    log.accept("*** FOR TESTS ONLY: requests to --admin can make this server fail ***");
    return sabotage.disk();
  }

  private static long timeNanos(RaftRules rules) {
    long wallNanos = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    // The correct rule returns the monotonic time; only a deliberate bug uses the wall clock.
    return rules.timeNanos(System.nanoTime(), wallNanos);
  }

  private Replica createReplica(
      DataFolder.Contents folderContents, RaftRules rules, ReplicaLoop loop) {
    long now = timeNanos(rules);
    RaftConfig config =
        new RaftConfig(
                options.id(),
                folderContents.incarnation(),
                options.initialMembership(),
                options.raft().timeouts(),
                MAX_BATCH_BYTES,
                options.raft().seed().orElse(System.nanoTime()))
            .with(options.storage().compaction());
    OptionalDouble drift = options.raft().leaseDrift();
    RaftCore core =
        new RaftCore(
            drift.isPresent() ? config.withLeases(drift.getAsDouble()) : config,
            folderContents.storage().recovered(),
            rules,
            now);
    peers.membershipChanged(core.status().membership());
    QueuedSnapshotOperations snapshots =
        new QueuedSnapshotOperations(
            folderContents.storage().snapshots(),
            rules,
            loop.snapshotThread()::add,
            peers::send,
            loop::submitUrgent);
    return new Replica(
        core,
        folderContents.machine(),
        new RealReplicaEnvironment(loop.diskThread(), peers, recorder, snapshots));
  }

  /** The address of the admin endpoint, if there is one. */
  public Optional<InetSocketAddress> adminAddress() {
    return admin.map(AdminEndpoint::address);
  }

  /**
   * The server's status as JSON. The event loop computes it, so a result proves the loop is alive.
   *
   * @throws IllegalStateException if the loop does not answer within a second
   */
  public String status() {
    return report.status();
  }

  /** Stops the server like {@code kill -9}: no graceful shutdown, and queued writes are lost. */
  public void kill() throws IOException {
    stop(loop::kill);
  }

  /**
   * Shuts the server down: rejects new connections and requests, answers pending requests (up to 1
   * s), transfers leadership (up to 1 s), makes all writes durable, and ends all threads and
   * sockets.
   */
  @Override
  public void close() throws IOException {
    shuttingDown = true;
    stop(() -> {
      new GracefulShutdown(loop, acceptor.clients(), log).drainAndTransfer();
      loop.close();
      recorder.record(Kind.STOPPED, Map.of());
    });
  }

  /** How to stop the loop. */
  private interface StopAction {
    void run() throws InterruptedException;
  }

  private void stop(StopAction loopStop) throws IOException {
    try {
      acceptor.stopAccepting();
      loopStop.run();
      admin.ifPresent(AdminEndpoint::close);
      acceptor.close();
      peers.close();
      reactor.close();
      recorder.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while stopping");
    }
  }

  private void runPendingTasks() {
    loop.runOnCallerThread();
  }

  /** Wires a real server's replica to its peer links, disk threads and event log. */
  private record RealReplicaEnvironment(
      DiskThread disk, PeerLinks peers, EventRecorder listener, QueuedSnapshotOperations snapshots)
      implements ReplicaEnvironment {

    @Override
    public void send(NodeId to, Message message) {
      peers.send(to, message);
    }

    @Override
    public void persist(Effect.Write write) {
      listener.recordWrite(write);
      disk.write(write);
    }

    @Override
    public void compact(EntryId upTo) {
      disk.compact(upTo);
    }

    @Override
    public void resetLog(EntryId base) {
      disk.resetLog(base);
    }

    @Override
    public void membershipChanged(Membership membership) {
      peers.membershipChanged(membership);
      listener.membershipChanged(membership);
    }

    @Override
    public void roleChanged(Effect.RoleChanged change) {
      listener.roleChanged(change);
    }
  }

  /**
   * The resources opened during server startup. If startup fails, they are closed in reverse order.
   */
  static final class OpenedResources implements Closeable {
    private static final int BACKLOG = 1024;

    private final Deque<Closeable> resources = new ArrayDeque<>();

    <T extends Closeable> T add(T resource) {
      resources.push(resource);
      return resource;
    }

    /**
     * Opens the port for peers and clients.
     *
     * @throws IOException with a one-line message for the user
     */
    ServerSocket listen(HostPort address) throws IOException {
      InetSocketAddress resolved = address.resolve();
      if (resolved.isUnresolved()) {
        throw new IOException("--peers " + address + ": no such host");
      }
      ServerSocket socket = ServerSocketChannel.open().socket();
      try {
        socket.setReuseAddress(true); // so that a restarted server can use the port at once
        socket.bind(resolved, BACKLOG);
      } catch (IOException e) {
        socket.close();
        throw new IOException("cannot listen on " + address + ": " + e.getMessage(), e);
      }
      return add(socket);
    }

    /** Call after a successful startup; {@link #close} then does nothing. */
    void keepOpen() {
      resources.clear();
    }

    @Override
    public void close() throws IOException {
      for (Closeable resource : resources) {
        resource.close();
      }
    }
  }
}
