package minos.fault.inject;

import java.util.List;
import java.util.Set;
import minos.cluster.ClockSetting;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.fault.NodeChange;

/** Makes the clocks of a node jump or run at another rate. */
final class ClockFaultInjector implements SingleNodeFaultInjector {
  @Override
  public Injected inject(Node node, NodeChange how) throws FaultNotInjected {
    if (!(how instanceof NodeChange.Clock(ClockSetting setting))) {
      throw how.refusal();
    }
    return new Injected(how, seen(node, setting));
  }

  @Override
  public List<String> heal(Node node, Set<String> still) throws FaultNotInjected {
    return seen(node, new ClockSetting.Right());
  }

  private static List<String> seen(Node node, ClockSetting setting) throws FaultNotInjected {
    return SingleNodeFaultInjector.named(node, node.clock().set(setting));
  }
}
