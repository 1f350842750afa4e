package minos.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import minos.cluster.Node;
import minos.cluster.World;
import minos.fault.FaultRecord;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.Situation;
import minos.generate.Seed;

/**
 * What the runs of one store have tested and learned. A suite's runs share it, so that each focuses
 * on what is still untested. Thread-safe.
 */
public final class StoreMemory {
  /**
   * Added to a system call's hit count if the server failed to restart after a fault at that call.
   * Faults prefer rarely hit calls, so later runs avoid this one.
   */
  private static final int FATAL_CALL_PENALTY = 30;

  private final Map<String, Integer> callHits = new ConcurrentHashMap<>();
  private final Map<Situation, Integer> situations = new ConcurrentHashMap<>();
  private final SuspectFaults suspects = new SuspectFaults();
  private final Set<FaultType> testedTypes = ConcurrentHashMap.newKeySet();
  private final Map<ProbedSetup, BallastLimits> ballastLimits = new ConcurrentHashMap<>();

  /** The inputs that may affect the probe for a store's limits on ballast (background writes). */
  public record ProbedSetup(BallastLimits requested, World world, Map<String, String> variables) {}

  /** Makes the nodes share their system call hit counts with other runs. */
  public void shareCallHits(List<Node> nodes) {
    nodes.forEach(node -> node.systemCalls().ifPresent(calls -> calls.countHitsIn(callHits)));
  }

  public void addSituation(Situation situation, int count) {
    situations.merge(situation, count, Integer::sum);
  }

  public Map<Situation, Integer> situations() {
    return Map.copyOf(situations);
  }

  /** Remembers the faults of a finished run that were effective and observed. */
  public void addTested(List<FaultRecord> faults) {
    for (FaultRecord fault : faults) {
      if (fault.effective() && fault.observed()) {
        testedTypes.add(fault.fault().type());
      }
    }
  }

  /**
   * Steers later runs away from the fault types of failed runs, and from system calls that broke a
   * restart. Otherwise one bug would hide all others.
   */
  public void addOutcome(List<FaultRecord> faults, boolean hasFindings) {
    suspects.addRun(
        faults.stream()
            .filter(FaultRecord::proven)
            .map(it -> it.fault().type())
            .collect(Collectors.toSet()),
        hasFindings);
    if (!hasFindings) {
      // Without a finding, any failed restart was expected, or a retry succeeded.
      return;
    }
    for (FaultRecord fault : faults) {
      boolean hasErrors = !fault.errors().isEmpty();
      // Clients cannot observe a fault that no server survives. Count it as tested anyway, or it
      // would end every later run, too.
      if (fault.effective() && hasErrors) {
        testedTypes.add(fault.fault().type());
      }
      FaultValue value = fault.value();
      if (value != null && fault.proven() && hasErrors) {
        value
            .callPoints()
            .forEach(point -> callHits.merge(point.kind(), FATAL_CALL_PENALTY, Integer::sum));
      }
    }
  }

  Set<FaultType> drawSuspectTypes(Seed seed) {
    return suspects.drawSkippedTypes(seed);
  }

  public Set<FaultType> testedTypes() {
    return Set.copyOf(testedTypes);
  }

  public Optional<BallastLimits> ballastLimits(ProbedSetup setup) {
    return Optional.ofNullable(ballastLimits.get(setup));
  }

  public void addBallastLimits(ProbedSetup setup, BallastLimits limits) {
    ballastLimits.put(setup, limits);
  }
}
