package minos.fault.inject;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import minos.cluster.Cluster;
import minos.cluster.DiskUse;
import minos.cluster.Node;
import minos.cluster.capability.HasPowerSupply;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultValue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A power loss of several nodes")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ProcessFaultInjectorTest {
  private record Recording(String name, List<String> calls, Optional<String> spared)
      implements Node, HasPowerSupply {
    @Override
    public boolean preparePowerLoss() {
      return calls.add("stall " + name);
    }

    @Override
    public void losePower() {
      kill();
    }

    @Override
    public void kill() {
      calls.add("kill " + name);
    }

    @Override
    public void start() {
      calls.add("start " + name);
    }

    /** The first node had a head start. */
    @Override
    public List<String> startGroup() {
      return name.equals("n1") ? List.of(name) : List.of("n2", "n3", "n4");
    }

    @Override
    public Restart beginStart() {
      start();
      return () -> calls.add("await " + name);
    }

    @Override
    public void pause() {
      calls.add("pause " + name);
    }

    @Override
    public void resume() {
      calls.add("resume " + name);
    }

    @Override
    public State state() {
      return calls.contains("kill " + name) && !calls.contains("start " + name)
          ? State.GONE
          : State.RUNNING;
    }

    @Override
    public Optional<DiskUse> diskUse() {
      return Optional.of(
          new DiskUse(
              "data",
              1,
              OptionalLong.of(0),
              0,
              List.of(),
              List.of(),
              spared,
              /* isOnlyPosix= */ false));
    }
  }

  @Test
  void stalls_all_disks_before_the_first_kill_and_is_not_effective_if_one_was_spared() {
    List<String> calls = new ArrayList<>();
    List<Node> nodes =
        List.of(
            new Recording("n1", calls, Optional.empty()),
            new Recording("n2", calls, Optional.of("its log")));

    FaultOutcome outcome =
        injector(nodes)
            .injectResolved(
                BuiltInFaultType.POWER_LOSS,
                new FaultValue.Nodes(List.of("n1", "n2")),
                new ActiveFaults(List.of()));

    assertEquals(
        List.of("stall n1", "stall n2", "resume n1", "resume n2", "kill n1", "kill n2"), calls);
    assertEquals(
        Optional.of("n2 lost nothing; Minos had to spare its log"),
        outcome.exposure().ineffectiveReason());
  }

  @Test
  void restarts_nodes_together_only_if_they_first_started_together() {
    List<String> calls = new ArrayList<>(List.of("kill n1", "kill n2", "kill n3", "kill n4"));
    List<Node> nodes =
        Stream.of("n1", "n2", "n3", "n4")
            .<Node>map(name -> new Recording(name, calls, Optional.empty()))
            .toList();

    FaultOutcome outcome = injector(nodes).heal("n3"::equals, Set.of());

    assertEquals(
        List.of("start n1", "await n1", "start n2", "start n4", "await n2", "await n4"),
        calls.subList(4, calls.size()));
    assertEquals(new FaultValue.Nodes(List.of("n1", "n2", "n4")), outcome.value());
  }

  private static ProcessFaultInjector injector(List<Node> nodes) {
    Cluster onlyNodes =
        (Cluster)
            Proxy.newProxyInstance(
                Cluster.class.getClassLoader(),
                new Class<?>[] {Cluster.class},
                (self, method, arguments) -> nodes);
    return new ProcessFaultInjector(onlyNodes, Node.State.GONE, Node::start);
  }
}
