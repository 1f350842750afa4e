package minos.raft;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Leadership transfer (Ongaro's dissertation, §3.10). The leader stops accepting requests, catches
 * the target up, and sends it TimeoutNow. If the target has not taken over after about an election
 * timeout, the leader resumes. The operator gets an answer once the new leader is known.
 */
final class LeadershipTransfer {
  /**
   * A requested transfer.
   *
   * @param request the number of the operator's request
   * @param term the term of the leader that received the request
   */
  private record Transfer(long request, NodeId target, long term, long deadlineNanos) {}

  private final ServerState server;

  /** The current transfer. A leader takes no requests meanwhile. */
  private Optional<Transfer> activeTransfer = Optional.empty();

  /** Whether TimeoutNow was sent for the current transfer. */
  private boolean sentTimeoutNow;

  /**
   * The transfer for which this server has stepped down; the operator gets an answer once the new
   * leader is known.
   */
  private Optional<Transfer> awaitingNewLeader = Optional.empty();

  LeadershipTransfer(ServerState server) {
    this.server = server;
  }

  /**
   * Whether a transfer is in progress, during which the leader accepts no new client requests
   * (dissertation §3.10).
   */
  boolean isInProgress() {
    return activeTransfer.isPresent();
  }

  /**
   * Handles the transfer request of an operator.
   *
   * @param requestedTarget the next leader; if empty, the most up-to-date other voter
   */
  void onRequest(LeaderState leadership, long request, Optional<NodeId> requestedTarget) {
    Optional<NodeId> target = requestedTarget.or(() -> mostUpToDateVoter(leadership));
    if (requestedTarget.equals(Optional.of(server.self()))) {
      server.emit(new Effect.Confirm(request));
    } else if (activeTransfer.isPresent()) {
      decline(
          request, "a leadership transfer to " + activeTransfer.get().target() + " is in progress");
    } else if (target.isEmpty() || !server.membership().voters().contains(target.get())) {
      decline(
          request,
          target
              .map(id -> id + " is not a voter")
              .orElse("there is no other voter that could take over"));
    } else {
      long deadlineNanos = server.nowNanos() + server.minElectionTimeoutNanos();
      activeTransfer =
          Optional.of(new Transfer(request, target.get(), leadership.term(), deadlineNanos));
      sentTimeoutNow = false;
    }
  }

  /**
   * Takes the next step of the active transfer, if any. From the dissertation: "The prior leader
   * fully updates the target server's log", then "sends a TimeoutNow request".
   */
  void advance(LeaderState leadership) {
    if (activeTransfer.isPresent() && activeTransfer.get().term() == leadership.term()) {
      advance(leadership, activeTransfer.get());
    }
  }

  private void advance(LeaderState leadership, Transfer transfer) {
    Optional<FollowerProgress> target = leadership.progressOf(transfer.target());
    if (target.isEmpty()) {
      activeTransfer = Optional.empty();
      decline(transfer.request(), transfer.target() + " has left the cluster");
    } else if (server.nowNanos() >= transfer.deadlineNanos()) {
      activeTransfer = Optional.empty();
      decline(transfer.request(), transfer.target() + " did not take over in time");
    } else if (!sentTimeoutNow && target.get().matchIndex() == server.log().lastIndex()) {
      sendTimeoutNow(leadership, transfer.target());
      sentTimeoutNow = true;
    }
  }

  /**
   * Asks the most up-to-date voter to start an election, because this leader is about to step down.
   */
  void transferBeforeStepDown(LeaderState leadership) {
    mostUpToDateVoter(leadership).ifPresent(target -> sendTimeoutNow(leadership, target));
  }

  /**
   * Asks a fully caught-up voter to start an election, because this leader's disk is full. {@code
   * attempt} selects the voter round-robin.
   */
  void offerLeadership(LeaderState leadership, int attempt) {
    List<NodeId> upToDateVoters =
        server.membership().voters().stream()
            .filter(voter -> !voter.equals(server.self()) && server.isReachable(voter))
            .filter(voter -> isCaughtUp(leadership, voter))
            .toList();
    if (!upToDateVoters.isEmpty()) {
      sendTimeoutNow(leadership, upToDateVoters.get(attempt % upToDateVoters.size()));
    }
  }

  private boolean isCaughtUp(LeaderState leadership, NodeId voter) {
    return leadership
        .progressOf(voter)
        .filter(progress -> progress.matchIndex() == server.log().lastIndex())
        .isPresent();
  }

  /**
   * Sends TimeoutNow. This ends the leader's read lease, since the target can now win without
   * waiting for an election timeout.
   */
  private void sendTimeoutNow(LeaderState leadership, NodeId target) {
    if (leadership.lease().isEnabled() && server.rules().endsLeaseAtTransfer()) {
      leadership.lease().end();
    }
    server.send(target, new Message.TimeoutNow(leadership.term()));
  }

  private Optional<NodeId> mostUpToDateVoter(LeaderState leadership) {
    return leadership.followers().entrySet().stream()
        .filter(follower -> server.membership().voters().contains(follower.getKey()))
        .filter(follower -> server.isReachable(follower.getKey()))
        .max(Comparator.comparingLong(follower -> follower.getValue().matchIndex()))
        .map(Map.Entry::getKey);
  }

  /** Called when this server no longer leads in the given term. */
  void onStepDown(long term) {
    if (activeTransfer.isPresent() && activeTransfer.get().term() == term) {
      if (sentTimeoutNow) {
        awaitingNewLeader = activeTransfer;
      } else {
        decline(
            activeTransfer.get().request(), "the leader lost its leadership before the transfer");
      }
    }
    // Only a deliberate bug, switched on by the rules, keeps the transfer active.
    if (activeTransfer.isPresent() && server.rules().transferEndsOnStepDown()) {
      activeTransfer = Optional.empty();
    }
  }

  /** Answers the operator once a leader is known, or after a timeout without one. */
  void answerOperatorIfDue() {
    if (awaitingNewLeader.isEmpty()) {
      return;
    }
    Transfer transfer = awaitingNewLeader.get();
    if (server.leader().isPresent()) {
      awaitingNewLeader = Optional.empty();
      answerOperator(transfer, server.leader().get());
    } else if (server.nowNanos() >= transfer.deadlineNanos() + server.maxElectionTimeoutNanos()) {
      awaitingNewLeader = Optional.empty();
      server.emit(new Effect.Abandon(transfer.request(), /* leader= */ Optional.empty()));
    }
  }

  private void answerOperator(Transfer transfer, NodeId leader) {
    if (leader.equals(transfer.target())) {
      server.emit(new Effect.Confirm(transfer.request()));
    } else {
      decline(transfer.request(), leader + " is the leader, not " + transfer.target());
    }
  }

  private void decline(long request, String why) {
    server.emit(new Effect.Decline(request, why));
  }
}
