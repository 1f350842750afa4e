package minos.run;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.fault.ExcludedFaults;
import minos.fault.FaultSupport;
import minos.fault.FaultType;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule;
import minos.fault.schedule.FaultScript;
import minos.generate.Seed;
import minos.run.PartSeeds.Part;

/**
 * The faults that a run injects, and when.
 *
 * @param kinds empty for no faults
 * @param script source of the schedule; empty if it is random
 * @param seed the seed for choosing targets
 * @param canTargetLeader whether the system reports its leader
 * @param needsEachKind whether the user chose the kinds, so that each must be injected
 * @param unscheduled kinds that the user named but the schedule cannot use
 * @param memory what this and other runs have tested
 */
public record FaultPlan(
    List<NamedFaults> kinds,
    FaultSchedule schedule,
    Optional<FaultScript> script,
    Seed seed,
    boolean canTargetLeader,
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
        kinds, schedule, script, seed, canTargetLeader, needsEachKind, unscheduled, shared);
  }

  /**
   * The fault types that an earlier run has tested, so this run may skip them; none if the user
   * chose the faults.
   */
  public Set<FaultType> skippableTypes() {
    return needsEachKind ? Set.of() : memory.testedTypes();
  }

  /** Draws the skippable types that this run avoids; see {@link SuspectFaults}. */
  public Set<FaultType> drawAvoidedTypes() {
    return memory.drawSuspectTypes(seed.child("avoided")).stream()
        .filter(skippableTypes()::contains)
        .collect(Collectors.toSet());
  }

  /** Whether faults are drawn during the run, in reaction to the store. */
  public boolean isDense() {
    return script.isEmpty() && schedule.isReactive();
  }
}
