package minos.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import minos.cluster.Node;
import minos.cluster.World;
import minos.fault.DenseUse;
import minos.fault.FaultRecord;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.Situation;

/**
 * What the runs of one store have tested and learned so far. The runs of a suite share it, so that
 * each spends its time on what the others have left out. Thread-safe.
 */
public final class StoreMemory {
  /** A call after which a server did not restart counts as hit this often. */
  private static final int FATAL_CALL_HITS = 30;

  private final Map<String, Integer> callHits = new ConcurrentHashMap<>();
  private final Map<Situation, Integer> situations = new ConcurrentHashMap<>();
  private final Set<FaultType> testedTypes = ConcurrentHashMap.newKeySet();
  private final Map<ProbedSetup, BallastLimits> ballastLimits = new ConcurrentHashMap<>();
  private volatile boolean hasLongOutage;

  /** All that may change the result of a probe for ballast. */
  public record ProbedSetup(BallastLimits wanted, World world, Map<String, String> variables) {}

  /**
   * Lets the nodes of a run count their struck system calls together with those of the other runs.
   */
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
  public void addTested(List<FaultRecord> faults, long takeoverNanos) {
    for (FaultRecord fault : faults) {
      if (fault.effective() && fault.observed()) {
        testedTypes.add(fault.fault().type());
        if (fault.fault().type().denseUse() == DenseUse.SEPARATE
            && fault.activeNanos() > takeoverNanos) {
          hasLongOutage = true;
        }
      }
    }
  }

  /**
   * Makes later runs avoid the system calls after which a server did not restart; that bug would
   * end most runs, and hide all others.
   */
  public void addFatalCalls(List<FaultRecord> faults) {
    for (FaultRecord fault : faults) {
      FaultValue value = fault.value();
      if (value != null && fault.proven() && !fault.errors().isEmpty()) {
        value
            .callPoints()
            .forEach(point -> callHits.merge(point.kind(), FATAL_CALL_HITS, Integer::sum));
      }
    }
  }

  public Set<FaultType> testedTypes() {
    return Set.copyOf(testedTypes);
  }

  /** Whether a node has been away for longer than a takeover. */
  public boolean hasLongOutage() {
    return hasLongOutage;
  }

  public Optional<BallastLimits> ballastLimits(ProbedSetup setup) {
    return Optional.ofNullable(ballastLimits.get(setup));
  }

  public void addBallastLimits(ProbedSetup setup, BallastLimits limits) {
    ballastLimits.put(setup, limits);
  }
}
