package minos.node.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.client.ClusterAdminRequest;
import minos.client.ClusterView;
import minos.kv.Command;
import minos.kv.Reply;
import minos.kv.StateQuery;
import minos.kv.TimestampedCommand;
import minos.node.replica.PendingRequests.PendingRequest;
import minos.raft.Effect;
import minos.raft.Event;
import minos.raft.MembershipChange;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.RaftRules;

/**
 * Passes client requests to the Raft core, and sends exactly one response to each. A read waits
 * here until its read index is applied (Raft dissertation §6.4).
 */
final class ClientRequestHandler {
  private final RaftCore core;
  private final RaftRules rules;
  private final AppliedState state;
  private final PendingRequests pending = new PendingRequests();
  private final List<Effect.ServeRead> waitingReads = new ArrayList<>();

  ClientRequestHandler(RaftCore core, AppliedState state) {
    this.core = core;
    this.rules = core.rules();
    this.state = state;
  }

  /** The number of pending requests. */
  int pendingCount() {
    return pending.size();
  }

  /**
   * Accepts a request.
   *
   * @param nowNanos this server's time
   * @return the event for the core; empty if the request was rejected because too many are pending
   */
  Optional<Event> accept(ClientRequest request, Consumer<ClientResponse> callback, long nowNanos) {
    if (pending.size() >= rules.maxPendingRequests(Replica.MAX_PENDING_REQUESTS)) {
      callback.accept(new ClientResponse.Rejected(request.id(), /* leader= */ Optional.empty()));
      return Optional.empty();
    }
    long requestNumber = pending.add(new PendingRequest(request, callback, predictReply(request)));
    return Optional.of(
        switch (request) {
          case ClientRequest.Propose(long ignored, Command command) ->
              new Event.Proposed(
                  requestNumber,
                  new TimestampedCommand(state.clusterTimeAt(nowNanos), command).encode());
          case ClientRequest.Read read ->
              new Event.ReadRequested(requestNumber, /* allowsFollower= */ read.anywhere());
          case ClientRequest.Administer(long ignored, ClusterAdminRequest adminRequest) ->
              toEvent(requestNumber, adminRequest);
        });
  }

  private static Event toEvent(long requestNumber, ClusterAdminRequest adminRequest) {
    return switch (adminRequest) {
      case ClusterAdminRequest.Members() ->
          new Event.ReadRequested(requestNumber, /* allowsFollower= */ false);
      case ClusterAdminRequest.Change(MembershipChange change) ->
          new Event.MembershipProposed(requestNumber, change);
      case ClusterAdminRequest.Transfer(Optional<NodeId> target) ->
          new Event.TransferRequested(requestNumber, target);
    };
  }

  /**
   * Predicts the reply to a command, for planted flaws (deliberate bugs) that answer with a guess.
   */
  private Optional<Reply> predictReply(ClientRequest request) {
    boolean hasPlantedFlaw = !rules.stopsOnViolation();
    return hasPlantedFlaw && request instanceof ClientRequest.Propose(long ignored, Command command)
        ? state.machine().predictReply(command)
        : Optional.empty();
  }

  // Reads

  /**
   * Serves a confirmed read now, or queues it until its read index is applied.
   *
   * @param isStateReady whether the state machine is available now
   */
  void serveOrQueue(Effect.ServeRead read, boolean isStateReady) {
    if (read.readIndex() <= state.lastApplied() && isStateReady) {
      serve(read);
    } else {
      waitingReads.add(read);
    }
  }

  /** Answers the reads whose index was applied; the state machine must be available. */
  void serveDueReads() {
    waitingReads.removeIf(read -> {
      boolean due = read.readIndex() <= state.lastApplied();
      if (due) {
        serve(read);
      }
      return due;
    });
  }

  private void serve(Effect.ServeRead read) {
    Optional<ClientRequest> request = pending.find(read.request()).map(PendingRequest::request);
    if (request.isPresent()
        && request.get()
            instanceof ClientRequest.Read(long id, StateQuery query, var allowsFollower)) {
      Reply reply = state.machine().query(query);
      pending.answer(read.request(), waiting -> new ClientResponse.Answered(id, reply));
    } else { // the only other read is the admin request for the members
      answerAdminOk(read.request());
    }
  }

  // Answers

  void onExecuted(long requestNumber, Reply reply) {
    pending.answer(requestNumber, waiting -> waiting.successResponse(reply, rules));
  }

  /**
   * Answers a pending request.
   *
   * @param response builds the response from the client's request id
   */
  void answer(long requestNumber, LongFunction<ClientResponse> response) {
    pending.answer(requestNumber, waiting -> response.apply(waiting.request().id()));
  }

  /** Reports to the client that the outcome of the request is unknown. */
  void answerUnknown(long requestNumber, Optional<NodeId> leader) {
    pending.answer(requestNumber, waiting -> waiting.abandonedResponse(leader, rules));
  }

  /** Answers a successful admin request with the cluster's current state. */
  void answerAdminOk(long requestNumber) {
    RaftCore.Status status = core.status();
    ClusterView cluster = new ClusterView(status.leader(), status.term(), status.membership());
    answer(requestNumber, id -> new ClientResponse.Administered(id, cluster));
  }
}
