package minos.run.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Capability;
import minos.fault.ExcludedFaults;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule;
import minos.generate.Seed;
import minos.run.BallastLimits;
import minos.run.DescribedStore;
import minos.run.FaultPlan;
import minos.run.Test;
import minos.untested.NotTested;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UntestedFaultsTest {
  private record StoreWithLog() implements DescribedStore {
    @Override
    public boolean describes(Fault.Family family) {
      return family == Fault.Family.DISK;
    }

    @Override
    public BallastLimits ballast(Test test) {
      return BallastLimits.OFF;
    }

    @Override
    public List<NotTested> leftOutBy(Test test) {
      return List.of();
    }
  }

  @ParameterizedTest
  @CsvSource({"available, true", "partition, false"})
  void a_store_without_snapshots_can_pass_if_its_disk_is_hit(String faults, boolean canPass) {
    FaultSupport support = new FaultSupport(3, Map.of(Capability.SNAPSHOT_FILES, "it has none"));
    FaultPlan plan =
        new FaultPlan(
            NamedFaults.parse(faults, support),
            FaultSchedule.NONE,
            Optional.empty(),
            new Seed(1),
            true,
            false,
            List.of());

    UntestedFaults untested =
        new UntestedFaults(
            support, plan, new ExcludedFaults(List.of()), Optional.of(new StoreWithLog()));

    assertEquals(canPass, untested.impossible().noneMatch(NotTested::isRequired));
  }
}
