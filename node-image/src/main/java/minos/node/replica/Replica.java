package minos.node.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.kv.Reply;
import minos.kv.SnapshotEncoder;
import minos.kv.StateMachine;
import minos.raft.DiskSpace;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.Event;
import minos.raft.Member;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.SnapshotMetadata;

/**
 * Connects a server's Raft core with its state machine. Executes the core's effects, and holds
 * messages that wait for the disk, entries that wait for the state machine, and pending client
 * requests ({@link ClientRequestHandler}). It uses no threads, clocks, sockets or files itself: it
 * passes such effects to its {@link ReplicaEnvironment} in order. Not thread-safe.
 */
public final class Replica {
  /** The maximum number of pending requests; further ones are rejected at once. */
  public static final int MAX_PENDING_REQUESTS = 4096;

  /** Size limit for the entries in one response, unless one entry is larger. */
  private static final int MAX_ENTRIES_BYTES = 1 << 20;

  private final RaftCore core;
  private final ReplicaEnvironment environment;
  private final ReplicaListener listener;
  private final AppliedState state;
  private final SnapshotInProgress snapshot = new SnapshotInProgress();

  /** Effects that wait until the state machine is available. */
  private final ArrayDeque<Effect> postponedEffects = new ArrayDeque<>();

  private final CommitWatchers watchers;
  private final ClientRequestHandler requests;
  private final MessagesAwaitingDisk heldMessages;
  private final List<Event> batchedEvents = new ArrayList<>();
  private boolean isBatching;
  private DiskSpace diskSpace = DiskSpace.ENOUGH;
  private long nowNanos;

  /**
   * Creates a replica.
   *
   * @param core freshly restored from disk; it has not handled any event yet
   * @param machine the state in the core's snapshot; empty if there is no snapshot
   */
  public Replica(RaftCore core, StateMachine machine, ReplicaEnvironment environment) {
    this.core = core;
    this.environment = environment;
    this.listener = environment.listener();
    this.heldMessages = new MessagesAwaitingDisk(environment::send);
    this.nowNanos = core.nowNanos();
    this.state = new AppliedState(core, machine, environment.sessionClockSpeed());
    this.requests = new ClientRequestHandler(core, state);
    this.watchers = new CommitWatchers(core);
  }

  /**
   * Runs code that calls this replica, and passes the resulting events to the core as one batch.
   * Many requests then share one disk write and one message per peer.
   */
  public void batch(Runnable calls) {
    isBatching = true;
    calls.run();
    isBatching = false;
    batchedEvents.forEach(listener::beforeEvent);
    core.step(batchedEvents, this::runOrPostpone);
    batchedEvents.forEach(listener::afterEvent);
    batchedEvents.clear();
  }

  private void step(Event event) {
    if (isBatching) {
      batchedEvents.add(event);
    } else {
      listener.beforeEvent(event);
      core.step(event, this::runOrPostpone);
      listener.afterEvent(event);
    }
  }

  /** Advances the time. Call it before other methods, since the core has no other clock. */
  public void tick(long nanos) {
    nowNanos = Math.max(nowNanos, nanos);
    step(new Event.Tick(nanos));
  }

  /** The time at which the next {@link #tick} is needed. */
  public long nextDeadlineNanos() {
    return core.nextDeadlineNanos();
  }

  /**
   * Handles a message from a peer.
   *
   * @param incarnation the id of the sender's disk; {@link Member#UNKNOWN_INCARNATION} if it is not
   *     checked
   */
  public void onMessage(NodeId from, long incarnation, Message message) {
    step(new Event.Received(from, incarnation, message));
  }

  /** Called when all disk writes up to this number are durable. */
  public void onPersisted(long writeNumber) {
    boolean isNewlyDurable = heldMessages.releaseUpTo(writeNumber);
    if (isNewlyDurable) {
      step(new Event.Persisted(writeNumber));
    }
  }

  /** Called when the amount of free disk space has changed. */
  public void diskSpaceChanged(DiskSpace space) {
    if (space != diskSpace) {
      diskSpace = space;
      step(new Event.SpaceChanged(space));
      listener.spaceChanged(space);
    }
  }

