package minos.raft;

import static minos.raft.FlawScenario.ANNA;
import static minos.raft.FlawScenario.BERT;
import static minos.raft.FlawScenario.CARL;
import static minos.raft.FlawScenario.DORA;
import static minos.raft.FlawScenario.server;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.kv.Command;
import minos.kv.Reply;
import minos.kv.StateMachine;
import minos.kv.StateQuery;

/** Scenarios for flaws of reads and of clients' commands. */
final class ClientFlawScenarios {
  private ClientFlawScenarios() {}

  static Stream<FlawScenario> all() {
    return Stream.of(
        new FlawScenario("RD01", rules -> servedAt(asked(rules)), List.of(), List.of(1L)),
        new FlawScenario("RD02", ClientFlawScenarios::roundsBeforeTheNoOpIsCommitted, 0L, 1L),
        new FlawScenario("RD04", rules -> servedAfterRound(0, rules), List.of(), List.of(1L)),
        new FlawScenario("RD06", ClientFlawScenarios::servedWithTwoOfFive, List.of(), List.of(1L)),
        new FlawScenario("RD07", rules -> servedAfterRound(1, rules), List.of(1L), List.of(0L)),
        new FlawScenario("RD08", ClientFlawScenarios::servedByTheMargin, List.of(), List.of(1L)),
        new FlawScenario(
            "RD10", ClientFlawScenarios::servedAfterTimeoutNow, List.of(), List.of(1L)),
        new FlawScenario("CL13", ClientFlawScenarios::refusalsWithoutLeader, 0, 1),
        new FlawScenario("RD12", ClientFlawScenarios::servedByAFollower, List.of(), List.of(0L)),
        new FlawScenario(
            "CL01", ClientFlawScenarios::valueAfterRetry, value("other"), value("mine")));
  }

  private static Reply value(String value) {
    return new Reply.Value(Optional.of(value));
  }

  /** A leader of term 1 that has committed its no-op, and was then asked to read. */
  private static SingleServer asked(RaftRules rules, NodeId... more) {
    NodeId[] others = Stream.concat(Stream.of(ANNA, BERT), Stream.of(more)).toArray(NodeId[]::new);
    SingleServer leader = SingleServer.leader(rules, others);
    leader.persistAll();
    leader.receives(ANNA, new Message.AppendReply(1, true, 1, 0));
    leader.receives(BERT, new Message.AppendReply(1, true, 1, 0));
    leader.steps(new Event.ReadRequested(7));
    return leader;
  }

  private static List<Long> servedAt(SingleServer server) {
    return server.of(Effect.ServeRead.class).stream().map(Effect.ServeRead::readIndex).toList();
  }

  private static Object roundsBeforeTheNoOpIsCommitted(RaftRules rules) {
    SingleServer leader = SingleServer.leader(rules, ANNA, BERT);
    leader.steps(new Event.ReadRequested(7));
    return leader.sentTo(ANNA).stream()
        .filter(message -> message instanceof Message.AppendRequest append && append.round() > 0)
        .count();
  }

  private static Object servedAfterRound(long round, RaftRules rules) {
    SingleServer leader = asked(rules);
    leader.receives(BERT, new Message.AppendReply(1, true, 1, round));
    return servedAt(leader);
  }

  private static Object servedWithTwoOfFive(RaftRules rules) {
    SingleServer leader = asked(rules, CARL, DORA);
    leader.receives(CARL, new Message.AppendReply(1, true, 1, 1));
    return servedAt(leader);
  }

  /** Between a timeout less the drift and a whole one after the last heartbeat. */
  private static Object servedByTheMargin(RaftRules rules) {
    SingleServer leader = withLease(rules);
    leader.passes(250);
    leader.steps(new Event.ReadRequested(7));
    return servedAt(leader);
  }

  private static Object servedAfterTimeoutNow(RaftRules rules) {
    SingleServer leader = withLease(rules);
    leader.steps(new Event.TransferRequested(1, Optional.of(ANNA)));
    leader.steps(new Event.ReadRequested(7));
    return servedAt(leader);
  }

  /** With a drift of one half; its first heartbeat has just been sent and answered. */
  private static SingleServer withLease(RaftRules rules) {
    SingleServer leader = SingleServer.leaderWithLease(0.5, rules, ANNA, BERT);
    leader.persistAll();
    leader.passes(50);
    leader.receives(ANNA, new Message.AppendReply(1, true, 1, 1));
    return leader;
  }

  private static Object refusalsWithoutLeader(RaftRules rules) {
    SingleServer server = server(rules);
    server.steps(new Event.ReadRequested(7));
    return server.of(Effect.Reject.class).size();
  }

  private static Object servedByAFollower(RaftRules rules) {
    SingleServer follower = server(rules);
    follower.steps(new Event.ReadRequested(7));
    return servedAt(follower);
  }

  private static Object valueAfterRetry(RaftRules rules) {
    StateMachine machine = new StateMachine(rules);
    machine.apply(1, new Command.OpenSession());
    machine.apply(2, new Command.OpenSession());
    Command mine = new Command.InSession(1, 1, 0, new Command.Change.Put("k", "mine"));
    Command other = new Command.InSession(2, 1, 0, new Command.Change.Put("k", "other"));
    machine.apply(3, mine);
    machine.apply(4, other);
    machine.apply(5, mine);
    return machine.query(new StateQuery.Get("k"));
  }
}
