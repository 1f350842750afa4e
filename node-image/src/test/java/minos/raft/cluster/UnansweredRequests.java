package minos.raft.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.client.ClusterAdminRequest;
import minos.client.ClusterView;
import minos.invariant.LivenessChecker;
import minos.invariant.PropertyViolationError;
import minos.invariant.SafetyChecker;
import minos.kv.Command;
import minos.kv.Reply;
import minos.kv.StateQuery;
import minos.kv.TimestampedCommand;
import minos.raft.Effect;
import minos.raft.Event;
import minos.raft.Membership;
import minos.raft.MembershipChange;
import minos.raft.NodeId;
import minos.raft.Payload;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.raft.Role;

/** The requests of clients that one server has not answered yet. */
final class UnansweredRequests {
  /**
   * A request.
   *
   * @param foreseen the predicted reply, for flawed servers
   * @param floor index that a read must see at least
   * @param at time of arrival by the server's monotonic clock
   */
  private record Asked(
      int client,
      int process,
      ClientRequest request,
      Optional<Reply> foreseen,
      long floor,
      long at) {}

  private record Waiting(Effect.ServeRead read, Asked asked) {}

  private final RandomClusterServer server;
  private final RaftRules rules;
  private final SafetyChecker oracle;
  private final LivenessChecker watch;
  private final RandomClusterServer.SimulatedIo surroundings;
  private final List<Waiting> reads = new ArrayList<>();
  private final Map<Long, Asked> open = new HashMap<>();
  private final Set<Long> taken = new HashSet<>();
  private long lastNumber;

  UnansweredRequests(
      RandomClusterServer server,
      RaftRules rules,
      SafetyChecker oracle,
      LivenessChecker watch,
      RandomClusterServer.SimulatedIo surroundings) {
    this.server = server;
    this.rules = rules;
    this.oracle = oracle;
    this.watch = watch;
    this.surroundings = surroundings;
  }

  void crash() {
    reads.clear();
    open.clear();
  }

  /** The number of requests without an answer; tests check that none remains. */
  int open() {
    return open.size();
  }

  void ask(int client, int process, ClientRequest request) {
    if (open.size() >= rules.maxPendingRequests(Integer.MAX_VALUE)) {
      watch.onOverloadRejection(open.size());
    }
    long number = ++lastNumber;
    open.put(
        number,
        new Asked(
            client,
            process,
            request,
            foreseen(request),
            oracle.commitChecker().acknowledgedIndex(),
            server.monotonicNanos()));
    switch (request) {
      case ClientRequest.Propose(long ignored, Command command) -> propose(number, command);
      case ClientRequest.Read(long ignored, StateQuery query, boolean anywhere) ->
          server.step(new Event.ReadRequested(number, anywhere));
      case ClientRequest.Administer(long ignored, ClusterAdminRequest wish) ->
          server.step(
              switch (wish) {
                case ClusterAdminRequest.Members() -> new Event.ReadRequested(number);
                case ClusterAdminRequest.Change(MembershipChange change) ->
                    new Event.MembershipProposed(number, change);
                case ClusterAdminRequest.Transfer(Optional<NodeId> target) -> {
                  watch.leaderChecker().onTransferRequested(server);
                  yield new Event.TransferRequested(number, target);
                }
              });
    }
  }

  private Optional<Reply> foreseen(ClientRequest request) {
    boolean isNeeded = rules.reportsSuccessWhenDeposed() || !rules.answersWhatWasExecuted();
    return isNeeded && request instanceof ClientRequest.Propose(long ignored, Command command)
        ? server.machine().predictReply(command)
        : Optional.empty();
  }

