package minos.fault.inject;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.cluster.CustomFaults;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.fault.BuiltInFaultType;
import minos.fault.CustomFaultType;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.target.AutomaticTargetNodes;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A fault that the store defines")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CustomFaultInjectorTest {
  private static final FaultType COMPACT = new CustomFaultType("compact");
  private static final ActiveFaults NONE = new ActiveFaults(List.of());

  private final Commands commands = new Commands();
  private final CustomFaultInjector injector =
      new CustomFaultInjector(new OneNodeCluster(node(), Optional.of(commands)));

  @Test
  void is_proven_by_what_its_command_shows() {
    FaultOutcome outcome =
        injector.injectResolved(COMPACT, new FaultValue.Nodes(List.of("n1")), NONE);

    assertEquals(List.of("compacted"), outcome.evidence());
    assertEquals(List.of(), outcome.errors());
  }

  @Test
  void has_no_evidence_if_its_command_fails_and_is_healed_all_the_same() {
    commands.failure = Optional.of("exit code 1");

    FaultOutcome outcome =
        injector.injectResolved(COMPACT, new FaultValue.Nodes(List.of("n1")), NONE);
    FaultOutcome healed = injector.heal(NONE);

    assertEquals(List.of(), outcome.evidence());
    assertEquals(List.of("exit code 1"), outcome.errors());
    assertEquals(List.of("compact"), commands.healed);
    assertEquals(List.of(), healed.errors());
  }

  /** As in a run whose final healing begins with the processes. */
  @Test
  void is_healed_together_with_a_fault_that_keeps_its_node_down() {
    Fault kill = new Fault.OnNodes(BuiltInFaultType.KILL, AutomaticTargetNodes.ONE);
    ActiveFaults killed = new ActiveFaults(List.of(Fault.Resolved.fromStored(kill, List.of("n1"))));
    FaultOutcome ignored =
        injector.injectResolved(COMPACT, new FaultValue.Nodes(List.of("n1")), NONE);

    assertEquals(List.of(), injector.heal(killed).errors());
    assertEquals(List.of(), injector.healDelayed(killed).evidence());
    assertEquals(List.of(), commands.healed);

    assertEquals(List.of("healed"), injector.healDelayed(NONE).evidence());
    assertEquals(List.of("compact"), commands.healed);
    assertEquals(List.of(), injector.healDelayed(NONE).evidence());
  }

  /** A node that is running. */
  private static Node node() {
    return (Node)
        Proxy.newProxyInstance(
            Node.class.getClassLoader(),
            new Class<?>[] {Node.class},
            (proxy, method, arguments) ->
                method.getName().equals("state") ? Node.State.RUNNING : "n1");
  }

  private static final class Commands implements CustomFaults {
    private final List<String> healed = new ArrayList<>();
    private Optional<String> failure = Optional.empty();

    @Override
    public Evidence inject(String fault, Node node) throws FaultNotInjected {
      if (failure.isPresent()) {
        throw new FaultNotInjected(failure.get());
      }
      return new Evidence(List.of("compacted"));
    }

    @Override
    public Evidence heal(String fault, Node node) {
      healed.add(fault);
      return new Evidence(List.of("healed"));
    }
  }
}
