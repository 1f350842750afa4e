package minos.run.trust;

import static minos.untested.NotTested.Importance.HIGH;
import static minos.untested.NotTested.Importance.LOW;
import static minos.untested.NotTested.Importance.REQUIRED;
import static minos.untested.NotTested.Kind.FAULTS;
import static minos.untested.NotTested.Kind.NODES;
import static minos.untested.NotTested.Kind.OBJECTS;
import static minos.untested.NotTested.Kind.OPERATIONS;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import minos.check.Counts;
import minos.check.SuccessRate;
import minos.cluster.SystemCalls;
import minos.fault.ExcludedFaults;
import minos.fault.FaultRecord;
import minos.fault.FaultSupport;
import minos.fault.FaultTopic;
import minos.run.Coverage;
import minos.run.DescribedStore;
import minos.run.RunPlan;
import minos.run.RunResult;
import minos.run.RunnableTest;
import minos.run.WorkloadSource;
import minos.untested.NotTested;
import minos.untested.Subjects;

/**
 * Lists what a run could have tested and did not, the most important first.
 *
 * @param support the faults that the run's cluster supports
 */
public record NotTestedFinder(RunnableTest run, FaultSupport support, RunPlan plan) {
  /** The smallest cluster whose minority can hold the leader plus another node. */
  private static final int RECOMMENDED_NODES = 5;

  /** Lists the required items that this run cannot test, and that therefore prevent a pass. */
  public List<NotTested> requiredButImpossible() {
    return Stream.concat(untestedFaults().unplanned(), unusedDescriptionParts())
        .filter(NotTested::isRequired)
        .toList();
  }

  public List<NotTested> findAfterRun(RunResult result) {
    List<NotTested> gaps = new ArrayList<>();
    addResourceGrowth(gaps, result);
    addUnreadObjects(gaps, result);
    addFailedOperations(gaps, result);
    addDurability(gaps, result);
    untestedFaults().notTestedBy(result.faults()).forEach(gaps::add);
    unusedDescriptionParts().forEach(gaps::add);
    coverageGaps(result).stream().flatMap(CoverageGaps::entries).forEach(gaps::add);
    addFailover(gaps, result);
    addUnreadNodes(gaps, result);
    addClusterSize(gaps);
    return NotTested.sorted(gaps.stream());
  }

  /**
   * The subjects for which the run had what it takes. It has tested those that {@link
   * #findAfterRun} does not list. That list alone cannot say so: a run without faults does not list
   * "failover".
   */
  public Stream<String> attemptedSubjects(RunResult result) {
    Coverage coverage = result.operations().coverage();
    int nodes = support.nodeCount();
    Map<String, Boolean> isAttempted =
        Map.of(
            Subjects.REPLICATION,
            nodes > 1,
            Subjects.FIVE_NODES,
            serverCount() >= RECOMMENDED_NODES,
            Subjects.LEADER_FAULTS,
            nodes > 1 && coverage.leaderChanges().isPresent(),
            Subjects.FAILOVER,
            hasFailedOver(result),
            Subjects.DURABILITY,
            result.faults().stream().anyMatch(fault -> fault.isTotalPowerLoss(run.test().roles())));
    return Stream.of(
            isAttempted.keySet().stream()
                .filter(subject -> isAttempted.getOrDefault(subject, false)),
            untestedFaults().topics().map(FaultTopic::name),
            result.operations().counts().keySet().stream(),
            coverage.readBack().byNode().keySet().stream()
                .filter(node -> nodes > 1)
                .map(Subjects::dataAt),
            describedStore().stream().flatMap(store -> store.usedParts(run.test()).stream()),
            coverageGaps(result).stream().flatMap(CoverageGaps::attemptedSubjects))
        .flatMap(subjects -> subjects);
  }

  /** Whether writes succeeded during a fault, and the leader, if one is known, has changed. */
  private static boolean hasFailedOver(RunResult result) {
    return !result.operations().coverage().leaderChanges().equals(OptionalInt.of(0))
        && result.faults().stream()
            .map(FaultRecord::availability)
            .anyMatch(it -> it.leavesMajority() && it.failover().hasAckedWrite());
  }

