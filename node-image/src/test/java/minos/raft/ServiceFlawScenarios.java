package minos.raft;

import static minos.raft.FlawScenario.ANNA;
import static minos.raft.FlawScenario.BERT;
import static minos.raft.FlawScenario.orInvariant;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.client.CallOutcome;
import minos.client.ClientCall;
import minos.client.ClientCore;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.kv.Command;
import minos.kv.Command.Change;
import minos.kv.Reply;
import minos.kv.StateMachine;
import minos.kv.StateQuery;
import minos.kv.StoredQueue;
import minos.node.NoOpReplicaIo;
import minos.node.replica.Replica;

/** Scenarios for flaws of sessions, outcomes and the state machine. */
final class ServiceFlawScenarios {
  private static final NodeId ME = new NodeId("me");
  private static final long MINUTE = 60_000_000_000L;
  private static final Command OPEN = new Command.OpenSession();

  private ServiceFlawScenarios() {}

  static Stream<FlawScenario> all() {
    return Stream.of(
        new FlawScenario(
            "CL03", ServiceFlawScenarios::replyAfterAMinuteOnThisClock, done(), none()),
        new FlawScenario("CL04", ServiceFlawScenarios::replyAfterExpiry, none(), done()),
        new FlawScenario(
            "CL06", ServiceFlawScenarios::outcomeAtTheLimit, "Indeterminate", "Rejected"),
        new FlawScenario(
            "CL08",
            ServiceFlawScenarios::repliesToRivals,
            swapped(true, false),
            swapped(true, true)),
        new FlawScenario(
            "CL09", ServiceFlawScenarios::replyToRetriedComparison, swapped(true), swapped(false)),
        new FlawScenario("CL10", ServiceFlawScenarios::replyToRetriedPop, value("a"), value("b")),
        new FlawScenario("CL12", ServiceFlawScenarios::rejectedOfTwoQuestions, 0L, 1L),
        new FlawScenario(
            "CM07", ServiceFlawScenarios::answerOfADeposedLeader, "Indeterminate", "Answered"),
        new FlawScenario("SM01", ServiceFlawScenarios::valueOnThisServer, value("v1"), value("v0")),
        new FlawScenario(
            "SM02",
            ServiceFlawScenarios::appliedOfAnUnreadableCommand,
            "committed EntryId[term=1, index=2] cannot be decoded",
            2L));
  }

  private static Reply done() {
    return new Reply.Done();
  }

  private static Reply none() {
    return new Reply.NoSession();
  }

  private static Reply value(String value) {
    return new Reply.Value(Optional.of(value));
  }

  private static List<Reply> swapped(boolean... matched) {
    List<Reply> replies = new ArrayList<>();
    for (boolean each : matched) {
      replies.add(new Reply.Swapped(each));
    }
    return replies;
  }

  private static Command in(long session, long sequence, Change change) {
    return new Command.InSession(session, sequence, 0, change);
  }

  // The state machine

  private static Object replyAfterExpiry(RaftRules rules) {
    StateMachine machine = new StateMachine(rules);
    machine.apply(1, OPEN);
    machine.advanceTimeTo(MINUTE);
    return machine.apply(2, in(1, 1, new Change.Put("k", "v")));
  }

  private static Object replyToRetriedComparison(RaftRules rules) {
    StateMachine machine = new StateMachine(rules);
    machine.apply(1, OPEN);
    machine.apply(2, in(1, 1, new Change.Put("k", "a")));
    machine.apply(3, in(1, 2, new Change.CompareAndSet("k", "a", "b")));
    return List.of(machine.apply(4, in(1, 2, new Change.CompareAndSet("k", "a", "b"))));
  }

  private static Object replyToRetriedPop(RaftRules rules) {
    StateMachine machine = new StateMachine(rules);
    machine.apply(1, OPEN);
    machine.apply(2, in(1, 1, new StoredQueue.Create("q")));
    machine.apply(3, in(1, 2, new StoredQueue.Push(1, "a")));
    machine.apply(4, in(1, 3, new StoredQueue.Push(1, "b")));
    machine.apply(5, in(1, 4, new StoredQueue.Pop(1)));
    return machine.apply(6, in(1, 4, new StoredQueue.Pop(1)));
  }

  // The replica: a cluster of one, or a leader of three whose commands do not commit

  private static final class Driven extends NoOpReplicaIo {
    private final List<ClientResponse> answers = new ArrayList<>();
    private final Replica replica;
    private final StateMachine machine;
    private long written;

