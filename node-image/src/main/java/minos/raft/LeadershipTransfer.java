package minos.raft;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Leadership transfer (dissertation §3.10): the leader accepts no new requests, brings the target's
 * log up to date, and sends it TimeoutNow. If the target has not taken over after about an election
 * timeout, the leader resumes. The operator gets an answer once the leader is known.
 */
final class LeadershipTransfer {
  /**
   * A requested transfer.
   *
   * @param term the term of the leader that received the request
   */
  private record Transfer(long request, NodeId target, long term, long deadline) {}

  private final ServerState server;

  /** The current transfer. A leader takes no requests meanwhile. */
  private Optional<Transfer> current = Optional.empty();

  /** Whether TimeoutNow was sent for the current transfer. */
  private boolean sentTimeoutNow;

  /** A transfer for which this server has stepped down, while the new leader is still unknown. */
  private Optional<Transfer> unanswered = Optional.empty();

  LeadershipTransfer(ServerState server) {
    this.server = server;
  }

  /**
   * Whether a transfer is in progress, during which the leader accepts no new client requests
   * (dissertation §3.10).
   */
  boolean isInProgress() {
    return current.isPresent();
  }

  /**
   * Handles the transfer request of an operator.
   *
   * @param requestedTarget the next leader; if empty, the most up-to-date other voter
   */
  void request(LeaderState leadership, long request, Optional<NodeId> requestedTarget) {
    Optional<NodeId> target = requestedTarget.or(() -> mostUpToDate(leadership));
    if (requestedTarget.equals(Optional.of(server.self()))) {
      server.emit(new Effect.Confirm(request));
    } else if (current.isPresent()) {
      decline(request, "a leadership transfer to " + current.get().target() + " is in progress");
    } else if (target.isEmpty() || !server.membership().voters().contains(target.get())) {
      decline(
          request,
          target
              .map(id -> id + " is not a voter")
              .orElse("there is no other voter that could take over"));
    } else {
      long deadline = server.nowNanos() + server.minElectionTimeoutNanos();
      current = Optional.of(new Transfer(request, target.get(), leadership.term(), deadline));
      sentTimeoutNow = false;
    }
  }

  /**
   * "The prior leader fully updates the target server's log", then "sends a TimeoutNow request".
   */
  void advance(LeaderState leadership) {
    current
        .filter(transfer -> transfer.term() == leadership.term())
        .ifPresent(transfer -> advance(leadership, transfer));
  }

  private void advance(LeaderState leadership, Transfer transfer) {
    Optional<FollowerProgress> target = leadership.progressOf(transfer.target());
    if (target.isEmpty()) {
      current = Optional.empty();
      decline(transfer.request(), transfer.target() + " has left the cluster");
    } else if (server.nowNanos() >= transfer.deadline()) {
      current = Optional.empty();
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
    mostUpToDate(leadership).ifPresent(target -> sendTimeoutNow(leadership, target));
  }

  /**
   * Asks a fully caught-up voter to start an election; {@code attempt} selects the voter
   * round-robin.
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
   * Sends TimeoutNow. The target may then campaign although its voters still hear this leader, so
   * the lease ends.
   */
  private void sendTimeoutNow(LeaderState leadership, NodeId target) {
    if (leadership.lease().isEnabled() && server.rules().endsLeaseAtTransfer()) {
      leadership.lease().end();
    }
    server.emit(new Effect.Send(target, new Message.TimeoutNow(leadership.term()), 0));
  }

  private Optional<NodeId> mostUpToDate(LeaderState leadership) {
    return leadership.followers().entrySet().stream()
        .filter(follower -> server.membership().voters().contains(follower.getKey()))
        .filter(follower -> server.isReachable(follower.getKey()))
        .max(Comparator.comparingLong(follower -> follower.getValue().matchIndex()))
        .map(Map.Entry::getKey);
  }

  /** Called when this server no longer leads in the given term. */
  void onStepDown(long term) {
    if (current.isPresent() && current.get().term() == term) {
      if (sentTimeoutNow) {
        unanswered = current;
      } else {
        decline(current.get().request(), "the leader lost its leadership before the transfer");
      }
    }
    if (current.isPresent() && server.rules().transferEndsOnStepDown()) {
      current = Optional.empty();
    }
  }

  /** Answers the operator once a leader is known, or after a timeout without one. */
  void answerOperator() {
    if (unanswered.isEmpty()) {
      return;
    }
    Transfer transfer = unanswered.get();
    if (server.leader().isPresent()) {
      unanswered = Optional.empty();
      answerOperator(transfer, server.leader().get());
    } else if (server.nowNanos() >= transfer.deadline() + server.maxElectionTimeoutNanos()) {
      unanswered = Optional.empty();
      server.emit(new Effect.Abandon(transfer.request(), Optional.empty()));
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
