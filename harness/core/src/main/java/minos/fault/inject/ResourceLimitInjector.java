package minos.fault.inject;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Node.State;
import minos.cluster.Resources;
import minos.fault.NodeChange;

/** Limits the CPU or memory of a node. */
final class ResourceLimitInjector implements SingleNodeFaultInjector {
  @Override
  public Injected inject(Node node, NodeChange how) throws FaultNotInjected {
    Evidence evidence;
    if (how instanceof NodeChange.CpuLimit(BigDecimal share)) {
      evidence = node.resources().limitCpu(share.doubleValue());
    } else if (how instanceof NodeChange.MemoryLimit(long bytes)) {
      node.mayEnd(true); // the kernel kills a process that needs more
      evidence = node.resources().limitMemory(bytes);
    } else {
      throw how.refusal();
    }
    return new Injected(how, SingleNodeFaultInjector.named(node, evidence));
  }

  @Override
  public List<String> heal(Node node, Set<String> still) throws FaultNotInjected {
    List<String> seen = free(node);
    if (node.state() == State.GONE) {
      // Only without the limit, which might kill it again at once.
      node.start();
      seen = free(node);
    }
    node.mayEnd(false);
    return seen;
  }

  private static List<String> free(Node node) throws FaultNotInjected {
    Resources resources = node.resources();
    List<String> seen = new ArrayList<>(SingleNodeFaultInjector.named(node, resources.limitCpu(1)));
    if (resources.limitsMemory()) {
      seen.addAll(resources.limitMemory(-1).observations());
    }
    return seen;
  }
}
