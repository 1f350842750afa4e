package minos.raft;

import static minos.raft.FlawScenario.ANNA;
import static minos.raft.FlawScenario.BERT;
import static minos.raft.FlawScenario.CARL;
import static minos.raft.FlawScenario.LAST;
import static minos.raft.FlawScenario.append;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.bytes.MalformedBytesException;
import minos.kv.Command;
import minos.kv.Reply;
import minos.kv.SnapshotDecoder;
import minos.kv.SnapshotEncoder;
import minos.kv.StateMachine;
import minos.kv.StoredCounter;

/** Scenarios for flaws of snapshots and log compaction. */
final class SnapshotFlawScenarios {
  /** Every applied entry is one too many, and no tail is kept. */
  private static final CompactionSettings AT_ONCE = new CompactionSettings(1, 0, 4);

  private static final EntryId THIRD = new EntryId(3, 3);

  private SnapshotFlawScenarios() {}

  static Stream<FlawScenario> all() {
    return Stream.of(
        new FlawScenario("RP12", SnapshotFlawScenarios::firstSentOfLargeAndSmall, 2L, 3L),
        new FlawScenario("RP15", rules -> chunks(leaderOfCompactedLog(rules)), 1L, 0L),
        new FlawScenario(
            "SN01", SnapshotFlawScenarios::retryAfterRestore, amount(1), new Reply.NoSession()),
        new FlawScenario("SN02", rules -> takenAt(server(rules)).last(), LAST, new EntryId(3, 5)),
        new FlawScenario("SN05", SnapshotFlawScenarios::lastIndexAfterInstall, 3L, 5L),
        new FlawScenario("SN07", SnapshotFlawScenarios::votersAfterInstall, 4, 3),
        new FlawScenario("SN09", SnapshotFlawScenarios::compactionsWhileSnapshotIsWritten, 0, 1),
        new FlawScenario(
            "SN10", SnapshotFlawScenarios::appliedAfterRestart, List.of(3L), List.of(1L, 2L, 3L)),
        new FlawScenario("SN11", SnapshotFlawScenarios::chunksWithoutAnswer, 2L, 1L));
  }

  private static Reply amount(long amount) {
    return new Reply.Amount(amount);
  }

  private static Object firstSentOfLargeAndSmall(RaftRules rules) {
    SingleServer leader = SingleServer.leader(rules, ANNA, BERT);
    leader.receives(BERT, new Message.AppendReply(1, false, 0, 0));
    leader.steps(new Event.Proposed(1, new Payload(new byte[2000])));
    leader.steps(new Event.Proposed(2, new Payload(new byte[1])));
    leader.forgetEffects();
    leader.receives(BERT, new Message.AppendReply(1, true, 1, 0));
    return ((Message.AppendRequest) leader.sentTo(BERT).getFirst()).entries().getFirst().index();
  }

  /** All of its log is in a snapshot, and Bert, who is up, has nothing of it. */
  private static SingleServer leaderOfCompactedLog(RaftRules rules) {
    SingleServer leader =
        new SingleServer(RecoveredState.EMPTY, rules, SingleServer.config(ANNA, BERT).with(AT_ONCE))
            .takesOffice(ANNA, BERT);
    leader.persistAll();
    leader.receives(ANNA, new Message.AppendReply(1, true, 1, 0));
    leader.steps(new Event.SnapshotTaken(takenAt(leader), 10));
    leader.receives(BERT, new Message.AppendReply(1, false, 0, 0));
    return leader;
  }

  private static SnapshotMetadata takenAt(SingleServer server) {
    return server.of(Effect.TakeSnapshot.class).getLast().metadata();
  }

  private static long chunks(SingleServer leader) {
    return leader.of(Effect.SendChunk.class).size();
  }

  private static Object chunksWithoutAnswer(RaftRules rules) {
    SingleServer leader = leaderOfCompactedLog(rules);
    leader.tickAt(leader.nowNanos() / 1_000_000 + 350);
    return chunks(leader);
  }

  private static Object retryAfterRestore(RaftRules rules) {
    Command add = new Command.InSession(1, 1, 0, new StoredCounter.Add("c", 1));
    StateMachine machine = new StateMachine(rules);
    List<Reply> ignored =
        List.of(machine.apply(1, new Command.OpenSession()), machine.apply(2, add));
    return restored(machine, rules).apply(3, add);
  }

  private static StateMachine restored(StateMachine machine, RaftRules rules) {
    try {
      SnapshotDecoder restoring = new SnapshotDecoder(rules);
      SnapshotEncoder copy = machine.beginSnapshot();
      for (var piece = copy.nextChunk(100); piece.isPresent(); piece = copy.nextChunk(100)) {
        restoring.add(piece.get());
      }
      return restoring.finish();
    } catch (MalformedBytesException e) {
      throw new AssertionError(e);
    }
  }

  /** In term 3, with a log of the terms 1, 1, 2, 2, 2, all of which Anna says is committed. */
  private static SingleServer server(RaftRules rules) {
    SingleServer follower =
        new SingleServer(
            new RecoveredState(
                new TermAndVote(3, Optional.empty()), SingleServer.log(1, 1, 2, 2, 2)),
            rules,
            SingleServer.config(ANNA, BERT).with(AT_ONCE));
    follower.receives(ANNA, append(3, LAST, 5));
    return follower;
  }

  private static Object compactionsWhileSnapshotIsWritten(RaftRules rules) {
    return server(rules).of(Effect.Compact.class).size();
  }

  /** A whole snapshot arrives whose last entry is not the one in the follower's log. */
  private static SingleServer installed(RaftRules rules) {
    SingleServer follower = FlawScenario.server(rules);
    SnapshotMetadata mark =
        new SnapshotMetadata(
            THIRD, Membership.of(List.of(ANNA, BERT, CARL, follower.core().status().self())));
    SnapshotChunk chunk = SnapshotChunk.of(0, new Payload(new byte[9]), true);
    follower.receives(ANNA, new Message.InstallRequest(3, mark, chunk, 0));
    follower.steps(new Event.SnapshotReceived(mark, 9));
    return follower;
  }

  private static Object lastIndexAfterInstall(RaftRules rules) {
    return installed(rules).core().status().log().lastIndex();
  }

  private static Object votersAfterInstall(RaftRules rules) {
    return installed(rules).core().status().membership().voters().size();
  }

  private static Object appliedAfterRestart(RaftRules rules) {
    Membership members = Membership.of(List.of(ANNA, BERT, new NodeId("me")));
    SnapshotMetadata mark = new SnapshotMetadata(new EntryId(1, 2), members);
    RecoveredState durable =
        new RecoveredState(
            new TermAndVote(3, Optional.empty()),
            Optional.of(mark),
            SingleServer.log(1, 1, 2, 2, 2),
            0);
    SingleServer follower = new SingleServer(durable, rules, ANNA, BERT);
    follower.receives(ANNA, append(3, LAST, 3));
    return follower.of(Effect.Apply.class).stream().map(apply -> apply.entry().index()).toList();
  }
}
