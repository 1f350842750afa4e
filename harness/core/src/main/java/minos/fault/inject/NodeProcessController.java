package minos.fault.inject;

import java.util.ArrayList;
import java.util.List;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.fault.FaultValue;
import minos.fault.NodeAction;

/** Changes the processes of several nodes, and collects the evidence of each change. */
final class NodeProcessController {
  private final List<String> changed = new ArrayList<>();
  private final List<String> evidence = new ArrayList<>();
  private FaultOutcome failures = FaultOutcome.healed(List.of());

  void changeIf(State broken, Node node, NodeAction act, State wanted) {
    try {
      State state = node.state();
      if (state == broken) {
        change(node, act, wanted);
      } else {
        evidence.add(node.name() + ": " + state);
      }
    } catch (FaultNotInjected e) {
      failures = failures.and(e);
    }
  }

  /** Records the state of a node without changing it. */
  void observe(Node node) {
    try {
      evidence.add(node.name() + ": " + node.state());
    } catch (FaultNotInjected e) {
      failures = failures.and(e);
    }
  }

  void change(Node node, NodeAction act, State wanted) {
    try {
      act.on(node);
      State state = node.state();
      if (state == wanted) {
        changed.add(node.name());
        evidence.add(node.name() + ": " + state);
      } else {
        failures =
            failures.and(new FaultNotInjected(node.name() + " is " + state + ", not " + wanted));
      }
    } catch (FaultNotInjected e) {
      failures = failures.and(e);
    }
  }

  FaultOutcome outcome() {
    return new FaultOutcome(
            new FaultValue.Nodes(List.copyOf(changed)), List.copyOf(evidence), List.of())
        .and(failures);
  }
}
