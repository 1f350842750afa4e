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
import minos.generate.Seed;
import minos.run.PartSeeds.Part;

/**
 * The faults that a run injects into its cluster, and when.
 *
 * @param kinds empty for no faults
 * @param script source of the schedule; empty if it is random
 * @param seed for the targets of faults
 * @param canAimAtLeader whether the system tells who leads
 * @param needsEachKind whether the user chose the kinds, so that each must have its turn
 * @param unscheduled those that the user named, but for which the schedule has no place
 * @param memory what this run and others have tested
 */
public record FaultPlan(
    List<NamedFaults> kinds,
    FaultSchedule schedule,
    Optional<FaultScript> script,
    Seed seed,
    boolean canAimAtLeader,
    boolean needsEachKind,
    List<NamedFaults> unscheduled,
    StoreMemory memory) {

  static FaultPlan of(Test test, FaultSupport support, boolean reportsLeader) {
    FaultSelection selected = test.faults();
    List<NamedFaults> kinds = selected.scheduled(support);
    Seed seed = new Seed(test.seed(Part.FAULTS));
    return new FaultPlan(
        reportsLeader ? kinds : kinds.stream().map(NamedFaults::withoutLeader).distinct().toList(),
        selected
            .script()
            .map(FaultScript::schedule)
            .orElseGet(() ->
                selected.timing().schedule(kinds, test.roles(), test.time(), seed.child("faults"))),
        selected.script(),
        seed.child("nemesis"),
        reportsLeader,
        !ExcludedFaults.withoutExclusions(selected.names()).equals(List.of(NamedFaults.AVAILABLE)),
        selected.unscheduled(support),
        new StoreMemory());
  }

  FaultPlan with(StoreMemory shared) {
    return new FaultPlan(
        kinds, schedule, script, seed, canAimAtLeader, needsEachKind, unscheduled, shared);
  }

  /**
   * The types of faults that this run may leave out, since Minos chose them and an earlier run has
   * tested them.
   */
  public Set<FaultType> testedByOthers() {
    return needsEachKind ? Set.of() : memory.testedTypes();
  }

  /** Whether the faults are drawn during the run, by what the store does. */
  public boolean isDense() {
    return script.isEmpty() && schedule.isReactive();
  }
}
