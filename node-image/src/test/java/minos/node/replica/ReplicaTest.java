package minos.node.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.kv.Command;
import minos.kv.Reply;
import minos.kv.StateMachine;
import minos.kv.StateQuery;
import minos.node.NoOpReplicaIo;
import minos.raft.Effect;
import minos.raft.EntryId;
import minos.raft.Event;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftConfig;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.raft.RecoveredState;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A replica")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ReplicaTest {
  private static final NodeId N1 = new NodeId("n1");
  private static final NodeId N2 = new NodeId("n2");
  private static final NodeId N3 = new NodeId("n3");
  private static final long SECOND = 1_000_000_000L;

  private final List<Message> sent = new ArrayList<>();
  private final List<Effect.Write> writes = new ArrayList<>();
  private final List<ClientResponse> answers = new ArrayList<>();
  private final List<EntryId> givenUp = new ArrayList<>();
  private boolean busy;

  @Test
  void sends_a_vote_only_after_term_and_vote_are_durable() {
    Replica replica = replica(N1, N2, N3);

    replica.onMessage(N2, 1, new Message.VoteRequest(1, EntryId.NONE, false));
    List<Message> before = List.copyOf(sent);
    replica.onPersisted(writes.getLast().number());

    assertEquals(List.of(), before);
    assertEquals(List.of(new Message.VoteReply(1, true)), sent);
  }

  /** A leader tries again several times a second, and a disk may stay full for days. */
  @Test
  void reports_once_that_the_disk_is_too_full_for_its_leaders_snapshot() {
    Replica replica = replica(N1, N2, N3);
    EntryId one = new EntryId(1, 10);
    EntryId other = new EntryId(1, 20);

    for (EntryId snapshot : List.of(one, one, one, other)) {
      replica.onSnapshotEvent(new Event.ChunksLost(snapshot, "no room"));
    }

    assertEquals(List.of(one, other), givenUp);
  }

  @Test
  void answers_a_command_and_a_read_once_they_are_committed_and_applied() {
    Replica replica = leaderOfItself();

    replica.onRequest(new ClientRequest.Propose(7, new Command.OpenSession()), answers::add);
    List<ClientResponse> before = List.copyOf(answers);
    replica.onPersisted(writes.getLast().number());
    replica.onRequest(new ClientRequest.Read(8, new StateQuery.Get("x")), answers::add);

    assertEquals(List.of(), before);
    assertEquals(
        List.of(
            new ClientResponse.Answered(7, new Reply.SessionOpened(2)),
            new ClientResponse.Answered(8, new Reply.Value(Optional.empty()))),
        answers);
    assertEquals(2, replica.appliedIndex());
  }

  @Test
  void delays_committed_entries_while_the_state_machine_is_busy() {
    Replica replica = leaderOfItself();
    busy = true;

    replica.onRequest(new ClientRequest.Propose(7, new Command.OpenSession()), answers::add);
    replica.onPersisted(writes.getLast().number());
    replica.onRequest(new ClientRequest.Read(8, new StateQuery.Get("x")), answers::add);
    List<ClientResponse> before = List.copyOf(answers);
    assertTrue(replica.hasUnappliedEntries());
    busy = false;
    replica.runPostponed();

    assertEquals(List.of(), before);
    assertEquals(
        List.of(
            new ClientResponse.Answered(7, new Reply.SessionOpened(2)),
            new ClientResponse.Answered(8, new Reply.Value(Optional.empty()))),
        answers);
  }

  @Test
  void rejects_what_it_cannot_lead_when_no_leader_shows_up() {
    Replica replica = replica(N1, N2, N3);

    replica.onRequest(new ClientRequest.Propose(7, new Command.OpenSession()), answers::add);
    List<ClientResponse> before = List.copyOf(answers);
    replica.tick(SECOND);

    assertEquals(List.of(), before);
    assertEquals(List.of(new ClientResponse.Rejected(7, Optional.empty())), answers);
  }

  @Test
  void rejects_requests_beyond_its_limit_of_pending_ones() {
    Replica replica = leaderOfItself();
    for (int i = 0; i < Replica.MAX_PENDING_REQUESTS; i++) {
      replica.onRequest(new ClientRequest.Propose(i, new Command.OpenSession()), answers::add);
    }
    List<ClientResponse> before = List.copyOf(answers);

    replica.onRequest(new ClientRequest.Propose(-1, new Command.OpenSession()), answers::add);

    assertEquals(List.of(), before);
    assertEquals(List.of(new ClientResponse.Rejected(-1, Optional.empty())), answers);
  }

  private Replica leaderOfItself() {
    Replica replica = replica(N1);
    replica.tick(replica.nextDeadlineNanos());
    replica.onPersisted(writes.getLast().number());
    replica.onPersisted(writes.getLast().number());
    assertEquals(1, replica.appliedIndex(), "the entry that opens the term");
    assertTrue(replica.nextDeadlineNanos() > 0);
    return replica;
  }

  private Replica replica(NodeId... servers) {
    RaftConfig config = RaftConfig.of(N1, List.of(servers), 1);
    return new Replica(
        new RaftCore(config, RecoveredState.EMPTY, RaftRules.OF_THE_PAPER, 0),
        new StateMachine(RaftRules.OF_THE_PAPER),
        new NoOpReplicaIo() {
          @Override
          public void send(NodeId to, Message message) {
            sent.add(message);
          }

          @Override
          public void persist(Effect.Write write) {
            writes.add(write);
          }

          @Override
          public boolean isStateMachineBusy() {
            return busy;
          }

          @Override
          public ReplicaListener listener() {
            return new ReplicaListener() {
              @Override
              public void snapshotFailed(EntryId last, String why) {
                givenUp.add(last);
              }
            };
          }
        });
  }
}
