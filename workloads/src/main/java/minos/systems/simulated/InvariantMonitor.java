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
import minos.invariant.StateMachineModel;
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
  private final Map<NodeId, MonitoredServer> servers = new TreeMap<>();
  private final SafetyChecker oracle = new SafetyChecker(servers, new StateMachineModel());
  private final LivenessChecker watch;
  private final LongSupplier nanos;
  private Optional<Sighting> sighting = Optional.empty();

  /**
   * @param nanos clock of the cluster
   */
  InvariantMonitor(List<NodeId> ids, TimingAssumptions timing, LongSupplier nanos) {
    this.watch = new LivenessChecker(oracle, timing);
    this.nanos = nanos;
    ids.forEach(id -> servers.put(id, new MonitoredServer(id, Membership.of(ids), this)));
  }

  MonitoredServer server(String name) {
    return Objects.requireNonNull(servers.get(new NodeId(name)));
  }

  SafetyChecker oracle() {
    return oracle;
  }

  LivenessChecker watch() {
    return watch;
  }

  Optional<Sighting> sighting() {
    return sighting;
  }

  /** Runs a check, unless a violation was already found. An exception is a violation, too. */
  void check(Runnable at) {
    if (sighting.isPresent()) {
      return;
    }
    try {
      at.run();
    } catch (PropertyViolationError e) {
      sighting = Optional.of(new Sighting(e.property(), e.what(), nanos.getAsLong()));
    } catch (RuntimeException e) {
      sighting = Optional.of(new Sighting("Sanity", e.toString(), nanos.getAsLong()));
    }
  }
}
