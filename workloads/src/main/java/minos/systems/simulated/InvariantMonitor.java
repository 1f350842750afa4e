package minos.systems.simulated;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import minos.cluster.Sighting;
import minos.invariant.LivenessChecker;
import minos.invariant.PropertyViolationError;
import minos.invariant.SafetyChecker;
import minos.invariant.StoreModel.StateMachineModel;
import minos.invariant.TimingAssumptions;
import minos.raft.Membership;
import minos.raft.NodeId;

/**
 * Checks the invariants of Raft on all servers of a simulated cluster.
 *
 * <p>It records the first violation and then stops checking. The cluster continues, so that the
 * history can be checked as well.
 */
final class InvariantMonitor {
  /**
   * The property that an unexpected exception violates; keep the name, since the fingerprints that
   * identify findings depend on it.
   */
  private static final String NO_EXCEPTIONS_PROPERTY = "Sanity";

  private final Map<NodeId, MonitoredServer> servers = new TreeMap<>();
  private final SafetyChecker safety = new SafetyChecker(servers, new StateMachineModel());
  private final LivenessChecker liveness;
  private final LongSupplier clusterClock;
  private Optional<Sighting> firstViolation = Optional.empty();

  /**
   * Creates the monitor for these servers.
   *
   * @param clusterClock the simulated time in nanoseconds, for the timestamp of a violation
   */
  InvariantMonitor(List<NodeId> ids, TimingAssumptions timing, LongSupplier clusterClock) {
    this.liveness = new LivenessChecker(safety, timing);
    this.clusterClock = clusterClock;
    ids.forEach(id -> servers.put(id, new MonitoredServer(id, Membership.of(ids), this)));
  }

  MonitoredServer server(String name) {
    return Objects.requireNonNull(servers.get(new NodeId(name)));
  }

  SafetyChecker safety() {
    return safety;
  }

  LivenessChecker liveness() {
    return liveness;
  }

  Optional<Sighting> firstViolation() {
    return firstViolation;
  }

  /** Runs a check, unless a violation was already found. An exception is a violation, too. */
  void check(Runnable assertions) {
    if (firstViolation.isPresent()) {
      return;
    }
    try {
      assertions.run();
    } catch (PropertyViolationError e) {
      firstViolation =
          Optional.of(new Sighting(e.property(), e.details(), clusterClock.getAsLong()));
    } catch (RuntimeException e) {
      firstViolation =
          Optional.of(new Sighting(NO_EXCEPTIONS_PROPERTY, e.toString(), clusterClock.getAsLong()));
    }
  }
}
