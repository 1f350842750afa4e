package minos.invariant;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.invariant.StoreModel.StateMachineModel;
import minos.raft.EntryId;
import minos.raft.Event;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.Role;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The checker of leaders")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LeaderCheckerTest {
  private static final long SECOND = 1_000_000_000;
  private static final NodeId N1 = new NodeId("n1");
  private static final NodeId N2 = new NodeId("n2");
  private static final Membership MEMBERS = Membership.of(List.of(N1, N2));

  private final TimingAssumptions timing = new TimingAssumptions(0, false, 0);
  private final LivenessChecker checker =
      new LivenessChecker(new SafetyChecker(Map.of(), new StateMachineModel()), timing);

  @Test
  void objects_to_a_read_that_was_confirmed_before_it_was_asked() {
    confirm(leader(1, SECOND));
    ask(leader(1, 2 * SECOND));

    assertThrows(PropertyViolationError.class, () -> answer(leader(1, 3 * SECOND)));
  }

  @Test
  void accepts_a_read_that_was_confirmed_after_it_was_asked() {
    ask(leader(1, SECOND));
    confirm(leader(1, 2 * SECOND));

    assertDoesNotThrow(() -> answer(leader(1, 3 * SECOND)));
  }

  @Test
  void forgets_reads_from_before_a_restart_since_the_clock_begins_anew() {
    ask(leader(1, 9 * SECOND));

    checker.onStart(leader(2, 0));
    ask(leader(2, SECOND));
    confirm(leader(2, 2 * SECOND));

    assertDoesNotThrow(() -> answer(leader(2, 3 * SECOND)));
  }

  @Test
  void counts_a_read_from_its_first_request_even_if_the_asking_server_restarts() {
    ask(leader(1, SECOND));
    confirm(leader(1, 2 * SECOND));

    checker.onStart(new Server(N2, 1, 0));
    ask(leader(1, 3 * SECOND)); // the network has duplicated the request

    assertDoesNotThrow(() -> answer(leader(1, 4 * SECOND)));
  }

  private void ask(Server leader) {
    receive(leader, new Message.ReadIndexRequest(leader.term(), 7));
  }

  /** The other server responds to a heartbeat. */
  private void confirm(Server leader) {
    long round = leader.monotonicNanos();
    Message heartbeat = new Message.AppendRequest(leader.term(), EntryId.NONE, List.of(), 0, round);
    checker.leaderChecker().onSent(leader, heartbeat);
    receive(leader, new Message.AppendReply(leader.term(), true, 0, round));
  }

  private void receive(Server leader, Message message) {
    checker.leaderChecker().beforeReceive(leader, new Event.Received(N2, 0, message));
  }

  private void answer(Server leader) {
    checker.leaderChecker().onReadIndexSent(leader, N2, 7);
  }

  private static Server leader(long term, long monotonic) {
    return new Server(N1, term, monotonic);
  }

  /** A server that leads, at a time of its own clock. */
  private record Server(NodeId id, long term, long monotonicNanos) implements ObservedServer {
    @Override
    public ServerIncarnation incarnation() {
      return new ServerIncarnation(id, 1);
    }

    @Override
    public RaftCore.Status raftStatus() {
      return new RaftCore.Status(
          id, term, Role.LEADER, Optional.of(id), 0, new RaftCore.LogExtent(0, 1, 0), MEMBERS);
    }

    @Override
    public Membership membership() {
      return MEMBERS;
    }

    @Override
    public Membership initialMembership() {
      return MEMBERS;
    }

    @Override
    public PersistentState disk() {
      throw new UnsupportedOperationException();
    }
  }
}