  /**
   * Handles a client request.
   *
   * @param callback called exactly once, unless the process dies; must not block
   */
  public void onRequest(ClientRequest request, Consumer<ClientResponse> callback) {
    requests.accept(request, callback, nowNanos).ifPresent(this::step);
  }

  /** The number of pending requests. */
  public int pendingRequestCount() {
    return requests.pendingCount();
  }

  /** The number of client sessions. */
  public int sessionCount() {
    return state.machine().sessionCount();
  }

  /** The subscribers that wait for committed entries. */
  public CommitWatchers watchers() {
    return watchers;
  }

  /**
   * A range of log entries, committed or not.
   *
   * @param from the first index; clamped to the start of the log
   * @param maxCount the maximum entry count
   */
  public List<Entry> entries(long from, int maxCount) {
    List<Entry> entries = core.entries(Math.max(from, core.firstIndex()), MAX_ENTRIES_BYTES);
    return entries.subList(0, Math.clamp(maxCount, 0, entries.size()));
  }

  public RaftCore.Status status() {
    return core.status();
  }

  /** Writes the next chunk of the snapshot in progress, if any. */
  public void continueSnapshot() {
    snapshot.writeNextChunk();
  }

  public boolean isTakingSnapshot() {
    return snapshot.isActive();
  }

  /** Called when an operation on a snapshot has ended. */
  public void onSnapshotEvent(Event.SnapshotEvent event) {
    step(event);
    snapshot.onSnapshotEvent(event);
  }

  /** Installs a loaded snapshot, unless a newer one was requested meanwhile. */
  public void onSnapshotLoaded(SnapshotMetadata metadata, StateMachine restored) {
    if (state.tryInstall(metadata, restored, nowNanos)) {
      listener.snapshotInstalled(metadata.last());
      runPostponed();
    }
  }

  /** Continues with postponed effects; to be called when the state machine is available again. */
  public void runPostponed() {
    while (!postponedEffects.isEmpty() && isStateReady()) {
      runEffect(postponedEffects.removeFirst());
    }
    if (isStateReady()) {
      serveWatchersAndReads();
    }
  }

  /** Whether there are committed entries that are not applied yet. */
  public boolean hasUnappliedEntries() {
    return !postponedEffects.isEmpty();
  }

  private boolean isStateReady() {
    return !state.isLoading() && !environment.isStateMachineBusy();
  }

  /**
   * Computes a digest of the state, which is equal on all servers that have applied the same
   * entries.
   */
  public long digest() {
    return state.machine().digest();
  }

  /** The index of the last applied entry. */
  public long appliedIndex() {
    return state.lastApplied();
  }

  private void runOrPostpone(Effect effect) {
    if (effect instanceof Effect.Apply apply) {
      listener.committed(apply.entry());
    }
    boolean needsStateMachine =
        effect instanceof Effect.Apply || effect instanceof Effect.TakeSnapshot;
    if (needsStateMachine && (hasUnappliedEntries() || !isStateReady())) {
      postponedEffects.addLast(effect);
    } else {
      runEffect(effect);
    }
  }

