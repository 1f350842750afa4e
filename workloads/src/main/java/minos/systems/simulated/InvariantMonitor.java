package minos.systems.simulated;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.cluster.Sighting;
import minos.invariant.ExpectedDisk;
import minos.invariant.LivenessChecker;
import minos.invariant.ObservedServer;
import minos.invariant.PropertyViolationError;
import minos.invariant.SafetyChecker;
import minos.invariant.ServerIncarnation;
import minos.invariant.StoreModel.StateMachineModel;
import minos.invariant.TimingAssumptions;
import minos.kv.Reply;
import minos.node.replica.Replica;
import minos.node.replica.ReplicaListener;
import minos.raft.DiskSpace;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.Event;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.RecoveredState;
import minos.raft.Role;
import minos.raft.SnapshotMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants of Raft on all servers of a simulated cluster.
 *
 * <p>It records the first violation and then stops checking. The cluster continues, so that the
 * history can be checked as well.
 */
final class InvariantMonitor {
  /**
   * The property that an unexpected exception violates; keep the name, since the fingerprints that
   * identify findings depend on it.
   */
  private static final String NO_EXCEPTIONS_PROPERTY = "Sanity";

  private final Map<NodeId, MonitoredServer> servers = new TreeMap<>();
  private final SafetyChecker safety = new SafetyChecker(servers, new StateMachineModel());
  private final LivenessChecker liveness;
  private final LongSupplier clusterClock;
  private Optional<Sighting> firstViolation = Optional.empty();

  /**
   * Creates the monitor for these servers.
   *
   * @param clusterClock the simulated time in nanoseconds, for the timestamp of a violation
   */
  InvariantMonitor(List<NodeId> ids, TimingAssumptions timing, LongSupplier clusterClock) {
    this.liveness = new LivenessChecker(safety, timing);
    this.clusterClock = clusterClock;
    ids.forEach(id -> servers.put(id, new MonitoredServer(id, Membership.of(ids))));
  }

  MonitoredServer server(String name) {
    return Objects.requireNonNull(servers.get(new NodeId(name)));
  }

  Optional<Sighting> firstViolation() {
    return firstViolation;
  }

  /** Runs a check, unless a violation was already found. An exception is a violation, too. */
  private void check(Runnable assertions) {
    if (firstViolation.isPresent()) {
      return;
    }
    try {
      assertions.run();
    } catch (PropertyViolationError e) {
      firstViolation =
          Optional.of(new Sighting(e.property(), e.details(), clusterClock.getAsLong()));
    } catch (RuntimeException e) {
      firstViolation =
          Optional.of(new Sighting(NO_EXCEPTIONS_PROPERTY, e.toString(), clusterClock.getAsLong()));
    }
  }

  /** Reports the events of one server, across its restarts, to the checkers. */
  final class MonitoredServer implements ObservedServer, ReplicaListener {
    /** A timer that fires at least this late indicates a server pause. */
    private static final long MIN_PAUSE_NANOS = 1_000_000;

    /** A read in progress: when it began, and the lowest index that it must see. */
    private record PendingRead(long startNanos, long minIndex) {}

    private final NodeId id;
    private final Membership initialMembership;
    private final Map<Long, PendingRead> pendingReads = new HashMap<>();
    private ExpectedDisk disk = new ExpectedDisk();
    private ServerIncarnation incarnation;
    private Membership membership;
    private @Nullable Replica replica;
    private LongSupplier monotonicClock = () -> 0;
    private RaftCore.@Nullable Status statusBeforeEvent;
    private Optional<SnapshotMetadata> loadingSnapshot = Optional.empty();

    /** The Raft core's latest effect; empty from the arrival of a request until the next effect. */
    private Optional<Effect> currentEffect = Optional.empty();

    private Optional<ClientResponse> lastResponse = Optional.empty();
    private DiskSpace diskSpace = DiskSpace.ENOUGH;

    /** Whether a fault changed the files since the last start. */
    private boolean filesChangedWhileDown;

    /** Whether a fault ever changed the files. */
    private boolean filesEverChanged;

    private boolean startedWithDamage;

    /** Whether the core rejected a request during this event, despite enough disk space. */
    private boolean rejectedDespiteSpace;

    /** Number of client requests without a response. */
    private int openRequests;

    MonitoredServer(NodeId id, Membership initialMembership) {
      this.id = id;
      this.initialMembership = initialMembership;
      this.incarnation = new ServerIncarnation(id, /* number= */ 0);
      this.membership = initialMembership;
    }

    @Override
    public NodeId id() {
      return id;
    }

    @Override
    public ServerIncarnation incarnation() {
      return incarnation;
    }

    private Replica replica() {
      if (replica == null) {
        throw new IllegalStateException(id + " is not running");
      }
      return replica;
    }

    @Override
    public RaftCore.Status raftStatus() {
      return replica().status();
    }

