package minos.systems.simulated;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minos.client.ClientRequest;
import minos.kv.StateMachine;
import minos.node.EventRecorder;
import minos.node.events.NodeEvent;
import minos.node.replica.QueuedSnapshotOperations;
import minos.node.replica.Replica;
import minos.node.replica.ReplicaEnvironment;
import minos.node.replica.ReplicaListener;
import minos.node.storage.DurableLog;
import minos.node.storage.IdentityFile;
import minos.node.storage.ServerStorage;
import minos.raft.Effect;
import minos.raft.EntryId;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftConfig;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.raft.Role;
import minos.sim.SimAlarm;
import minos.sim.SimDiskThread;
import minos.sim.SimProgram;
import minos.sim.SimProgramEnvironment;
import minos.systems.simulated.InvariantMonitor.MonitoredServer;
import minos.wire.MessageCodec;

/**
 * Runs a reference store {@link Replica} in the simulation.
 *
 * <p>Replaces a real server's event loop, disk thread and sockets. It advances the clock of the
 * Raft core (a tick) only at an input or a deadline, not periodically. Writes made during an fsync
 * are batched into the next fsync (group commit).
 */
public final class SimulatedKvServer implements SimProgram {
  /** The retry delay for allocating a log segment on a full disk. */
  private static final long DISK_RETRY_NANOS = 500_000_000;

  /** The maximum length of the state machine's alternating busy and idle periods. */
  private static final long MAX_BUSY_OR_IDLE_NANOS = 400_000_000;

  /** The name of the file for events, which is the same as in containers. */
  private static final String EVENTS_FILE = "events.jsonl";

  private final SimProgramEnvironment host;
  private final SimDiskThread diskThread;
  private final SimAlarm alarm;
  private final RaftRules rules;
  private final DurableLog log;
  private final QueuedSnapshotOperations snapshots;
  private final Replica replica;
  private final EventRecorder eventRecorder;

  /** The random id of this server's disk, which changes if the disk is wiped. */
  private final long incarnation;

  private final int expirySpeedup;
  private final Optional<MonitoredServer> serverMonitor;

  // Sequence numbers of log writes: the last one buffered, and the last one handed to an fsync.
  private long lastBufferedWrite;
  private long lastSubmittedWrite;
  private boolean isAllocationRetryScheduled;
  private boolean isStateMachineBusy;
  private long lastTickNanos;

  SimulatedKvServer(
      SimProgramEnvironment host,
      List<NodeId> servers,
      RaftRules rules,
      SimulatedKvSettings tuning,
      Optional<MonitoredServer> serverMonitor)
      throws IOException {
    this.serverMonitor = serverMonitor;
    this.host = host;
    this.diskThread = host.diskThread();
    this.rules = rules;
    this.expirySpeedup = tuning.sessionExpirySpeedup();
    NodeId self = new NodeId(host.name());

    this.incarnation = IdentityFile.readOrCreate(diskThread.files(), host.random().nextLong());
    DurableLog.Settings logSettings =
        new DurableLog.Settings(
            self,
            /* folderId= */ host.random().nextLong(),
            tuning.segmentBytes(),
            /* hasPeers= */ servers.size() > 1,
            rules);
    ServerStorage storage = ServerStorage.open(diskThread.files(), logSettings, host::log);
    this.log = storage.log();
    StateMachine machine = QueuedSnapshotOperations.restoreNewest(storage.snapshots(), rules);

    this.lastTickNanos = rules.timeNanos(host.nanos(), host.wallNanos());
    this.eventRecorder =
        new EventRecorder(self, host::nanos, event -> logEvent(self, event), host::log);
    eventRecorder.recordStart();

    this.snapshots =
        new QueuedSnapshotOperations(
            storage.snapshots(),
            rules,
            step -> diskThread.queue(step::run),
            this::send,
            this::runStep);
    RaftConfig config = tuning.raftConfig(self, servers, incarnation, host.random().nextLong());
    this.replica =
        new Replica(
            new RaftCore(config, storage.recovered(), rules, lastTickNanos),
            machine,
            new SimulatedEnvironment());
    this.alarm = new SimAlarm(host, () -> host.nanos() + nanosToDeadline(), this::onAlarm);
    serverMonitor.ifPresent(
        server -> server.onStart(incarnation, storage.recovered(), replica, host::nanos));
    finishStep();
    if (tuning.slowToApply()) {
      host.after(host.random().nextLong(MAX_BUSY_OR_IDLE_NANOS), this::toggleBusy);
    }
  }

  /** Toggles the state machine between busy and idle. */
  private void toggleBusy() {
    isStateMachineBusy = !isStateMachineBusy;
    if (!isStateMachineBusy) {
      runStep(Replica::runPostponed);
    }
    host.after(host.random().nextLong(MAX_BUSY_OR_IDLE_NANOS), this::toggleBusy);
  }

  private void logEvent(NodeId self, NodeEvent event) {
    long millis = TimeUnit.NANOSECONDS.toMillis(host.wallNanos());
    long nanos = host.nanos();
    host.write(EVENTS_FILE, () -> event.toJson(millis, nanos, self));
  }

  /** A message between servers, with its sender's incarnation. */
  private record PeerMessage(long incarnation, Message message) {}

