package minos.invariant;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.Payload;
import minos.raft.RaftCore;
import minos.raft.RecoveredState;
import minos.raft.Role;
import minos.raft.TermAndVote;

/**
 * Checks Raft's safety properties after every step of every server, over the whole history. This
 * class checks terms, votes and logs, {@link CommitChecker} checks committed entries, and {@link
 * MembershipChecker} checks membership changes. Quotations are from the Raft paper. An incarnation
 * is a server together with its current disk.
 */
public final class SafetyChecker {
  /**
   * The content of an entry. By Log Matching, equal ids imply equal entries and equal prefixes;
   * comparing {@code previousTerm} checks the prefix by induction.
   */
  private record EntryContent(Entry.Kind kind, Payload payload, long previousTerm) {}

  private record ServerTerm(ServerIncarnation voter, long term) {}

  private record Candidacy(NodeId candidate, long term) {}

  private final CommitChecker commitChecker;
  private final MembershipChecker membershipChecker;
  private final Map<NodeId, ? extends ObservedServer> servers;
  private final Map<Long, ServerIncarnation> leaderByTerm = new HashMap<>();
  private final Map<EntryId, EntryContent> entryContents = new HashMap<>();
  private final Map<NodeId, ObservedLog> logs = new HashMap<>();
  private final Map<NodeId, TermAndVote> termsAndVotes = new HashMap<>();
  private final Map<NodeId, RaftCore.Status> lastStatus = new HashMap<>();
  private final Map<ServerTerm, NodeId> votedFor = new HashMap<>();
  private final Map<ServerTerm, EntryId> candidateLastEntries = new HashMap<>();
  private final Map<Candidacy, Set<NodeId>> votersByCandidacy = new HashMap<>();

  /**
   * Creates a checker for a cluster.
   *
   * @param servers all servers; filled by the caller before the first step
   * @param model predicts the expected replies
   */
  public SafetyChecker(Map<NodeId, ? extends ObservedServer> servers, StoreModel model) {
    this.servers = servers;
    this.commitChecker = new CommitChecker(model);
    this.membershipChecker = new MembershipChecker(commitChecker);
  }

  public CommitChecker commitChecker() {
    return commitChecker;
  }

  public MembershipChecker membershipChecker() {
    return membershipChecker;
  }

  public void onStart(ObservedServer server, RecoveredState persisted) {
    lastStatus.remove(server.id());
    termsAndVotes.put(server.id(), persisted.termAndVote());
    logs.put(server.id(), new ObservedLog(persisted, server.initialMembership()));
    membershipChecker.onStart(server.incarnation(), server.disk());
  }

  public void onStep(RaftCore.Status after, PersistentState disk) {
    long lastCompactedIndex = after.log().firstIndex() - 1;
    PropertyViolationError.throwUnless(
        lastCompactedIndex <= after.log().snapshotIndex()
            && after.log().snapshotIndex() <= after.commitIndex()
            && after.commitIndex() <= after.log().lastIndex(),
        "Log indexes must be contiguous",
        after);
    PropertyViolationError.throwUnless(
        after.log().snapshotIndex() <= disk.snapshotIndex(),
        "Only entries in a durable snapshot may be removed from the log",
        after,
        disk.snapshotIndex());
    RaftCore.Status before = lastStatus.put(after.self(), after);
    if (before != null) {
      PropertyViolationError.throwUnless(
          after.term() >= before.term(), "Monotonic term", before, after);
      PropertyViolationError.throwUnless(
          after.commitIndex() >= before.commitIndex(), "Monotonic commit", before, after);
      boolean sameLeadership =
          after.role() == Role.LEADER
              && before.role() == Role.LEADER
              && after.term() == before.term();
      PropertyViolationError.throwUnless(
          !sameLeadership || after.log().lastIndex() >= before.log().lastIndex(),
          "Leader Append-Only",
          after);
    }
  }

  /** Called when all effects of a step have been carried out. */
  public void afterEffects(RaftCore.Status status, long appliedIndex) {
    PropertyViolationError.throwUnless(
        status.log().snapshotIndex() <= appliedIndex && appliedIndex <= status.commitIndex(),
        "Log indexes must be contiguous",
        "applied",
        appliedIndex,
        status);
    ObservedLog log = logOf(status.self());
    PropertyViolationError.throwUnless(
        log.isLatestMembership(status.membership()),
        "A server must use the latest membership in its log",
        status,
        log.membership());
  }

  public void onWrite(RaftCore.Status server, Effect.Write write) {
    write.termAndVote().ifPresent(termAndVote -> onTermAndVote(server.self(), termAndVote));
    ObservedLog log = logOf(server.self());
    write
        .truncateFrom()
        .ifPresent(from -> {
          PropertyViolationError.throwUnless(
              server.role() != Role.LEADER, "Leader Append-Only", server, write);
          log.truncateFrom(from);
        });
    for (Entry entry : write.append()) {
      PropertyViolationError.throwUnless(
          entry.index() == log.lastIndex() + 1, "Log", "entries are missing before", entry);
      EntryContent content = new EntryContent(entry.kind(), entry.payload(), log.last().term());
      EntryContent previous = entryContents.putIfAbsent(entry.id(), content);
      PropertyViolationError.throwUnless(
          previous == null || previous.equals(content), "Log Matching", server.self(), entry);
      if (entry.kind() == Entry.Kind.MEMBERSHIP && server.role() == Role.LEADER) {
        membershipChecker.onChange(log, server.commitIndex(), entry);
      }
      log.add(entry);
    }
  }

  private ObservedLog logOf(NodeId server) {
    return Objects.requireNonNull(logs.get(server));
  }

  /** The id of the entry at this index of a server's log, if known. */
  public Optional<EntryId> idAt(NodeId server, long index) {
    return logOf(server).idAt(index);
  }

