package minos.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.function.Consumer;

/**
 * One server's state (figure 2 of the Raft paper) and its transitions, shared by all parts of the
 * protocol. Each transition emits its effects. A "ballot" is a term and vote.
 *
 * <p>The file is long because almost every transition involves several fields (term, log, commit
 * index, membership); a split would scatter their invariants.
 */
final class ServerState {
  private final RaftConfig config;
  private final RaftRules rules;
  private final Log log;
  private final UnsyncedWrites writes;

  /** Entries of the log for which no disk write has been emitted yet. */
  private final List<Entry> unwrittenEntries = new ArrayList<>();

  private final long damagedInTerm; // the term when log damage was last found; 0 if never
  private final MembershipHistory memberships;
  private Membership membership;
  private Quorum quorum;
  private TermAndVote termAndVote;
  private Role role = Role.FOLLOWER;
  private Optional<NodeId> leader = Optional.empty();
  private Optional<LeaderState> leaderState = Optional.empty();
  private long commitIndex;
  private long lastApplied;
  private long appliedBytes;
  private Optional<SnapshotMetadata> snapshot;
  private long nowNanos;
  private DiskSpace space = DiskSpace.ENOUGH;
  private Consumer<? super Effect> effectSink = effect -> {};

  ServerState(RaftConfig config, RecoveredState recovered, RaftRules rules, long nowNanos) {
    this.config = config;
    this.rules = rules;
    this.snapshot = recovered.snapshot();
    EntryId lastIncluded = snapshot.map(SnapshotMetadata::last).orElse(EntryId.NONE);
    this.log = new Log(snapshot.map(SnapshotMetadata::last), recovered.log());
    Membership baseMembership =
        snapshot.map(SnapshotMetadata::membership).orElse(config.initialMembership());
    this.memberships = new MembershipHistory(lastIncluded.index(), baseMembership, rules);
    recovered.log().stream()
        .filter(entry -> entry.index() > lastIncluded.index())
        .forEach(memberships::append);
    this.membership = memberships.current(lastIncluded.index());
    this.quorum = quorumOf(membership);
    this.writes = new UnsyncedWrites(log.lastIndex(), rules);
    this.commitIndex = lastIncluded.index();
    this.lastApplied = rules.lastAppliedAtStart(lastIncluded.index(), log.lastCompacted().index());
    this.termAndVote = rules.ballotAfterRestart(recovered.termAndVote(), log.last().term());
    this.damagedInTerm = recovered.damagedInTerm();
    this.nowNanos = nowNanos;
    long lastTerm = log.last().term();
    Assertion.atMost(lastTerm, term(), "an entry must not have a newer term than the server");
  }

  void setEffectSink(Consumer<? super Effect> consumer) {
    effectSink = consumer;
  }

  void setDiskSpace(DiskSpace newSpace) {
    space = newSpace;
  }

  DiskSpace diskSpace() {
    return space;
  }

  /** Whether there is enough disk space to accept commands. */
  boolean hasEnoughDiskSpace() {
    return space == DiskSpace.ENOUGH;
  }

  void emit(Effect effect) {
    effectSink.accept(effect);
  }

  /** Sends a message that waits for no disk write. */
  void send(NodeId to, Message message) {
    emit(new Effect.Send(to, message, /* afterWrite= */ 0));
  }

  void advanceTimeTo(long nanos) {
    nowNanos = Math.max(nowNanos, nanos);
  }

  // Roles

  void becomeFollower(long term, Optional<NodeId> newLeader) {
    boolean changed = term != term() || role != Role.FOLLOWER || !newLeader.equals(leader);
    persistTermAndVote(rules.ballotIn(term, termAndVote));
    role = Role.FOLLOWER;
    leader = newLeader;
    endLeadership();
    if (changed) {
      emit(new Effect.RoleChanged(role, term, leader));
    }
  }

  /** "A follower increments its current term and transitions to candidate state" (§5.2). */
  void becomeCandidate() {
    Assertion.that(role != Role.LEADER, "a leader must not start an election");
    persistTermAndVote(new TermAndVote(term() + 1, Optional.of(self())));
    role = Role.CANDIDATE;
    leader = Optional.empty();
    emit(new Effect.RoleChanged(role, term(), leader));
  }