  static byte[] encode(Object peerMessage) {
    Message message = ((PeerMessage) peerMessage).message();
    // Encoding headers, heartbeats and replies would slow the simulation.
    if (message instanceof Message.AppendRequest append) {
      ByteArrayOutputStream payloads = new ByteArrayOutputStream(0);
      append.entries().forEach(entry -> payloads.writeBytes(entry.payload().bytes()));
      return payloads.toByteArray();
    }
    return message instanceof Message.InstallRequest ? MessageCodec.toBytes(message) : new byte[0];
  }

  public RaftCore.Status status() {
    return replica.status();
  }

  /** A digest of the state, which is equal on all servers that have applied the same entries. */
  public long stateDigest() {
    return replica.digest();
  }

  OptionalLong leaderTerm() {
    RaftCore.Status status = replica.status();
    return status.role() == Role.LEADER ? OptionalLong.of(status.term()) : OptionalLong.empty();
  }

  @Override
  public void receive(String from, Object message) {
    tickIfNeeded();
    switch (message) {
      case PeerMessage(long senderIncarnation, Message raftMessage) ->
          replica.onMessage(new NodeId(from), senderIncarnation, raftMessage);
      case ClientRequest request -> {
        serverMonitor.ifPresent(MonitoredServer::onRequest);
        replica.onRequest(
            request,
            response -> {
              serverMonitor.ifPresent(server -> server.onResponse(request, response));
              host.send(from, response);
            });
      }
      default -> throw new IllegalArgumentException(from + " sent " + message);
    }
    finishStep();
  }

  /** The time as a real server's event loop sees it. */
  private long nanos() {
    return rules.timeNanos(host.nanos(), host.wallNanos());
  }

  /** Updates the core's clock with a tick, if time has passed. */
  private void tickIfNeeded() {
    long now = nanos();
    if (now > lastTickNanos) {
      lastTickNanos = now;

      serverMonitor.ifPresentOrElse(
          server -> server.onTick(alarm.lateNanos(), () -> replica.tick(now)),
          () -> replica.tick(now));
    }
  }

  private long nanosToDeadline() {
    return replica.nextDeadlineNanos() - nanos();
  }

  private void onAlarm() {
    if (nanosToDeadline() <= 0) {
      tickIfNeeded();
    }
    finishStep();
  }

  /**
   * Ends each step (the handling of one input): starts an fsync, and sets the alarm for the next
   * deadline, if needed.
   */
  private void finishStep() {
    if (!diskThread.isCommitting() && lastBufferedWrite > lastSubmittedWrite) {
      lastSubmittedWrite = lastBufferedWrite;
      diskThread.commit(log::commit, this::onDurable);
    }
    alarm.update();
  }

  private void onDurable() {
    tickIfNeeded();
    diskThread.run(this::allocateSegment);
    serverMonitor.ifPresent(server -> server.onFsynced(lastSubmittedWrite));
    replica.onPersisted(lastSubmittedWrite);
    finishStep();
  }

  /** Allocates the next segment, as the disk thread of a real server does. */
  private void allocateSegment() throws IOException {
    boolean isDiskFull = log.preallocate(/* betweenChunks= */ () -> {}).isPresent();
    if (isDiskFull && !isAllocationRetryScheduled) {
      isAllocationRetryScheduled = true;
      host.after(
          DISK_RETRY_NANOS,
          () -> {
            isAllocationRetryScheduled = false;
            runStep(any -> diskThread.run(this::allocateSegment));
          });
    }
    replica.diskSpaceChanged(log.space());
  }

  /** Updates the replica's clock, passes it one input, and finishes the step. */
  private void runStep(Consumer<Replica> input) {
    tickIfNeeded();
    input.accept(replica);
    finishStep();
  }

  private void send(NodeId to, Message message) {
    serverMonitor.ifPresent(server -> server.onSend(to, message));
    host.send(to.name(), new PeerMessage(incarnation, message));
  }

  private final class SimulatedEnvironment implements ReplicaEnvironment {
    @Override
    public void send(NodeId to, Message message) {
      SimulatedKvServer.this.send(to, message);
    }

    @Override
    public void persist(Effect.Write write) {
      eventRecorder.recordWrite(write);
      log.stage(write);
      lastBufferedWrite = write.number();
    }

    @Override
    public void compact(EntryId upTo) {
      diskThread.run(() -> log.compact(upTo));
    }

    @Override
    public void resetLog(EntryId newBase) {
      diskThread.run(() -> log.reset(newBase));
    }

    @Override
    public QueuedSnapshotOperations snapshots() {
      return snapshots;
    }

    @Override
    public boolean isStateMachineBusy() {
      return isStateMachineBusy;
    }

    @Override
    public int sessionClockSpeed() {
      return expirySpeedup;
    }

    @Override
    public ReplicaListener listener() {
      return serverMonitor.isPresent() ? serverMonitor.get() : eventRecorder;
    }

    @Override
    public void membershipChanged(Membership membership) {
      eventRecorder.membershipChanged(membership);
    }

    @Override
    public void roleChanged(Effect.RoleChanged change) {
      eventRecorder.roleChanged(change);
    }
  }
}