    @Override
    public long monotonicNanos() {
      return monotonicClock.getAsLong();
    }

    @Override
    public Membership membership() {
      return membership;
    }

    @Override
    public Membership initialMembership() {
      return initialMembership;
    }

    @Override
    public ExpectedDisk disk() {
      return disk;
    }

    /** Called when a fault has changed the server's files while it was down. */
    void onFilesChanged() {
      filesChangedWhileDown = true;
      filesEverChanged = true;
    }

    @Override
    public boolean hasLostEntries() {
      return startedWithDamage;
    }

    /** Called when the server starts with this state on its disk. */
    void onStart(
        long incarnationNumber,
        RecoveredState recovered,
        Replica startedReplica,
        LongSupplier clock) {
      replica = startedReplica;
      monotonicClock = clock;
      statusBeforeEvent = null;
      loadingSnapshot = Optional.empty();
      currentEffect = Optional.empty();
      pendingReads.clear();
      openRequests = 0;
      diskSpace = DiskSpace.ENOUGH;
      membership = startedReplica.status().membership();
      boolean isMarkedDamaged = recovered.damagedInTerm() != 0;
      startedWithDamage = filesChangedWhileDown || isMarkedDamaged;
      filesChangedWhileDown = false;
      check(() -> {
        safety.membershipChecker().assertAllDurable();
        boolean hasNewDisk = incarnationNumber != incarnation.number();
        if (hasNewDisk) {
          incarnation = new ServerIncarnation(id, incarnationNumber);
          disk = new ExpectedDisk();
        }
        disk.onRecovered(recovered, startedWithDamage);
        PropertyViolationError.throwUnless(
            filesEverChanged || !isMarkedDamaged,
            "Only files that a fault changed are damaged",
            id,
            incarnationNumber);
        safety.onStart(this, recovered);
        liveness.onStart(this);
      });
    }

    /** Called when the disk reports all writes up to this number as durable. */
    void onFsynced(long writeNumber) {
      disk.onFsynced(writeNumber);
    }

    /** Runs a tick; if it is very late, reports that the server was paused. */
    void onTick(long lateNanos, Runnable tick) {
      if (lateNanos < MIN_PAUSE_NANOS) {
        tick.run();
        return;
      }
      RaftCore.Status statusWhilePaused = raftStatus();
      check(() -> liveness.beforeResume(this));
      tick.run();
      check(() -> liveness.afterResume(this, statusWhilePaused));
    }

    void onSend(NodeId to, Message message) {
      check(() -> {
        safety.onMessage(this, to, message);
        liveness.leaderChecker().onSent(this, message);
        if (message instanceof Message.ReadIndexReply reply && reply.granted()) {
          liveness.leaderChecker().onReadIndexSent(this, to, reply.id());
        }
      });
    }

    /** Called when a client sends a request. */
    void onRequest() {
      openRequests++;
      currentEffect = Optional.empty();
    }

    /** Called when the server responds to a client. */
    void onResponse(ClientRequest request, ClientResponse response) {
      openRequests--;
      lastResponse = Optional.of(response);
      check(() -> {
        boolean isRejectedBeforeReachingCore =
            currentEffect.isEmpty() && response instanceof ClientResponse.Rejected;
        if (isRejectedBeforeReachingCore) {
          liveness.onOverloadRejection(openRequests);
        }
        boolean isAbandonedProposal =
            currentEffect.orElse(null) instanceof Effect.Abandon
                && request instanceof ClientRequest.Propose;
        PropertyViolationError.throwUnless(
            !isAbandonedProposal || response instanceof ClientResponse.Indeterminate,
            "An abandoned request has an unknown outcome",
            response,
            id);
      });
    }

    @Override
    public void beforeEvent(Event event) {
      check(() -> {
        statusBeforeEvent = raftStatus();
        rejectedDespiteSpace = false;
        switch (event) {
          case Event.ReadRequested read ->
              pendingReads.put(
                  read.request(),
                  new PendingRead(monotonicNanos(), safety.commitChecker().acknowledgedIndex()));
          case Event.TransferRequested transfer ->
              liveness.leaderChecker().onTransferRequested(this);
          case Event.SnapshotTaken taken -> disk.onSnapshotDurable(taken.metadata());
          case Event.SnapshotReceived received -> disk.onSnapshotDurable(received.metadata());
          case Event.SpaceChanged changed -> diskSpace = changed.space();
          case Event.Tick ignored -> {}
          case Event.Received ignored -> {}
          case Event.Persisted ignored -> {}
          case Event.Proposed ignored -> {}
          case Event.SnapshotFailed ignored -> {}
          case Event.ChunksLost ignored -> {}
          case Event.ChunkStored ignored -> {}
          case Event.MembershipProposed ignored -> {}
        }
        liveness.beforeStep(this, event);
      });
    }

