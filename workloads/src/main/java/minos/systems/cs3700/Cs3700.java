package minos.systems.cs3700;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.World;
import minos.process.ProgramSystemUnderTest;
import minos.process.message.MessagingProgramCluster;
import minos.time.Time;

/** Tests programs written for the CS3700 course; see {@link Cs3700Protocol}. */
public final class Cs3700 implements ProgramSystemUnderTest {
  /** Nodes are numbered from n0, whose id is {@code 0000}. */
  public static final int FIRST_NODE = 0;

  private static final String WORKLOAD = "read-write";

  @Override
  public String name() {
    return "cs3700";
  }

  @Override
  public String summary() {
    return "your program (--program), with the protocol of the course CS3700";
  }

  @Override
  public boolean needsMajority() {
    return true;
  }

  @Override
  public int firstNode() {
    return FIRST_NODE;
  }

  /**
   * The default faults. None restarts a node, since the course's tests do not, and most programs
   * therefore keep all data in memory.
   */
  @Override
  public Optional<String> faults() {
    return Optional.of("partition,kill-for-good,pause");
  }

  @Override
  public Optional<String> workload() {
    return Optional.of(WORKLOAD);
  }

  /** Empty if the workload is supported; otherwise names the supported one, for the user. */
  @Override
  public Optional<String> refuses(String workload) {
    return workload.equals(WORKLOAD) ? Optional.empty() : Optional.of(WORKLOAD);
  }

  @Override
  public Map<Capability, String> lacks(World world) {
    Map<Capability, String> unavailable = new EnumMap<>(ProgramSystemUnderTest.super.lacks(world));
    unavailable.remove(Capability.KILL_FOR_GOOD);
    unavailable.put(Capability.REJECT, "datagrams have no connection to reset");
    return unavailable;
  }

  @Override
  public Cluster start(Setup setup, Time time) throws ClusterFailed {
    return MessagingProgramCluster.start(new Cs3700Protocol(setup.nodes()), setup, time);
  }
}