  void becomeLeader() {
    Assertion.that(role == Role.CANDIDATE, "only a candidate can become leader");
    Assertion.that(
        termAndVote.votedFor().equals(Optional.of(self())), "a leader must have voted for itself");
    role = Role.LEADER;
    leader = Optional.of(self());
    leaderState =
        Optional.of(new LeaderState(term(), log.lastIndex() + 1, new LeaderLease(rules, config)));
    trackAllFollowers(log.lastIndex() + 1);
    emit(new Effect.RoleChanged(role, term(), leader));
  }

  /**
   * Discards the leader state. Pending reads are rejected, since they changed nothing; pending
   * commands may still be committed by another leader.
   */
  private void endLeadership() {
    Optional<LeaderState> ended = leaderState;
    leaderState = Optional.empty();
    ended.ifPresent(old -> {
      old.reads().rejectAll(reader -> emit(LinearizableReads.rejection(this, reader)));
      old.proposals().abandonAll(request -> emit(outcomeOnStepDown(request)));
      old.pendingChange()
          .ifPresent(change ->
              change.requestIds().forEach(request -> emit(new Effect.Abandon(request, leader))));
    });
  }

  private Effect outcomeOnStepDown(long request) {
    return rules.mayStillCommit()
        ? new Effect.Abandon(request, leader)
        : new Effect.Reject(request, leader);
  }

  // Persistent state

  /**
   * Whether this server may vote and lead; false after its log was damaged, see {@link
   * StorageRules#mayVoteWith}.
   */
  boolean mayVote() {
    return rules.mayVoteWith(log.last(), damagedInTerm);
  }

  void vote(NodeId candidate) {
    Assertion.that(role == Role.FOLLOWER, "only a follower may vote for another server");
    persistTermAndVote(new TermAndVote(term(), Optional.of(candidate)));
  }

  private void persistTermAndVote(TermAndVote next) {
    Assertion.atMost(termAndVote.term(), next.term(), "terms must not decrease");
    if (!next.equals(termAndVote)) {
      flushEntries();
      termAndVote = next;
      emit(writes.issueVoteWrite(next));
    }
  }

  void append(Entry entry) {
    Assertion.atMost(entry.term(), term(), "an entry must not have a newer term than the server");
    log.append(entry);
    memberships.append(entry);
    unwrittenEntries.add(entry);
    useLatestMembership();
  }

  /** Writes all entries that were appended since the last write. */
  void flushEntries() {
    if (!unwrittenEntries.isEmpty()) {
      emit(writes.issueLogWrite(OptionalLong.empty(), List.copyOf(unwrittenEntries)));
      unwrittenEntries.clear();
    }
  }

  /** Writes these entries, first truncating the log at their start index. */
  void overwrite(List<Entry> entries) {
    long from = entries.getFirst().index();
    Assertion.that(role != Role.LEADER, "a leader must not overwrite its log (§5.3)");
    if (rules.stopsOnViolation()) {
      Assertion.above(from, commitIndex, "a committed entry must not be removed");
    }
    flushEntries();
    OptionalLong truncateFrom =
        from <= log.lastIndex() ? OptionalLong.of(from) : OptionalLong.empty();
    truncateFrom.ifPresent(log::truncateFrom);
    truncateFrom.ifPresent(memberships::truncateFrom);
    entries.forEach(log::append);
    entries.forEach(memberships::append);
    emit(writes.issueLogWrite(truncateFrom, entries));
    useLatestMembership();
  }

  /** Records that this snapshot is durable. */
  void onSnapshotDurable(SnapshotMetadata metadata) {
    Assertion.atMost(metadata.index(), lastApplied, "a snapshot must contain only applied entries");
    Assertion.above(
        metadata.index(), snapshotIndex(), "a snapshot must be newer than the last one");
    snapshot = Optional.of(metadata);
  }

  /** Removes the log up to this index, which a snapshot has replaced. */
  void compactTo(long index) {
    Assertion.atMost(index, lastApplied, "only applied entries may be removed from the log");
    if (index > log.lastCompacted().index()) {
      log.compactTo(index);
      memberships.compactTo(index);
      emit(new Effect.Compact(log.lastCompacted()));
    }
  }

  /** Replaces log and state by a leader's snapshot; {@code keepsSuffix} keeps entries after it. */
  void installSnapshot(SnapshotMetadata metadata, boolean keepsSuffix) {
    Assertion.that(role != Role.LEADER, "a leader must not overwrite its log (§5.3)");
    Assertion.above(metadata.index(), commitIndex, "a committed entry must not be removed");
    flushEntries();
    log.replaceBy(metadata.last(), keepsSuffix);
    if (log.lastIndex() > metadata.index()) {
      emit(new Effect.Compact(metadata.last()));
    } else {
      writes.resetTo(metadata.index());
      emit(new Effect.ResetLog(metadata.last()));
    }
    commitIndex = metadata.index();
    lastApplied = metadata.index();
    snapshot = Optional.of(metadata);
    memberships.replaceBy(
        metadata.index(),
        rules.membershipInstalled(metadata.membership(), memberships.at(metadata.index())));
    emit(new Effect.LoadSnapshot(metadata));
    useLatestMembership();
  }

