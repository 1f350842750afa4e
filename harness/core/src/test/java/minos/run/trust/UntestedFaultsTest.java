package minos.run.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Capability;
import minos.fault.ExcludedFaults;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.FaultValue;
import minos.fault.NamedFaults;
import minos.fault.ProvenFaults;
import minos.fault.schedule.FaultSchedule;
import minos.fault.schedule.OpeningCoverage;
import minos.generate.Seed;
import minos.run.BallastLimits;
import minos.run.DescribedStore;
import minos.run.FaultPlan;
import minos.run.StoreMemory;
import minos.run.Test;
import minos.untested.NotTested;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UntestedFaultsTest {
  private record StoreWithLog() implements DescribedStore {
    @Override
    public List<String> usedParts(minos.run.Test test) {
      return List.of();
    }

    @Override
    public boolean expectsExit(String output) {
      return false;
    }

    @Override
    public boolean configuresFamily(Fault.Family family) {
      return family == Fault.Family.DISK;
    }

    @Override
    public BallastLimits ballastLimits(Test test) {
      return BallastLimits.NOT_REQUESTED;
    }

    @Override
    public List<NotTested> untestedParts(Test test) {
      return List.of();
    }
  }

  @ParameterizedTest
  @CsvSource({"available, true", "partition, false"})
  void a_store_without_snapshots_can_pass_if_its_disk_is_hit(String faults, boolean canPass) {
    assertEquals(
        canPass,
        untested(3, faults, new StoreMemory()).unplanned().noneMatch(NotTested::isRequired));
  }

  @ParameterizedTest
  @CsvSource({
    "disk-flip-log-one, partitions",
    "partition-one, damaged logs (show a missing checksum)"
  })
  void a_run_may_leave_out_only_what_another_run_of_its_suite_has_tested(
      String tested, String stillRequired) {
    StoreMemory memory = new StoreMemory();
    memory.addTested(
        List.of(
            ProvenFaults.healed(ProvenFaults.active(tested, new FaultValue.Nodes(List.of("n1"))))));

    assertEquals(
        List.of(stillRequired),
        untested(3, "available", memory)
            .notTestedBy(List.of())
            .filter(NotTested::isRequired)
            .map(NotTested::subject)
            .limit(1)
            .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "damaged logs, Minos does that only to a minority of the nodes",
    "damaged snapshots, it has none"
  })
  void more_nodes_are_advised_only_if_they_would_help(String subject, String reason) {
    assertEquals(
        List.of(reason),
        untested(1, "available", new StoreMemory())
            .notTestedBy(List.of())
            .filter(entry -> entry.subject().startsWith(subject))
            .map(NotTested::reason)
            .toList());
  }

  private static UntestedFaults untested(int nodes, String faults, StoreMemory memory) {
    FaultSupport support =
        new FaultSupport(nodes, Map.of(Capability.SNAPSHOT_FILES, "it has none"));
    FaultPlan plan =
        new FaultPlan(
            NamedFaults.parse(faults, support),
            FaultSchedule.NONE,
            Optional.empty(),
            new Seed(1),
            true,
            false,
            List.of(),
            memory,
            OpeningCoverage.NONE);

    return new UntestedFaults(
        support, plan, new ExcludedFaults(List.of()), Optional.of(new StoreWithLog()));
  }

  @ParameterizedTest
  @CsvSource({"partition, false", "kill, true"})
  void an_earlier_partition_counts_only_for_a_run_that_plans_them_too(
      String faults, boolean isRequired) {
    StoreMemory memory = new StoreMemory();
    memory.addTested(
        List.of(
            ProvenFaults.healed(
                ProvenFaults.active("partition-one", new FaultValue.Nodes(List.of("n1"))))));

    assertEquals(
        isRequired,
        untested(3, faults, memory)
            .notTestedBy(List.of())
            .anyMatch(it -> it.subject().equals("partitions") && it.isRequired()));
  }

  @ParameterizedTest
  @CsvSource({"disk-flip-snapshot-one, false", "kill-one, true"})
  void damage_of_any_file_in_an_earlier_run_counts_for_the_log(String tested, boolean isRequired) {
    StoreMemory memory = new StoreMemory();
    memory.addTested(
        List.of(
            ProvenFaults.healed(ProvenFaults.active(tested, new FaultValue.Nodes(List.of("n1"))))));

    assertEquals(
        isRequired,
        untested(3, "available", memory)
            .notTestedBy(List.of())
            .anyMatch(it -> it.subject().startsWith("damaged logs") && it.isRequired()));
  }
}