    @Override
    public void afterEvent(Event event) {
      check(() -> {
        RaftCore.Status after = raftStatus();
        RaftCore.Status before = statusBeforeEvent == null ? after : statusBeforeEvent;
        safety.onStep(after, disk);
        if (loadingSnapshot.isEmpty() && !replica().hasUnappliedEntries()) {
          safety.afterEffects(after, replica().appliedIndex());
        }
        boolean remainedLeader = isLeader(before) && isLeader(after);
        if (rejectedDespiteSpace && event instanceof Event.Proposed && remainedLeader) {
          liveness.leaderChecker().onCommandRejected(this);
        }
        boolean wasAppended =
            event instanceof Event.Proposed && after.log().lastIndex() > before.log().lastIndex();
        PropertyViolationError.throwUnless(
            !wasAppended || diskSpace == DiskSpace.ENOUGH,
            "A full disk accepts no entries",
            diskSpace,
            after);
        boolean isClientRequest =
            event instanceof Event.Proposed || event instanceof Event.ReadRequested;
        if (rejectedDespiteSpace && isClientRequest) {
          liveness.onImmediateRejection(before, openRequests);
        }
        liveness.onStep(this, before, event, after);
      });
    }

    private static boolean isLeader(RaftCore.Status status) {
      return status.role() == Role.LEADER;
    }

    @Override
    public void beforeEffect(Effect effect) {
      currentEffect = Optional.of(effect);
      lastResponse = Optional.empty();
      check(() -> checkEffect(effect));
    }

    private void checkEffect(Effect effect) {
      switch (effect) {
        case Effect.Send send -> liveness.onMessageProduced(this, send.message());
        case Effect.Write write -> {
          safety.onWrite(raftStatus(), write);
          disk.submit(write);
        }
        case Effect.Compact compact -> {
          safety.onCompact(id, compact.upTo());
          disk.submit(compact);
        }
        case Effect.ResetLog reset -> {
          safety.onReset(id, reset.newBase());
          disk.submit(reset);
        }
        case Effect.TakeSnapshot(SnapshotMetadata snapshot) ->
            safety.commitChecker().onSnapshot(id, snapshot, replica().digest());
        case Effect.LoadSnapshot(SnapshotMetadata snapshot) ->
            loadingSnapshot = Optional.of(snapshot);
        case Effect.ServeRead read -> {
          PendingRead pendingRead = pendingReads.remove(read.request());
          if (pendingRead != null) {
            liveness.leaderChecker().onReadServed(this, pendingRead.startNanos());
            safety
                .commitChecker()
                .onRead(
                    id,
                    pendingRead.minIndex(),
                    read.readIndex(),
                    /* appliedIndex= */ read.readIndex());
          }
        }
        case Effect.MembershipChanged changed -> membership = changed.membership();
        case Effect.RoleChanged transition -> {
          if (transition.role() == Role.LEADER) {
            safety.onLeader(incarnation, transition.term());
          }
        }
        case Effect.Reject reject -> rejectedDespiteSpace = diskSpace == DiskSpace.ENOUGH;
        case Effect.Apply apply -> {}
        case Effect.SendChunk chunk -> {}
        case Effect.StoreChunk chunk -> {}
        case Effect.NoSpace none -> {}
        case Effect.Abandon abandon -> {}
        case Effect.Confirm confirm -> {}
        case Effect.Decline decline -> {}
      }
    }

    @Override
    public void committed(Entry entry) {
      check(() -> safety.onCommit(raftStatus(), entry));
    }

    @Override
    public void applied(Entry entry, Optional<Reply> reply) {
      check(() -> {
        reply.ifPresent(
            result -> safety.commitChecker().onReply(id, entry, result, () -> replica().digest()));
        boolean answersClient =
            currentEffect.orElse(null)
                    instanceof Effect.Apply(Entry appliedEntry, OptionalLong request)
                && appliedEntry.equals(entry)
                && request.isPresent();
        if (answersClient) {
          safety.commitChecker().onAcknowledged(entry.index());
          assertAnswered(reply);
        }
      });
    }

    /** Checks that the client receives the reply of the state machine. */
    private void assertAnswered(Optional<Reply> reply) {
      if (lastResponse.orElse(null)
          instanceof ClientResponse.Answered(long ignored, Reply sentReply)) {
        PropertyViolationError.throwUnless(
            reply.equals(Optional.of(sentReply)), "Answers", sentReply, "instead of", reply);
      }
    }

    @Override
    public void snapshotInstalled(EntryId last) {
      Optional<SnapshotMetadata> snapshot = loadingSnapshot;
      loadingSnapshot = Optional.empty();
      check(() ->
          snapshot.ifPresent(metadata ->
              safety.commitChecker().onSnapshotInstalled(id, metadata, replica().digest())));
    }
  }
}