  void commitUpTo(long index) {
    Assertion.atMost(commitIndex, index, "the commit index must not decrease");
    Assertion.atMost(index, log.lastIndex(), "the commit index must not exceed the log");
    commitIndex = index;
    useLatestMembership();
    long applyUpTo = rules.appliesUpTo(commitIndex, log.lastIndex());
    while (lastApplied < applyUpTo) {
      lastApplied++;
      apply(log.entryAt(lastApplied));
    }
  }

  private void apply(Entry entry) {
    OptionalLong request =
        leaderState
            .map(state -> state.proposals().removeRequestFor(entry.id()))
            .orElse(OptionalLong.empty());
    appliedBytes += Log.entryBytes(entry);
    emit(new Effect.Apply(entry, request));
  }

  // Membership

  private void useLatestMembership() {
    Membership latest = memberships.current(commitIndex);
    if (!latest.equals(membership)) {
      membership = latest;
      quorum = quorumOf(latest);
      trackAllFollowers(/* nextIndex= */ memberships.latestMembershipIndex());
      emit(new Effect.MembershipChanged(latest));
    }
  }

  private Quorum quorumOf(Membership members) {
    return new Quorum(members, rules, self(), this::isReachable);
  }

  /** "Log entries are replicated to all servers in both configurations" (§6). */
  private void trackAllFollowers(long nextIndex) {
    leaderState.ifPresent(leadership -> {
      SortedSet<NodeId> peers = memberships.membersSince(commitIndex);
      peers.remove(self());
      leadership.startReplicating(peers, nextIndex, nowNanos);
    });
  }

  /** The membership that this server uses. */
  Membership membership() {
    return membership;
  }

  boolean isMembershipCommitted() {
    return memberships.latestMembershipIndex() <= commitIndex;
  }

  /** The quorum rule of the current membership. */
  Quorum quorum() {
    return quorum;
  }

  /** Whether the server's incarnation (disk id) matches the membership's, or none is recorded. */
  boolean matchesIncarnation(NodeId id, long incarnation) {
    return rules.isSameServer(membership.incarnationOf(id), incarnation);
  }

  // Getters

  RaftConfig config() {
    return config;
  }

  NodeId self() {
    return config.self();
  }

  RaftRules rules() {
    return rules;
  }

  /** Whether this leader has heard from a server recently; always true on non-leaders. */
  boolean isReachable(NodeId id) {
    return leaderState
        .flatMap(leadership -> leadership.progressOf(id))
        .map(follower -> nowNanos - follower.lastHeardNanos() < maxElectionTimeoutNanos())
        .orElse(true);
  }

  /** The longest election timeout; also how long a leader waits for its followers. */
  long maxElectionTimeoutNanos() {
    return 2 * minElectionTimeoutNanos();
  }

  long minElectionTimeoutNanos() {
    return config.timeouts().electionMin().toNanos();
  }

  Log log() {
    return log;
  }

  UnsyncedWrites unsyncedWrites() {
    return writes;
  }

  TermAndVote termAndVote() {
    return termAndVote;
  }

  long term() {
    return termAndVote.term();
  }

  Role role() {
    return role;
  }

  Optional<NodeId> leader() {
    return leader;
  }

  /** The additional state of a leader; empty while this server does not lead. */
  Optional<LeaderState> leaderState() {
    return leaderState;
  }

  long commitIndex() {
    return commitIndex;
  }

  long lastApplied() {
    return lastApplied;
  }

  /** The total size of all entries applied since the start. */
  long appliedBytes() {
    return appliedBytes;
  }

  /** The newest durable snapshot. */
  Optional<SnapshotMetadata> snapshot() {
    return snapshot;
  }

  long snapshotIndex() {
    return snapshot.map(SnapshotMetadata::index).orElse(0L);
  }

  /** The membership in effect at this index, for a snapshot. */
  Membership membershipAt(long index) {
    return memberships.at(index);
  }

  long nowNanos() {
    return nowNanos;
  }
}
