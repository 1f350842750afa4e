package minos.process;

import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.cluster.BrokenOff;
import minos.cluster.Capabilities;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;

/** A system whose nodes are the user's programs, run as local processes. */
public interface ProgramSystemUnderTest extends SystemUnderTest {
  @Override
  default Set<World> worlds() {
    return Set.of(World.PROCESS);
  }

  @Override
  default boolean needsProgram() {
    return true;
  }

  @Override
  default Map<Capability, String> lacks(World world) {
    return unavailableForPrograms(name());
  }

  /** The faults that are never available for plain programs, with the reasons. */
  static Map<Capability, String> unavailableForPrograms(String system) {
    Map<Capability, String> unavailable = Capabilities.missingByDefault(system);
    unavailable.put(Capability.CPU, "CPU and memory limits need containers");
    unavailable.put(Capability.MEMORY, "CPU and memory limits need containers");
    return unavailable;
  }

  @Override
  default List<String> removeLeftovers(World world, List<BrokenOff> abandonedRuns)
      throws ClusterFailed {
    return OrphanProcessKiller.killOrphans();
  }
}