  private static void addResourceGrowth(List<NotTested> gaps, RunResult result) {
    String growth = String.join(", and ", result.servers().resourceGrowth());
    if (!growth.isEmpty()) {
      gaps.add(
          new NotTested(
              NODES, HIGH, "a possible leak", growth, "raise --time to see whether that ends"));
    }
  }

  private Optional<DescribedStore> describedStore() {
    return run.system() instanceof DescribedStore store ? Optional.of(store) : Optional.empty();
  }

  private UntestedFaults untestedFaults() {
    return new UntestedFaults(
        support,
        plan.faults(),
        ExcludedFaults.fromNames(run.test().faults().names()),
        describedStore());
  }

  private Stream<NotTested> unusedDescriptionParts() {
    return describedStore().stream().flatMap(store -> store.untestedParts(run.test()).stream());
  }

  private void addUnreadObjects(List<NotTested> gaps, RunResult result) {
    Coverage.ReadBack readBack = result.operations().coverage().readBack();
    long unreadCount = readBack.changed() - readBack.readAtAnyNode();
    if (unreadCount == 0) {
      return;
    }
    String unreadText =
        String.format(
            Locale.ROOT, "%,d of %,d were not read in the end", unreadCount, readBack.changed());
    boolean didFinalReadsFinish =
        !result.stopped()
            && result.recovery().reads().missing().isEmpty()
            && run.test().clients().ops().isEmpty();
    String reason =
        unreadText + (didFinalReadsFinish ? ", since the workload has no final read for them" : "");
    String remedy =
        didFinalReadsFinish ? "use a workload that reads them" : "let a new run end by itself";
    gaps.add(new NotTested(OBJECTS, HIGH, "changed objects", reason, remedy));
  }

  /**
   * An operation that never succeeded blocks a pass only after many attempts, since a few may fail
   * by chance.
   */
  private void addFailedOperations(List<NotTested> gaps, RunResult result) {
    String remedy = "look at their errors in history.jsonl, or raise --time";
    for (Map.Entry<String, Counts> each : result.operations().counts().entrySet()) {
      long attempts = each.getValue().invoked();
      if (each.getValue().ok() == 0) {
        boolean blocksPass = describedStore().isPresent() && attempts >= SuccessRate.MIN_ATTEMPTS;
        String reason = "none of " + attempts + " succeeded";
        gaps.add(
            new NotTested(OPERATIONS, blocksPass ? REQUIRED : HIGH, each.getKey(), reason, remedy));
      }
    }
  }

  /** Empty unless the store has a {@code minos.yaml}, to whose keys the remedies refer. */
  private Optional<CoverageGaps> coverageGaps(RunResult result) {
    boolean isUserWorkload =
        run.system() instanceof WorkloadSource source
            && source.providedWorkloads().stream()
                .anyMatch(workload -> workload.name().equals(run.workload().name()));
    return describedStore()
        .map(store ->
            new CoverageGaps(plan.background(), result, support.nodeCount(), isUserWorkload));
  }

  /**
   * Reports durability as untested unless a power loss of all nodes counts as tested. If the run
   * had no power loss at all, {@link UntestedFaults} reports that instead.
   */
  private void addDurability(List<NotTested> gaps, RunResult result) {
    List<FaultRecord> powerLosses =
        result.faults().stream()
            .filter(fault -> fault.fault().type().losesPowerImmediately())
            .toList();
    List<FaultRecord> lossesOfAllNodes =
        powerLosses.stream().filter(fault -> fault.isTotalPowerLoss(run.test().roles())).toList();
    boolean hasTestedTotalLoss = !UntestedFaults.testedFaults(lossesOfAllNodes).isEmpty();
    if (powerLosses.isEmpty() || hasTestedTotalLoss) {
      return;
    }
    if (lossesOfAllNodes.isEmpty()) {
      String reason = "no power loss hit all nodes at once, and replicas hide what one loses";
      gaps.add(
          new NotTested(FAULTS, HIGH, Subjects.DURABILITY, reason, "use --faults power-loss-all"));
      return;
    }
    // Data that a simulated power loss spares, such as io_uring writes, can hide a missing sync.
    Optional<SystemCalls.Spared> sparedData =
        result.operations().coverage().background().syscallKinds().spared().stream()
            .filter(SystemCalls.Spared::mayHideMissingSync)
            .sorted()
            .findFirst();
    String reason = UntestedFaults.whyNotCounted(lossesOfAllNodes.getFirst());
    String remedy =
        sparedData
            .map(SystemCalls.Spared::remedy)
            .orElse("see the power loss of all nodes in faults.json");
    gaps.add(
        new NotTested(
            FAULTS, sparedData.isPresent() ? REQUIRED : HIGH, Subjects.DURABILITY, reason, remedy));
  }

