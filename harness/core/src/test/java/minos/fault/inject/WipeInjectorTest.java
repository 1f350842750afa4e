package minos.fault.inject;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.cluster.Node;
import minos.fault.Fault;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A wiped node")
@DisplayNameGeneration(ReplaceUnderscores.class)
class WipeInjectorTest {
  private final SortedSet<String> voters = new TreeSet<>(Set.of("n1"));

  @Test
  void is_a_member_again_before_it_starts_if_the_store_demands_that() throws Exception {
    Node node = new StrictNode();
    Cluster cluster = new OneNodeCluster(node, Optional.empty(), Optional.of(new StrictMembers()));

    List<String> seen =
        new WipeInjector(new MembershipChangeRequester(cluster)).heal(node, Set.of());

    assertEquals(List.of("n1: RUNNING, voters [n1]"), seen);
  }

  @Test
  void that_is_slow_to_join_is_not_restarted_by_the_next_attempt_to_heal() throws Exception {
    StrictNode node = new StrictNode();
    Members members =
        new StrictMembers() {
          @Override
          public SortedSet<String> voters() {
            return node.isStarting ? new TreeSet<>() : voters;
          }
        };
    Cluster cluster = new OneNodeCluster(node, Optional.empty(), Optional.of(members));
    WipeInjector injector = new WipeInjector(new MembershipChangeRequester(cluster));
    assertThrows(FaultNotInjected.class, () -> injector.heal(node, Set.of()));

    node.isStarting = false;

    assertEquals(List.of("n1: RUNNING, voters [n1]"), injector.heal(node, Set.of()));
  }

  @Test
  void just_starts_if_the_store_has_no_membership_changes() throws Exception {
    Node node = new StrictNode();

    List<String> evidence =
        new WipeInjector(new MembershipChangeRequester(new OneNodeCluster(node)))
            .heal(node, Set.of());

    assertEquals(List.of("n1: RUNNING"), evidence);
  }

  @Test
  void stays_down_when_killed_nodes_are_restarted() throws Exception {
    Node node = new StrictNode();
    Cluster cluster = new OneNodeCluster(node, Optional.empty(), Optional.of(new StrictMembers()));
    Fault wipe = Fault.byLabel("wipe-one").orElseThrow();
    ActiveFaults active =
        new ActiveFaults(List.of(Fault.Resolved.fromStored(wipe, Map.of("n1", "wipe"))));

    FaultOutcome unused =
        new FaultInjector(cluster).heal(Fault.Family.KILL, active, anyNode -> false);

    assertEquals(Node.State.GONE, node.state());
  }

  /** Changes its members at once. */
  private class StrictMembers implements Members {
    @Override
    public SortedSet<String> voters() {
      return voters;
    }

    @Override
    public boolean mustJoinBeforeStart() {
      return true;
    }

    @Override
    public List<String> ask(List<Wish> wishes) {
      List<String> outcomes = new ArrayList<>();
      for (Wish wish : wishes) {
        boolean changed = wish instanceof Wish.Add ? voters.add("n1") : voters.remove("n1");
        outcomes.add(wish + ": " + changed);
      }
      return outcomes;
    }
  }

  /** Exits at its start if it is no member. */
  private final class StrictNode implements Node {
    private State state = State.GONE;
    private boolean isStarting;

    @Override
    public String name() {
      return "n1";
    }

    @Override
    public void start() throws FaultNotInjected {
      if (voters.isEmpty()) {
        throw new FaultNotInjected("n1 is not a member");
      }
      state = State.RUNNING;
      isStarting = true;
    }

    @Override
    public void kill() {
      state = State.GONE;
    }

    @Override
    public void pause() {}

    @Override
    public void resume() {}

    @Override
    public State state() {
      return state;
    }
  }
}