  /** Whether the server knows that its membership is committed. */
  public boolean isMembershipCommitted(RaftCore.Status server) {
    return logOf(server.self()).membershipIndex() <= server.commitIndex();
  }

  public void onCompact(NodeId server, EntryId upTo) {
    logOf(server).compactTo(upTo);
  }

  /** Called when a snapshot replaces the whole log of a server. */
  public void onReset(NodeId server, EntryId lastIncluded) {
    PersistentState disk = server(server).disk();
    logOf(server).reset(lastIncluded, disk.snapshotMetadata().orElseThrow().membership());
  }

  private void onTermAndVote(NodeId server, TermAndVote termAndVote) {
    TermAndVote before = termsAndVotes.getOrDefault(server, TermAndVote.NONE);
    PropertyViolationError.throwUnless(
        termAndVote.term() >= before.term(), "Monotonic term", server, before, termAndVote);
    PropertyViolationError.throwUnless(
        termAndVote.term() > before.term()
            || before.votedFor().isEmpty()
            || before.votedFor().equals(termAndVote.votedFor()),
        "A server must not vote twice in a term",
        server,
        before,
        termAndVote);
    termsAndVotes.put(server, termAndVote);
    termAndVote
        .votedFor()
        .filter(candidate -> !candidate.equals(server))
        .ifPresent(candidate -> onVote(server, candidate, termAndVote.term()));
  }

  /**
   * Checks the election restriction: "The voter denies its vote if its own log is more up-to-date"
   * (§5.4.1).
   */
  private void onVote(NodeId voter, NodeId candidate, long term) {
    EntryId candidateLast =
        candidateLastEntries.get(new ServerTerm(server(candidate).incarnation(), term));
    EntryId voterLast = logOf(voter).last();
    if (candidateLast != null) {
      PropertyViolationError.throwUnless(
          candidateLast.compareTo(voterLast) >= 0,
          "A voter must reject a candidate whose log is behind",
          voter,
          voterLast,
          candidate,
          candidateLast);
    }
  }

  private ObservedServer server(NodeId id) {
    return Objects.requireNonNull(servers.get(id));
  }

  public void onLeader(ServerIncarnation leader, long term) {
    ServerIncarnation previous = leaderByTerm.putIfAbsent(term, leader);
    PropertyViolationError.throwUnless(
        previous == null || previous.equals(leader), "Election Safety", term, previous, leader);
    ObservedLog log = logOf(leader.id());
    assertElected(leader.id(), term, log.membership());
    for (CommitChecker.CommittedEntry committed : commitChecker.entries()) {
      if (committed.term() < term) {
        PropertyViolationError.throwUnless(
            log.holds(committed.id()),
            "Leader Completeness",
            "the new leader of term",
            term,
            leader,
            "lacks",
            committed);
      }
    }
  }

  /**
   * Checks that a new leader "receives votes from a majority of the servers in the full cluster for
   * the same term" (§5.2).
   */
  private void assertElected(NodeId leader, long term, Membership membership) {
    Set<NodeId> voters = votersByCandidacy.getOrDefault(new Candidacy(leader, term), Set.of());
    PropertyViolationError.throwUnless(
        MembershipChecker.hasQuorum(
            membership, voter -> voter.equals(leader) || voters.contains(voter)),
        "A majority must vote for a leader in its own term",
        leader,
        "leads term",
        term,
        "with the votes of",
        voters,
        "under",
        membership);
  }

  /** Whether the server was elected in this term. */
  boolean wasLeader(NodeId server, long term) {
    ServerIncarnation leader = leaderByTerm.get(term);
    return leader != null && leader.id().equals(server);
  }

  public void onCommit(RaftCore.Status server, Entry entry) {
    boolean isFirstCommit = commitChecker.recordCommit(entry, server.term());
    if (isFirstCommit) {
      membershipChecker.onCommit(logOf(server.self()), entry);
    }
  }

  /** Checks that a vote or acknowledgement is durable before it is sent. */
  public void onMessage(ObservedServer from, NodeId to, Message message) {
    ServerTerm senderAndTerm = new ServerTerm(from.incarnation(), message.term());
    if (message instanceof Message.VoteReply reply && reply.granted()) {
      TermAndVote persisted = from.disk().termAndVote();
      PropertyViolationError.throwUnless(
          persisted.term() > reply.term()
              || persisted.equals(new TermAndVote(reply.term(), Optional.of(to))),
          "A vote must be durable before it is sent",
          senderAndTerm,
          to,
          persisted);
      NodeId previous = votedFor.putIfAbsent(senderAndTerm, to);
      PropertyViolationError.throwUnless(
          previous == null || previous.equals(to),
          "A server must not vote twice in a term",
          senderAndTerm,
          previous,
          to);
      votersByCandidacy
          .computeIfAbsent(new Candidacy(to, reply.term()), candidacy -> new TreeSet<>())
          .add(from.id());
    } else if (message instanceof Message.VoteRequest request) {
      candidateLastEntries.put(senderAndTerm, request.lastEntry());
    } else if (message instanceof Message.AppendReply reply && reply.matched()) {
      // If the disk has a newer term, the acknowledged entry may be gone: one fsync can cover both
      // the append and a new leader's truncation. This is safe: until that term, the server held
      // the entry and voted only for candidates that had it.
      PropertyViolationError.throwUnless(
          from.disk().termAndVote().term() > reply.term() || from.disk().coversIndex(reply.index()),
          "Entries must be durable before they are acknowledged",
          senderAndTerm,
          reply);
    }
  }

  /** The number of terms that had a leader. */
  public long termsWithLeader() {
    return leaderByTerm.size();
  }
}
