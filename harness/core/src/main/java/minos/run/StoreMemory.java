package minos.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import minos.check.Validity;
import minos.cluster.Deployment;
import minos.cluster.ErrorPath;
import minos.cluster.ErrorPathCounts;
import minos.cluster.World;
import minos.fault.FaultRecord;
import minos.fault.FaultType;
import minos.fault.Situation;
import minos.fault.schedule.OpeningCoverage;

/**
 * What the runs of one store have tested and learned. A suite's runs share it, so that each focuses
 * on what is still untested. Thread-safe.
 *
 * <p>A run's <em>opening</em> is the two rounds of faults with which the dense schedule begins: a
 * power loss of all nodes, and a long isolation of the leader.
 */
public final class StoreMemory {
  /**
   * Added to the hits of a crash point's error paths if the server failed to restart after a fault
   * there. Faults prefer rarely hit paths, so later runs avoid these.
   */
  private static final int FATAL_CALL_PENALTY = 30;

  private final ErrorPathCounts errorPaths = new ErrorPathCounts();
  private final Map<Situation, Integer> situations = new ConcurrentHashMap<>();
  private ErrorPathTable errorPathTable = ErrorPathTable.EMPTY;
  private volatile boolean refusesMarks;

  private final Set<FaultType> testedTypes = ConcurrentHashMap.newKeySet();
  private final Set<FaultType> injectedTypes = ConcurrentHashMap.newKeySet();
  private final Map<ProbedSetup, BallastLimits> ballastLimits = new ConcurrentHashMap<>();
  private final Map<OpeningSetup, OpeningCoverage> openings = new ConcurrentHashMap<>();
  private final Map<ServerSetup, ClockMemory> clocks = new ConcurrentHashMap<>();

  private record ServerSetup(World world, String image, Map<String, String> variables) {}

  /**
   * An opening counts only for its own setup: durable registers prove nothing about queues, or
   * about other values of a variable in the store description.
   */
  private record OpeningSetup(Deployment deployment, String workload, WorkloadSettings settings) {
    static OpeningSetup of(Test test) {
      ClientPlan clients = test.clients();
      return new OpeningSetup(test.deployment(), clients.workload(), clients.settings());
    }
  }

  /** The setup in which Minos probed how much ballast (background writes) the store accepts. */
  public record ProbedSetup(BallastLimits requested, World world, Map<String, String> variables) {}

  /** How often the runs have aimed at each error path. */
  public ErrorPathCounts errorPaths() {
    return errorPaths;
  }

  /** Adds the error paths of a run, and returns the part that no earlier run had. */
  public synchronized ErrorPathTable addToTable(ErrorPathTable ofRun) {
    ErrorPathTable news = ofRun.newBeside(errorPathTable);
    errorPathTable = errorPathTable.plus(news);
    return news;
  }

  /** Counts a situation: a cluster state that only several faults in the right order reach. */
  public void addSituation(Situation situation, int count) {
    situations.merge(situation, count, Integer::sum);
  }

  public Map<Situation, Integer> situations() {
    return Map.copyOf(situations);
  }

  /** Notes an effective fault of a run that is still going on, so no verdict may rest on it. */
  public void addInjected(FaultType type) {
    injectedTypes.add(type);
  }

  public boolean wasInjected(FaultType type) {
    return injectedTypes.contains(type);
  }

  /** Remembers the faults of a finished run that were effective and observed. */
  public void addTested(List<FaultRecord> faults) {
    for (FaultRecord fault : faults) {
      if (fault.effective() && fault.observed()) {
        testedTypes.add(fault.fault().type());
      } else {
        // Clients could not have seen the effect, so the path is still due.
        for (ErrorPath path : fault.errorPaths()) {
          errorPaths.addHits(path, -Math.min(1, errorPaths.hits(path)));
          errorPaths.addMiss(path);
        }
      }
    }
  }

  /**
   * Remembers which rounds of the opening the store has survived. Ignores runs that are not valid:
   * one with an unknown verdict may have overlooked damage.
   */
  public void addOpeningCoverage(Test test, List<FaultRecord> faults, Validity validity) {
    if (validity != Validity.VALID) {
      return;
    }
    openings.merge(
        OpeningSetup.of(test), OpeningCoverage.of(faults, test.roles()), OpeningCoverage::plus);
  }

  /**
   * Steers later runs away from the system calls that broke a restart. Otherwise one bug would hide
   * all others.
   *
   * @param hasHung whether the store did not recover
   */
  public void addFailedRun(List<FaultRecord> faults, boolean hasHung) {
    List<FaultRecord> unhealed = faults.stream().filter(it -> !it.errors().isEmpty()).toList();
    List<FaultRecord> fatal = unhealed.isEmpty() && hasHung ? trailingUnobserved(faults) : unhealed;

    // Clients cannot observe a fault that the store does not survive. Count it as tested anyway:
    // later runs prefer untested faults, so it would end each of them, too.
    fatal.stream().filter(FaultRecord::effective).forEach(it -> testedTypes.add(it.fault().type()));
    for (FaultRecord fault : unhealed) {
      for (ErrorPath fatalPath : fault.errorPaths()) {
        for (ErrorPath.Answer answer : ErrorPath.Answer.values()) {
          errorPaths.addHits(new ErrorPath(fatalPath.point(), answer), FATAL_CALL_PENALTY);
        }
      }
    }
  }

  /** The faults after the last one whose effect clients could still read. */
  private static List<FaultRecord> trailingUnobserved(List<FaultRecord> faults) {
    return faults.reversed().stream().takeWhile(fault -> !fault.observed()).toList();
  }

  /** The openings that the store has survived with this test's deployment and workload. */
  OpeningCoverage openingCoverage(Test test) {
    return openings.getOrDefault(OpeningSetup.of(test), OpeningCoverage.NONE);
  }

  public ClockMemory clocksOf(Deployment deployment) {
    var setup = new ServerSetup(deployment.world(), deployment.image(), deployment.variables());
    return clocks.computeIfAbsent(setup, any -> new ClockMemory());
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

  /** Makes later runs send small values in place of {@linkplain minos.sighting.Marks marks}. */
  public void noteRefusedMarks() {
    refusesMarks = true;
  }

  public boolean refusesMarks() {
    return refusesMarks;
  }
}
