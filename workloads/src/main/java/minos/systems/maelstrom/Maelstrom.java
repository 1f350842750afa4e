package minos.systems.maelstrom;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.World;
import minos.process.ProgramSystemUnderTest;
import minos.process.message.MessagingProgramCluster;
import minos.time.Time;
import minos.workload.maelstrom.BroadcastTopology;

/** The system for programs that were written for Maelstrom; see {@link MaelstromProtocol}. */
public final class Maelstrom implements ProgramSystemUnderTest {
  @Override
  public String name() {
    return "maelstrom";
  }

  @Override
  public String summary() {
    return "your program (--program), with Maelstrom's protocol";
  }

  /**
   * The default faults; they do not include kills, since programs for Maelstrom may keep all data
   * in memory.
   */
  @Override
  public Optional<String> faults() {
    return Optional.of("partition,pause");
  }

  /**
   * Returns 0, because Maelstrom numbers nodes from {@code n0} and some programs give that node a
   * special role.
   */
  @Override
  public int firstNode() {
    return 0;
  }

  /** Returns false, because Maelstrom's protocol has no message about leaders. */
  @Override
  public boolean tellsWhoLeads() {
    return false;
  }

  @Override
  public boolean clientsSwitchNodes() {
    return true;
  }

  /** All workloads of this system. */
  public List<String> workloads() {
    return WorkloadRpcTranslator.WORKLOADS;
  }

  /** Empty if the workload is supported; otherwise lists the supported ones, for the user. */
  @Override
  public Optional<String> refuses(String workload) {
    return WorkloadRpcTranslator.WORKLOADS.contains(workload)
        ? Optional.empty()
        : Optional.of(String.join(", ", WorkloadRpcTranslator.WORKLOADS));
  }

  /** The faults that are unavailable, with the reasons. */
  @Override
  public Map<Capability, String> lacks(World world) {
    Map<Capability, String> unavailable = new EnumMap<>(ProgramSystemUnderTest.super.lacks(world));
    unavailable.put(Capability.REJECT, "messages have no connection to reset");
    return unavailable;
  }

  @Override
  public Cluster start(Setup setup, Time time) throws ClusterFailed {
    return MessagingProgramCluster.start(
        new MaelstromProtocol(
            setup.nodes(),
            new WorkloadRpcTranslator(setup.workload()),
            BroadcastTopology.named(
                Optional.ofNullable(setup.settings().get(BroadcastTopology.SETTING))),
            setup.seed()),
        setup,
        time);
  }
}
