package minos.raft;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One server of a Raft cluster, as a pure state machine: {@link Event}s in, {@link Effect}s out.
 * This class only dispatches each event to the part of the protocol that handles it: {@link
 * LeaderElection}, {@link LogReplication}, {@link AppendEntriesHandler}, {@link
 * CommitIndexUpdater}, {@link LinearizableReads}, {@link LogCompaction}, {@link SnapshotTransfer},
 * {@link Reconfiguration}, {@link LeadershipTransfer}. A leader handles the requests of clients and
 * operators; other servers hold or reject them.
 *
 * <p>The core's only clock is {@link Event.Tick}: send one before other events if time has passed.
 */
public final class RaftCore {
  private final ServerState server;
  private final LeaderElection election;
  private final LogReplication replication;
  private final AppendEntriesHandler appendEntries;
  private final CommitIndexUpdater commitUpdater;
  private final LinearizableReads reads;
  private final LogCompaction compaction;
  private final SnapshotTransfer snapshots;
  private final RequestsAwaitingLeader heldRequests;
  private final Reconfiguration reconfiguration;
  private final LeadershipTransfer transfers;

  private final FullDiskHandling fullDisk;
  private final NonMemberFilter nonMemberFilter;

  /**
   * Creates a server from its recovered state.
   *
   * @param recovered the state on disk
   * @param nowNanos the current time of the monotonic clock; the first election timeout starts here
   */
  public RaftCore(RaftConfig config, RecoveredState recovered, RaftRules rules, long nowNanos) {
    server = new ServerState(config, recovered, rules, nowNanos);
    election = new LeaderElection(server);
    replication = new LogReplication(server);
    appendEntries = new AppendEntriesHandler(server, rules);
    commitUpdater = new CommitIndexUpdater(server, rules);
    reads = new LinearizableReads(server, rules, replication);
    compaction = new LogCompaction(server);
    snapshots = new SnapshotTransfer(server, compaction);
    heldRequests = new RequestsAwaitingLeader(server);
    transfers = new LeadershipTransfer(server);
    fullDisk = new FullDiskHandling(server, transfers);
    nonMemberFilter = new NonMemberFilter(server, rules);
    reconfiguration = new Reconfiguration(server, rules, replication, transfers);
  }

  /**
   * Handles one event, and emits effects in execution order.
   *
   * @param effects must not call this server
   * @throws InvariantViolationException if this server or a peer violated the protocol; the
   *     in-memory state can no longer be trusted, so restart this server from its disk
   */
  public void step(Event event, Consumer<Effect> effects) {
    step(List.of(event), effects);
  }

  /**
   * Handles several events in order. A leader defers its disk writes, messages and commits until
   * after the last event, so that the events share them.
   */
  public void step(List<Event> events, Consumer<Effect> effects) {
    server.setEffectSink(effects);
    for (Event event : events) {
      runAndHandleStepDown(() -> dispatch(event));
      if (election.hasWon()) {
        becomeLeader();
      }
    }
    heldRequests.resumeUnblocked(replication, transfers.isInProgress());
    runAndHandleStepDown(() -> server.leaderState().ifPresent(this::doLeaderWork));
    server.flushEntries();
    transfers.answerOperatorIfDue();
    compaction.snapshotIfDue();
  }

  /** Runs an action, and handles the step-down if the action ends this server's leadership. */
  private void runAndHandleStepDown(Runnable action) {
    Optional<LeaderState> oldLeadership = server.leaderState();
    action.run();
    if (oldLeadership.isPresent() && server.leaderState().isEmpty()) {
      onStepDown(oldLeadership.get());
    }
  }

  private void becomeLeader() {
    server.becomeLeader();
    server
        .leaderState()
        .ifPresent(leadership -> {
          election.recordVoterIncarnations(leadership);
          reconfiguration.logInitialMembers(leadership);
          replication.beginTerm(leadership);
        });
  }

  private void onStepDown(LeaderState oldLeadership) {
    election.restartTimer();
    transfers.onStepDown(oldLeadership.term());
    // Only a planted bug lets a deposed leader keep sending in the new term.
    if (oldLeadership.term() != server.term()
        && server.rules().leadsIn(server.term(), oldLeadership.term())) {
      replication.sendInNewTerm(oldLeadership);
    }
  }

