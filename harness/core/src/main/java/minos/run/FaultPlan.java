package minos.run;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.fault.ExcludedFaults;
import minos.fault.FaultSupport;
import minos.fault.FaultType;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.OpeningCoverage;
import minos.generate.Seed;
import minos.run.PartSeeds.Part;

/**
 * The faults that a run injects, and when.
 *
 * @param kinds the names in {@code --faults}, each with its faults; empty for no faults
 * @param script the script that the schedule follows; empty if the schedule is random
 * @param seed the seed for choosing targets
 * @param canTargetLeader whether the system reports its leader
 * @param isUserSelected whether the user chose the kinds, so that each must be injected
 * @param unscheduled kinds that the user named but the schedule cannot use
 * @param storeMemory what this and other runs have tested
 * @param earlierOpening how far earlier runs have tested the opening, the two rounds with which
 *     {@code --fault-schedule dense} begins: a total power loss, and a long outage of the leader
 */
public record FaultPlan(
    List<NamedFaults> kinds,
    FaultSchedule schedule,
    Optional<FaultScript> script,
    Seed seed,
    boolean canTargetLeader,
    boolean isUserSelected,
    List<NamedFaults> unscheduled,
    StoreMemory storeMemory,
    OpeningCoverage earlierOpening) {
  /** One run in N repeats a tested opening, since its bugs may depend on timing. */
  private static final int REPEAT_OPENING_ONE_IN = 4;

  static FaultPlan of(Test test, FaultSupport support, boolean reportsLeader) {
    FaultSelection selected = test.faults();
    List<NamedFaults> kinds = selected.scheduledKinds(support);
    Seed seed = new Seed(test.seed(Part.FAULTS));
    boolean selectsAvailable =
        ExcludedFaults.withoutExclusions(selected.names()).equals(List.of(NamedFaults.AVAILABLE));
    return new FaultPlan(
        reportsLeader
            ? kinds
            : kinds.stream().map(NamedFaults::leaderlessVariant).distinct().toList(),
        selected
            .script()
            .map(FaultScript::schedule)
            .orElseGet(() ->
                selected.timing().schedule(kinds, test.roles(), test.time(), seed.child("faults"))),
        selected.script(),
        seed.child("nemesis"),
        reportsLeader,
        /* isUserSelected= */ !selectsAvailable,
        selected.unscheduledKinds(support),
        new StoreMemory(),
        OpeningCoverage.NONE);
  }

  FaultPlan withMemory(StoreMemory shared, Test test) {
    return new FaultPlan(
        kinds,
        schedule,
        script,
        seed,
        canTargetLeader,
        isUserSelected,
        unscheduled,
        shared,
        shared.openingCoverage(test));
  }

  /** The fault types that earlier runs already tested. Empty if the user chose the faults. */
  public Set<FaultType> typesTestedByEarlierRuns() {
    return isUserSelected ? Set.of() : storeMemory.testedTypes();
  }

  /**
   * The parts of the opening that this run skips, since earlier runs have tested them. A random
   * share of the runs skips nothing, as do all runs whose faults the user chose.
   */
  public OpeningCoverage drawSkippedOpening() {
    boolean repeats = isUserSelected || seed.child("opening").below(REPEAT_OPENING_ONE_IN) == 0;
    return repeats ? OpeningCoverage.NONE : earlierOpening;
  }

  /** Whether faults are drawn during the run, in reaction to the store. */
  public boolean isDense() {
    return script.isEmpty() && schedule.reactsToStore();
  }
}