  private void runEffect(Effect effect) {
    listener.beforeEffect(effect);
    switch (effect) {
      case Effect.Send send -> heldMessages.sendOrHold(send);
      case Effect.Write write -> environment.persist(write);
      case Effect.Apply apply -> apply(apply);
      case Effect.TakeSnapshot take -> snapshot.begin(take.metadata(), state.machine());
      case Effect.LoadSnapshot load -> loadSnapshot(load.metadata());
      case Effect.SendChunk chunk -> environment.snapshots().sendChunk(chunk);
      case Effect.StoreChunk chunk -> environment.snapshots().storeChunk(chunk);
      case Effect.Compact compact -> environment.compact(compact.upTo());
      case Effect.ResetLog reset -> environment.resetLog(reset.newBase());
      case Effect.ServeRead read -> requests.serveOrQueue(read, isStateReady());
      case Effect.Reject(long requestNumber, Optional<NodeId> leader) ->
          requests.answer(requestNumber, id -> new ClientResponse.Rejected(id, leader));
      case Effect.NoSpace(long requestNumber) ->
          requests.answer(requestNumber, ClientResponse.NoSpace::new);
      case Effect.Abandon(long requestNumber, Optional<NodeId> leader) ->
          requests.answerUnknown(requestNumber, leader);
      case Effect.Confirm(long requestNumber) -> requests.answerAdminOk(requestNumber);
      case Effect.Decline(long requestNumber, String why) ->
          requests.answer(requestNumber, id -> new ClientResponse.Declined(id, why));
      case Effect.MembershipChanged(Membership membership) ->
          environment.membershipChanged(membership);
      case Effect.RoleChanged transition -> environment.roleChanged(transition);
    }
  }

  private void loadSnapshot(SnapshotMetadata metadata) {
    snapshot.abandon();
    postponedEffects.clear();
    state.beginLoading(metadata);
    environment.snapshots().load(metadata);
    watchers.notifyWatchers();
  }

  private void apply(Effect.Apply apply) {
    Optional<Reply> result = state.apply(apply.entry(), nowNanos);
    result.ifPresent(reply ->
        apply.request().ifPresent(requestNumber -> requests.onExecuted(requestNumber, reply)));
    listener.applied(apply.entry(), result);
    state.machine().drainExpiredSessions().forEach(listener::sessionExpired);
    serveWatchersAndReads();
  }

  private void serveWatchersAndReads() {
    watchers.onApplied(state.lastApplied());
    requests.serveDueReads();
  }

  /** A snapshot that is written in chunks while the state machine keeps running. */
  private final class SnapshotInProgress {
    /** The approximate chunk size, small enough not to delay requests. */
    private static final int CHUNK_BYTES = 1 << 16;

    private Optional<SnapshotEncoder> encoder = Optional.empty();
    private Optional<SnapshotMetadata> metadata = Optional.empty();

    /**
     * The last entry of the latest snapshot from a leader that could not be stored. That failure is
     * reported once, however often the leader retries.
     */
    private Optional<EntryId> lastReportedFailure = Optional.empty();

    void begin(SnapshotMetadata snapshot, StateMachine machine) {
      environment.snapshots().begin(snapshot);
      metadata = Optional.of(snapshot);
      encoder = Optional.of(machine.beginSnapshot());
    }

    void writeNextChunk() {
      if (encoder.isEmpty()) {
        return;
      }
      Optional<byte[]> chunk = encoder.get().nextChunk(CHUNK_BYTES);
      if (chunk.isPresent()) {
        environment.snapshots().append(chunk.get());
      } else {
        encoder = Optional.empty();
        environment.snapshots().finish();
      }
    }

    boolean isActive() {
      return encoder.isPresent();
    }

    void abandon() {
      if (encoder.isPresent()) {
        discardEncoder();
        environment.snapshots().abandon();
      }
    }

    /** Handles the result of any snapshot operation, on this server's snapshot or a leader's. */
    void onSnapshotEvent(Event.SnapshotEvent event) {
      switch (event) {
        case Event.SnapshotTaken taken -> listener.snapshotTaken(taken.metadata().last());
        case Event.SnapshotFailed(SnapshotMetadata snapshot, String why) -> {
          if (metadata.equals(Optional.of(snapshot))) {
            discardEncoder();
          }
          listener.snapshotFailed(snapshot.last(), why);
        }
        case Event.ChunksLost(EntryId last, String why) -> {
          if (!lastReportedFailure.equals(Optional.of(last))) {
            lastReportedFailure = Optional.of(last);
            listener.snapshotFailed(last, why);
          }
        }
        case Event.ChunkStored stored -> {}
        case Event.SnapshotReceived received -> {}
      }
    }

    private void discardEncoder() {
      encoder.ifPresent(SnapshotEncoder::abort);
      encoder = Optional.empty();
    }
  }
}