  private void dispatch(Event event) {
    switch (event) {
      case Event.Tick(long nowNanos) -> {
        server.advanceTimeTo(nowNanos);
        heldRequests.onTick();
        server.leaderState().ifPresentOrElse(replication::onTick, election::onTick);
      }
      case Event.Received(NodeId from, long incarnation, Message message) ->
          receive(from, incarnation, message);
      case Event.Persisted(long write) -> server.unsyncedWrites().onPersisted(write);
      case Event.SnapshotTaken(SnapshotMetadata metadata, long bytes) ->
          compaction.onTaken(metadata, bytes);
      case Event.SnapshotFailed(SnapshotMetadata metadata, String why) ->
          compaction.onFailed(metadata);
      case Event.ChunksLost(EntryId snapshot, String why) -> snapshots.onChunksLost(snapshot);
      case Event.ChunkStored(EntryId snapshot, long nextOffset) ->
          snapshots.onChunkStored(snapshot, nextOffset);
      case Event.SnapshotReceived(SnapshotMetadata metadata, long bytes) ->
          snapshots.onReceived(metadata, bytes);
      case Event.SpaceChanged(DiskSpace space) -> fullDisk.onSpaceChange(space);
      case Event.Proposed(long request, Payload command) -> propose(request, command);
      case Event.ReadRequested(long request, boolean allowsFollower) ->
          read(request, allowsFollower);
      case Event.MembershipProposed(long request, MembershipChange change) ->
          changeMembership(request, change);
      case Event.TransferRequested(long request, Optional<NodeId> target) ->
          transfer(request, target);
    }
  }

  private void propose(long request, Payload command) {
    leaderStateUnlessTransferring()
        .ifPresentOrElse(
            leadership -> replication.propose(leadership, request, command),
            () -> heldRequests.propose(request, command));
  }

  private void read(long request, boolean allowsFollower) {
    if (server.leaderState().isPresent()) {
      server.leaderState().get().reads().add(new PendingReads.Reader.Local(request));
    } else if (server.rules().asksLeaderBeforeItReads(server.role())) {
      heldRequests.read(request, allowsFollower);
    } else {
      reads.serveLocally(request); // only with a planted bug
    }
  }

  private void changeMembership(long request, MembershipChange change) {
    leaderStateUnlessTransferring()
        .ifPresentOrElse(
            leadership -> reconfiguration.propose(leadership, request, change),
            () -> reject(request));
  }

  private void transfer(long request, Optional<NodeId> target) {
    server
        .leaderState()
        .ifPresentOrElse(
            leadership -> transfers.onRequest(leadership, request, target), () -> reject(request));
  }

  /** During a transfer, a leader appends no entries for new requests (dissertation §3.10). */
  private Optional<LeaderState> leaderStateUnlessTransferring() {
    return server.leaderState().filter(leadership -> !transfers.isInProgress());
  }

  private void reject(long request) {
    server.emit(new Effect.Reject(request, server.leader()));
  }

  /** Does all pending leader work, such as sending entries, committing them and answering reads. */
  private void doLeaderWork(LeaderState leadership) {
    snapshots.sendChunks(leadership);
    replication.sendNewEntries(leadership);
    commitUpdater.advanceOnLeader(leadership);
    reconfiguration.advance(leadership);
    boolean isStillLeader = server.leaderState().isPresent(); // a removed leader steps down
    if (isStillLeader) {
      // Send a new membership entry at once, without waiting for a heartbeat.
      replication.sendNewEntries(leadership);
      reads.advance(leadership);
      transfers.advance(leadership);
      fullDisk.offerLeadershipIfFull(leadership);
    }
  }

