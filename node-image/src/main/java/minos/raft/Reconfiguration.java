package minos.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;

/**
 * Changes the cluster's membership in three steps. New servers catch up as learners (dissertation
 * §4.2.1), the cluster enters joint consensus, and then it switches to the new members (Raft paper
 * §6). Each step is a log entry that must commit before the next. A new leader completes a
 * half-finished change.
 *
 * <p>A leader also logs each member's incarnation (a random id of its disk), so that peers reject a
 * wiped server. Initial members are logged in the first entry, and new servers before they become
 * voters.
 */
record Reconfiguration(
    ServerState server, RaftRules rules, LogReplication replication, LeadershipTransfer transfers) {
  /** A new server that is silent for this many election timeouts is considered down. */
  private static final int SILENT_TIMEOUTS_MAX = 10;

  /**
   * Handles an operator's change request, which is answered when the change completes or fails. A
   * duplicate of the change in progress gets the same answer.
   */
  void propose(LeaderState leadership, long request, MembershipChange requested) {
    Optional<String> error = requested.whyInvalid(server.membership());
    if (error.isPresent()) {
      server.emit(new Effect.Decline(request, error.get()));
    } else if (!rules.mayChangeMembership(server.commitIndex(), leadership.firstIndexOfTerm())) {
      askToRetry(request);
    } else if (isDuplicate(leadership, requested)) {
      leadership.pendingChange().orElseThrow().requestIds().add(request);
    } else if (rules.mayBeginChange(isChangeInProgress(leadership))) {
      // Only with a planted flaw (a deliberate bug) can another change still be pending here.
      leadership
          .pendingChange()
          .ifPresent(
              old -> answerAll(old, superseded -> new Effect.Abandon(superseded, server.leader())));
      leadership.beginChange(new PendingMembershipChange(request, requested, server.membership()));
    } else if (leadership.pendingChange().isPresent()) {
      server.emit(new Effect.Decline(request, "another membership change is in progress"));
    } else {
      askToRetry(request); // the last membership is still uncommitted or joint
    }
  }

  private void askToRetry(long request) {
    server.emit(new Effect.Reject(request, /* leader= */ Optional.empty()));
  }

  private static boolean isDuplicate(LeaderState leadership, MembershipChange requested) {
    return leadership
        .pendingChange()
        .filter(change -> change.requested().equals(requested))
        .isPresent();
  }

  private void answerAll(PendingMembershipChange change, LongFunction<Effect> answer) {
    change.requestIds().forEach(request -> server.emit(answer.apply(request)));
  }

  private boolean isChangeInProgress(LeaderState leadership) {
    return leadership.pendingChange().isPresent()
        || !server.isMembershipCommitted()
        || server.membership().isJoint();
  }

  /** Records the incarnations of the first members, before any other entry is appended. */
  void logInitialMembers(LeaderState leadership) {
    if (server.log().lastIndex() == 0) {
      withNewIncarnations(leadership)
          .ifPresent(initialMembers -> appendMembership(leadership, initialMembers));
    }
  }

  /** Takes the next step once the previous membership entry is committed. */
  void advance(LeaderState leadership) {
    boolean isEntryUncommitted = !server.isMembershipCommitted();
    if (!rules.mayBeginChange(isEntryUncommitted)) {
      return;
    }
    if (server.membership().isJoint()) {
      appendMembership(leadership, leaveJoint(server.membership()));
      return;
    }
    replication.dropNonMembers(leadership, server.membership().all());
    boolean isNoLongerVoter = !server.membership().isVoter(server.self());
    if (isNoLongerVoter) {
      leadership.pendingChange().ifPresent(change -> finish(leadership, change));
      stepDown(leadership);
      return;
    }
    Optional<Membership> updated = withNewIncarnations(leadership);
    if (updated.isPresent()) {
      appendMembership(leadership, updated.get());
    } else {
      leadership.pendingChange().ifPresent(change -> advanceRequestedChange(leadership, change));
    }
  }

  /**
   * Asks another voter to campaign at once, and steps down: "The leader steps down (returns to
   * follower state) once it has committed the C-new log entry" (§6).
   */
  private void stepDown(LeaderState leadership) {
    replication.sendHeartbeats(leadership);
    transfers.transferBeforeStepDown(leadership);
    server.becomeFollower(server.term(), /* newLeader= */ Optional.empty());
  }

  private void finish(LeaderState leadership, PendingMembershipChange change) {
    leadership.endChange();
    answerAll(change, Effect.Confirm::new);
  }

  private void advanceRequestedChange(LeaderState leadership, PendingMembershipChange change) {
    Membership current = server.membership();
    Membership goal = change.requested().applyTo(current);
    if (goal.equals(current)) {
      finish(leadership, change);
      return;
    }
    SortedSet<NodeId> newVoters = new TreeSet<>(goal.voters());
    newVoters.removeAll(current.voters());
    if (!current.learners().containsAll(newVoters)) {
      appendMembership(leadership, withLearners(current, newVoters, change));
      return;
    }
    if (goal.voters().equals(current.voters())) {
      // The voters stay the same, so no joint consensus is needed.
      appendMembership(leadership, goal);
      return;
    }
    boolean allCaughtUp = updateCatchUp(leadership, change, newVoters);
    if (allCaughtUp) {
      Membership joint =
          current.with(
              goal.voters(),
              /* newOutgoing= */ current.voters(),
              goal.learners(),
              change.requested().addresses());
      appendMembership(leadership, joint);
    } else {
      abortIfTooSlow(leadership, change, newVoters);
    }
  }

  private static Membership withLearners(
      Membership current, SortedSet<NodeId> newVoters, PendingMembershipChange change) {
    SortedSet<NodeId> learners = new TreeSet<>(current.learners());
    learners.addAll(newVoters);
    return current.with(
        current.voters(), current.outgoing(), learners, change.requested().addresses());
  }

  private static Membership leaveJoint(Membership joint) {
    return joint.with(
        joint.voters(),
        /* newOutgoing= */ new TreeSet<>(),
        joint.learners(),
        /* addresses= */ new TreeMap<>());
  }

  /** Records the progress of the future voters, and returns whether all have caught up. */
  private boolean updateCatchUp(
      LeaderState leadership, PendingMembershipChange change, SortedSet<NodeId> newVoters) {
    boolean allCaughtUp = true;
    for (NodeId id : newVoters) {
      LearnerCatchUp catchUp = catchUpOf(change, id);
      catchUp.onProgress(
          progressOf(leadership, id).matchIndex(), server.log().lastIndex(), server.nowNanos());
      allCaughtUp &= isCaughtUp(catchUp);
    }
    return allCaughtUp;
  }

  private boolean isCaughtUp(LearnerCatchUp catchUp) {
    return rules.isCaughtUp(
        catchUp.completedRounds, catchUp.lastRoundDurationNanos, server.minElectionTimeoutNanos());
  }

  /** Returns a learner's catch-up tracker, creating it if needed. */
  private LearnerCatchUp catchUpOf(PendingMembershipChange change, NodeId id) {
    LearnerCatchUp initial = new LearnerCatchUp(server.log().lastIndex(), server.nowNanos());
    return change.catchUpByLearner().computeIfAbsent(id, key -> initial);
  }

  private static FollowerProgress progressOf(LeaderState leadership, NodeId id) {
    return leadership.progressOf(id).orElseThrow();
  }

  /**
   * Aborts the change if a new server is down or too slow: "Otherwise, the leader aborts the
   * configuration change with an error" (dissertation §4.2.1).
   */
  private void abortIfTooSlow(
      LeaderState leadership, PendingMembershipChange change, SortedSet<NodeId> newVoters) {
    for (NodeId id : newVoters) {
      long silentNanos = server.nowNanos() - progressOf(leadership, id).lastHeardNanos();
      if (silentNanos >= SILENT_TIMEOUTS_MAX * server.maxElectionTimeoutNanos()) {
        abort(leadership, change, id + " does not answer");
        return;
      }
      // A learner that has caught up keeps completing rounds while it waits for the others.
      LearnerCatchUp catchUp = catchUpOf(change, id);
      if (catchUp.completedRounds >= LearnerCatchUp.ROUNDS_MAX && !isCaughtUp(catchUp)) {
        abort(leadership, change, id + " is too slow to catch up");
        return;
      }
    }
  }

  private void abort(LeaderState leadership, PendingMembershipChange change, String why) {
    Membership current = server.membership();
    SortedSet<NodeId> learners = new TreeSet<>(current.learners());
    learners.retainAll(change.oldMembership().learners()); // drops those that the change added
    leadership.endChange();
    appendMembership(
        leadership,
        current.with(
            current.voters(), current.outgoing(), learners, /* addresses= */ new TreeMap<>()));
    answerAll(change, request -> new Effect.Decline(request, why));
  }

  /**
   * Returns the membership with newly learned incarnations; empty if there is nothing to log yet.
   * Normally the leader waits until it knows every member's incarnation. During a membership
   * change, it waits only for those of the learners.
   */
  private Optional<Membership> withNewIncarnations(LeaderState leadership) {
    Membership current = server.membership();
    if (current.hasAllIncarnations()) {
      return Optional.empty();
    }
    SortedMap<NodeId, Long> observedIncarnations = new TreeMap<>();
    boolean allKnown = true;
    boolean learnersKnown = true;
    for (NodeId id : current.all()) {
      if (current.incarnationOf(id) == Member.UNKNOWN_INCARNATION) {
        long incarnation = observedIncarnation(leadership, id);
        observedIncarnations.put(id, incarnation);
        if (incarnation == Member.UNKNOWN_INCARNATION) {
          allKnown = false;
          learnersKnown &= !current.learners().contains(id);
        }
      }
    }
    Membership updated = current.withIncarnations(observedIncarnations);
    boolean shouldRecord = allKnown || (leadership.pendingChange().isPresent() && learnersKnown);
    return shouldRecord && !updated.equals(current) ? Optional.of(updated) : Optional.empty();
  }

  private long observedIncarnation(LeaderState leadership, NodeId id) {
    return id.equals(server.self())
        ? server.config().incarnation()
        : progressOf(leadership, id).incarnation();
  }

  private void appendMembership(LeaderState leadership, Membership next) {
    replication.append(leadership, Entry.Kind.MEMBERSHIP, MembershipCodec.encode(next));
  }

  /**
   * A membership change that an operator has requested and a leader is carrying out.
   *
   * @param oldMembership the membership before this change
   * @param requestIds all requests for this change; they will get the same answer
   */
  record PendingMembershipChange(
      MembershipChange requested,
      Membership oldMembership,
      List<Long> requestIds,
      SortedMap<NodeId, LearnerCatchUp> catchUpByLearner) {
    PendingMembershipChange(long request, MembershipChange requested, Membership oldMembership) {
      this(requested, oldMembership, new ArrayList<>(List.of(request)), new TreeMap<>());
    }
  }

  /**
   * Tracks a learner's catch-up rounds (dissertation §4.2.1). A round ends when the learner has all
   * entries that existed when the round began.
   */
  static final class LearnerCatchUp {
    /** The number of rounds after which the learner counts as too slow. */
    static final int ROUNDS_MAX = 10;

    private long targetIndex;
    private long roundStartNanos;
    private int completedRounds;
    private long lastRoundDurationNanos;

    LearnerCatchUp(long lastIndex, long nowNanos) {
      this.targetIndex = lastIndex;
      this.roundStartNanos = nowNanos;
    }

    /**
     * Ends the current round and starts the next if the learner has reached the round's target
     * index.
     *
     * @param matchIndex the learner's matchIndex
     * @param lastIndex the leader's last index, which is the target of the next round
     */
    void onProgress(long matchIndex, long lastIndex, long nowNanos) {
      if (matchIndex >= targetIndex) {
        completedRounds++;
        lastRoundDurationNanos = nowNanos - roundStartNanos;
        targetIndex = lastIndex;
        roundStartNanos = nowNanos;
      }
    }
  }
}