  private void addFailover(List<NotTested> gaps, RunResult result) {
    List<FaultRecord> faultsLeavingMajority =
        result.faults().stream()
            .filter(fault -> fault.effective() && fault.availability().leavesMajority())
            .toList();
    boolean hitLeader =
        faultsLeavingMajority.stream()
            .anyMatch(fault ->
                fault.fault().unresolved().needsLeader() && !fault.exposure().missedLeader());
    boolean keptLeader =
        hitLeader && result.operations().coverage().leaderChanges().equals(OptionalInt.of(0));
    if (keptLeader || RunTrustCheck.faultsWithOutage(result).findAny().isPresent()) {
      String reason =
          keptLeader
              ? "no other node took over from the leader"
              : "no write succeeded during a fault that left a majority";
      String remedy = "if the store supports failover, raise 'takeover' or --fault-interval";
      gaps.add(new NotTested(FAULTS, HIGH, Subjects.FAILOVER, reason, remedy));
    }
    if (describedStore().isPresent()
        && support.nodeCount() > 1
        && result.operations().coverage().leaderChanges().isEmpty()) {
      String remedy = "describe 'leads' if the store has a leader";
      gaps.add(new NotTested(FAULTS, LOW, Subjects.LEADER_FAULTS, "no leader was known", remedy));
    }
  }

  /** A node that refuses clients may be a correct follower, but then its data is never checked. */
  private static void addUnreadNodes(List<NotTested> gaps, RunResult result) {
    Coverage coverage = result.operations().coverage();
    String remedy =
        "if only the leader answers, run more seeds so that other nodes finish as leader";
    for (Map.Entry<String, Long> reads : coverage.readBack().byNode().entrySet()) {
      if (reads.getValue() < coverage.readBack().readAtAnyNode()) {
        boolean hadNoSuccess = Coverage.Successes.NONE.equals(coverage.nodes().get(reads.getKey()));
        String reason =
            hadNoSuccess
                ? "no request ever succeeded there"
                : "not all final reads succeeded there";
        gaps.add(new NotTested(NODES, HIGH, Subjects.dataAt(reads.getKey()), reason, remedy));
      }
    }
  }

  /** The size of the largest role: three servers and two proxies are not five replicas. */
  private int serverCount() {
    return run.test().roles().faultTargets().stream()
        .mapToInt(role -> role.nodes().size())
        .max()
        .orElse(support.nodeCount());
  }

  private void addClusterSize(List<NotTested> gaps) {
    int nodes = serverCount();
    boolean isSizeConfigurable = run.system().definedNodes().isEmpty();
    boolean isAlone = support.nodeCount() == 1;
    if (nodes >= RECOMMENDED_NODES
        || !run.system().hasPeers()
        || (isAlone && !isSizeConfigurable)) {
      return;
    }
    String subject = isAlone ? Subjects.REPLICATION : Subjects.FIVE_NODES;
    String reason = "the run had " + nodes + (nodes == 1 ? " node" : " nodes");
    String remedy =
        isSizeConfigurable ? "use --nodes " + RECOMMENDED_NODES : "describe a larger cluster";
    gaps.add(new NotTested(NODES, isAlone ? HIGH : LOW, subject, reason, remedy));
  }
}