  /** Handles a message. Ignores replies from non-members and from servers whose disk was wiped. */
  private void receive(NodeId from, long incarnation, Message message) {
    boolean isResponse = message instanceof Message.Response;
    if (election.shouldIgnore(from, message)
        || nonMemberFilter.shouldIgnore(from, message)
        || (isResponse && !nonMemberFilter.acceptsReply(from, incarnation))) {
      return;
    }
    if (isResponse) {
      server
          .leaderState()
          .flatMap(leadership -> leadership.progressOf(from))
          .ifPresent(progress -> progress.setIncarnation(incarnation));
    }
    if (server.rules().stepsDown(isResponse, message.term(), server.term())) {
      server.becomeFollower(message.term(), impliedLeader(from, message));
    }
    switch (message) {
      case Message.PreVoteRequest request -> election.onPreVoteRequest(from, request);
      case Message.PreVoteReply reply -> election.onPreVoteReply(from, incarnation, reply);
      case Message.VoteRequest request -> election.onVoteRequest(from, request);
      case Message.VoteReply reply -> election.onVoteReply(from, incarnation, reply);
      case Message.AppendRequest request -> onAppendRequest(from, request);
      case Message.AppendReply reply ->
          server
              .leaderState()
              .ifPresent(leadership -> replication.onReply(leadership, from, reply));
      case Message.InstallRequest request -> {
        if (tryAcceptLeader(from, request)) {
          snapshots.onRequest(from, request);
        }
      }
      case Message.InstallReply reply ->
          server.leaderState().ifPresent(leadership -> snapshots.onReply(leadership, from, reply));
      case Message.ReadIndexRequest request -> reads.onRequest(from, request);
      case Message.ReadIndexReply reply -> heldRequests.onReply(reply);
      case Message.TimeoutNow request -> election.onTimeoutNow(from, request);
    }
  }

  private static Optional<NodeId> impliedLeader(NodeId from, Message message) {
    boolean isFromLeader =
        message instanceof Message.AppendRequest || message instanceof Message.InstallRequest;
    return isFromLeader ? Optional.of(from) : Optional.empty();
  }

  private void onAppendRequest(NodeId from, Message.AppendRequest request) {
    boolean isFromCurrentLeader = tryAcceptLeader(from, request);
    if (!isFromCurrentLeader || !fullDisk.accepts(request)) {
      // Either the sender is stale and has been rejected, or the disk is full and the leader will
      // retry.
      return;
    }
    long matchIndex = appendEntries.onRequest(from, request);
    boolean logsMatch = matchIndex >= 0;
    if (logsMatch) {
      commitUpdater.onLeaderCommit(request.commitIndex(), matchIndex);
    } else {
      snapshots.onAppendRejected(from);
    }
  }

  /**
   * Accepts the sender as leader and returns true. If its term is stale, sends a rejection and
   * returns false.
   */
  private boolean tryAcceptLeader(NodeId from, Message request) {
    if (!server.rules().recognizesLeader(server.role(), request.term(), server.term())) {
      appendEntries.rejectStale(from);
      return false;
    }
    election.onLeaderMessage(from);
    return true;
  }

  /** The time at which the next {@link Event.Tick} is needed; earlier ticks do no harm. */
  public long nextDeadlineNanos() {
    long roleDeadline =
        server.role() == Role.LEADER
            ? replication.nextDeadlineNanos()
            : election.electionDeadline();
    return Math.min(roleDeadline, heldRequests.nextDeadlineNanos());
  }

  /** Index of the first entry in the log; last index + 1 if the log is empty. */
  public long firstIndex() {
    return server.log().lastCompacted().index() + 1;
  }

  /**
   * Log entries, committed or not.
   *
   * @param from at least {@link #firstIndex}
   * @param maxBytes the total size limit; the first entry is returned even if it is larger
   */
  public List<Entry> entries(long from, int maxBytes) {
    return from > server.log().lastIndex() ? List.of() : server.log().entriesFrom(from, maxBytes);
  }

  /** The time of the last tick. */
  public long nowNanos() {
    return server.nowNanos();
  }

  /** The rules that this server follows. */
  public RaftRules rules() {
    return server.rules();
  }

  /** The current state of this server, for the code that runs the core and for tests. */
  public Status status() {
    return new Status(
        server.self(),
        server.term(),
        server.role(),
        server.leader(),
        server.commitIndex(),
        new LogExtent(server.snapshotIndex(), firstIndex(), server.log().lastIndex()),
        server.membership());
  }

  /**
   * A server's view of the cluster.
   *
   * @param leader the leader of the current term, if known
   * @param membership the membership in use, committed or not
   */
  public record Status(
      NodeId self,
      long term,
      Role role,
      Optional<NodeId> leader,
      long commitIndex,
      LogExtent log,
      Membership membership) {}

  /**
   * The index range of a server's snapshot and log.
   *
   * @param snapshotIndex the last index of the newest durable snapshot; 0 if there is none
   * @param firstIndex the first index in the log; only the snapshot holds earlier entries
   */
  public record LogExtent(long snapshotIndex, long firstIndex, long lastIndex) {}
}