    Driven(RaftRules rules, NodeId... others) {
      machine = new StateMachine(rules);
      RaftConfig config = SingleServer.config(others);
      replica = new Replica(new RaftCore(config, RecoveredState.EMPTY, rules, 0), machine, this);
      replica.tick(replica.nextDeadlineNanos());
      for (NodeId other : others) {
        replica.onMessage(other, Member.UNKNOWN_INCARNATION, new Message.PreVoteReply(0, true));
      }
      flush();
      for (NodeId other : others) {
        replica.onMessage(other, Member.UNKNOWN_INCARNATION, new Message.VoteReply(1, true));
      }
      flush();
    }

    void ask(long id, Command command) {
      replica.onRequest(new ClientRequest.Propose(id, command), answers::add);
    }

    void flush() {
      replica.onPersisted(written);
    }

    @Override
    public void persist(Effect.Write write) {
      written = write.number();
    }
  }

  private static Reply reply(ClientResponse response) {
    return response instanceof ClientResponse.Answered(long id, Reply reply) ? reply : none();
  }

  /** Both were taken up before the log had seen a minute pass, the second one replayed late. */
  private static Object replyAfterAMinuteOnThisClock(RaftRules rules) {
    Driven server = new Driven(rules);
    server.ask(1, OPEN);
    server.flush();
    server.ask(2, in(2, 1, new Change.Put("k", "v")));
    server.replica.tick(2 * MINUTE);
    server.flush();
    return reply(server.answers.getLast());
  }

  private static Object repliesToRivals(RaftRules rules) {
    Driven server = new Driven(rules);
    server.ask(1, OPEN);
    server.flush();
    server.ask(2, in(2, 1, new Change.Put("k", "a")));
    server.flush();
    server.ask(3, in(2, 2, new Change.CompareAndSet("k", "a", "b")));
    server.ask(4, in(2, 3, new Change.CompareAndSet("k", "a", "c")));
    server.flush();
    return server.answers.subList(2, 4).stream().map(ServiceFlawScenarios::reply).toList();
  }

  private static Object rejectedOfTwoQuestions(RaftRules rules) {
    Driven server = new Driven(rules);
    server.ask(1, OPEN);
    server.ask(2, OPEN);
    return server.answers.stream().filter(ClientResponse.Rejected.class::isInstance).count();
  }

  private static Object answerOfADeposedLeader(RaftRules rules) {
    Driven leader = new Driven(rules, ANNA, BERT);
    leader.ask(1, in(1, 1, new Change.Put("k", "v")));
    leader.replica.onMessage(
        ANNA,
        Member.UNKNOWN_INCARNATION,
        new Message.AppendRequest(2, EntryId.NONE, List.of(), 0, 0));
    return leader.answers.getLast().getClass().getSimpleName();
  }

  private static Object valueOnThisServer(RaftRules rules) {
    Driven server = new Driven(rules);
    server.ask(1, OPEN);
    server.flush();
    server.ask(2, in(2, 1, new Change.Put("k", "v1")));
    server.flush();
    return server.machine.query(new StateQuery.Get("k"));
  }

  private static Object appliedOfAnUnreadableCommand(RaftRules rules) {
    Entry noOp = new Entry(new EntryId(1, 1), Entry.Kind.NO_OP, Payload.EMPTY);
    Entry poison = SingleServer.entry(1, 2);
    Replica follower =
        new Replica(
            new RaftCore(SingleServer.config(ANNA, BERT), RecoveredState.EMPTY, rules, 0),
            new StateMachine(rules),
            new NoOpReplicaIo());
    return orInvariant(() -> {
      follower.onMessage(
          ANNA,
          Member.UNKNOWN_INCARNATION,
          new Message.AppendRequest(1, EntryId.NONE, List.of(noOp, poison), 2, 0));
      return follower.appliedIndex();
    });
  }

  // The client

  private static Object outcomeAtTheLimit(RaftRules rules) {
    List<CallOutcome> outcomes = new ArrayList<>();
    List<Long> ids = new ArrayList<>();
    ClientCore client = new ClientCore(List.of(ME), Duration.ofSeconds(1), rules, 1, 0);
    step(
        client,
        new ClientCore.Event.Call(1, new ClientCall.Change(new Change.Put("k", "v"))),
        ids,
        outcomes);
    ClientResponse opened = new ClientResponse.Answered(ids.getLast(), new Reply.SessionOpened(5));
    step(client, new ClientCore.Event.Received(ME, opened), ids, outcomes);
    step(client, new ClientCore.Event.Tick(1_000_000_000L), ids, outcomes);
    return outcomes.getLast().getClass().getSimpleName();
  }

  private static void step(
      ClientCore client, ClientCore.Event event, List<Long> ids, List<CallOutcome> outcomes) {
    client.step(
        event,
        effect -> {
          switch (effect) {
            case ClientCore.Effect.Send send -> ids.add(send.request().id());
            case ClientCore.Effect.Finish finish -> outcomes.add(finish.outcome());
          }
        });
  }
}