  private void propose(long number, Command command) {
    RaftCore.Status before = server.status().orElseThrow();
    boolean alone = server.isUpToDate();
    Payload stamped = new TimestampedCommand(surroundings.clusterNanos(), command).encode();
    server.step(new Event.Proposed(number, stamped));
    RaftCore.Status after = server.status().orElseThrow();
    if (alone && server.hasTakenUp(stamped, before.log().lastIndex())) {
      taken.add(number);
    } else if (alone && server.isUpToDate() && after.role() == Role.LEADER) {
      watch.leaderChecker().onCommandRejected(server);
    }
  }

  /** A command was applied that this server may have proposed. */
  void applied(Effect.Apply apply, Reply reply) {
    apply
        .request()
        .ifPresent(number -> {
          oracle.commitChecker().onAcknowledged(apply.entry().index());
          Asked asked = take(number);
          Reply given = rules.answersWhatWasExecuted() ? reply : asked.foreseen().orElse(reply);
          PropertyViolationError.throwUnless(
              given.equals(reply), "Answers", given, "instead of", reply);
          respond(asked, new ClientResponse.Answered(asked.request().id(), given));
        });
  }

  void serve(Effect.ServeRead read) {
    Asked asked = take(read.request());
    watch.leaderChecker().onReadServed(server, asked.at());
    reads.add(new Waiting(read, asked));
  }

  /** Answers the reads whose index has been applied. */
  void serveReads(long applied) {
    Iterator<Waiting> waiting = reads.iterator();
    while (waiting.hasNext()) {
      Waiting next = waiting.next();
      if (next.read().readIndex() <= applied) {
        waiting.remove();
        Asked asked = next.asked();
        oracle.commitChecker().onRead(server.id, asked.floor(), next.read().readIndex(), applied);
        respond(
            asked,
            asked.request()
                    instanceof ClientRequest.Read(long id, StateQuery query, boolean anywhere)
                ? new ClientResponse.Answered(id, server.machine().query(query))
                : cluster(asked));
      }
    }
  }

  void refused(Effect.Reject reject) {
    PropertyViolationError.throwUnless(
        !taken.contains(reject.request()), "Outcomes", reject, "is in the log, but rejected");
    Asked asked = take(reject.request());
    respond(asked, new ClientResponse.Rejected(asked.request().id(), reject.leader()));
  }

  void abandoned(Effect.Abandon abandon) {
    Asked asked = take(abandon.request());
    PropertyViolationError.throwUnless(
        !rules.reportsSuccessWhenDeposed() || asked.foreseen().isEmpty(),
        "Outcomes",
        abandon,
        "is answered with",
        asked.foreseen());
    respond(asked, new ClientResponse.Indeterminate(asked.request().id(), abandon.leader()));
  }

  void declined(Effect.Decline decline) {
    Asked asked = take(decline.request());
    respond(asked, new ClientResponse.Declined(asked.request().id(), decline.why()));
  }

  void confirmed(Effect.Confirm confirm) {
    Asked asked = take(confirm.request());
    if (asked.request()
        instanceof
        ClientRequest.Administer(long ignored, ClusterAdminRequest.Change(MembershipChange done))) {
      Membership now = server.membership();
      PropertyViolationError.throwUnless(
          now.voters().containsAll(done.voters().keySet())
              && now.members().keySet().containsAll(done.learners().keySet())
              && Collections.disjoint(now.all(), done.leaving())
              && !now.isJoint(),
          "A confirmed change is done",
          done,
          now);
    }
    respond(asked, cluster(asked));
  }

  private ClientResponse cluster(Asked asked) {
    RaftCore.Status status = server.status().orElseThrow();
    return new ClientResponse.Administered(
        asked.request().id(), new ClusterView(status.leader(), status.term(), status.membership()));
  }

  private Asked take(long number) {
    Asked asked = open.remove(number);
    if (asked == null) {
      throw new PropertyViolationError("Effects", "request " + number + " answered twice");
    }
    return asked;
  }

  private void respond(Asked asked, ClientResponse response) {
    surroundings.respond(server.id, asked.client(), asked.process(), response);
  }
}
