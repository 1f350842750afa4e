package minos.shrink;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;

/**
 * Reduces a schedule as long as it still fails. It cuts faults, operations, nodes, clients and
 * time.
 *
 * <p>Any change also alters the run's random choices. So a simulated candidate gets one seed at
 * first, and more seeds once shrinking stalls. Simulated runs are called cheap; {@code REAL_}
 * limits apply to the costly runs of real programs.
 */
public final class Shrinker {
  private static final int SEEDS_GROWTH_FACTOR = 4;

  /** The most seeds that are worth trying for a candidate. */
  private static final int SEEDS_MAX = 64;

  /** The fewest seeds for a candidate that removes much, since it is worth more tries. */
  private static final int LARGE_REDUCTION_SEEDS = 6;

  /** Shorter gaps are kept: shrinking them would not clarify the result. */
  private static final long GAP_MIN_NANOS = 50_000_000;

  private static final long REAL_GAP_MIN_NANOS = 1_000_000_000;
  private static final int NODES_MIN = 1;

  /** Room for some writes, a fault, an election and a read. */
  private static final long WINDOW_MIN_NANOS = 4_000_000_000L;

  /** In real runs, the most candidates for one small reduction, such as merging two clients. */
  private static final int REAL_CANDIDATES_MAX = 3;

  private final Trials trials;
  private final boolean reportsLeader;
  private final boolean isNodeCountFixed;
  private final Listener progress;
  private RunSchedule current;
  private int seedCount = 1;
  private boolean isForSuite;
  private boolean hasMinimalFaultGroups;
  private Optional<RunSchedule> beforeWeakening = Optional.empty();

  /** Called after each successful reduction. */
  public interface Listener {
    /**
     * Reports a reduction.
     *
     * @param description the kind of reduction
     * @param trials the number of runs so far
     */
    void onReduction(String description, RunSchedule before, RunSchedule after, long trials);
  }

  /**
   * Creates a shrinker.
   *
   * @param failing the schedule to shrink
   * @param reportsLeader whether the system reports its leader, so that faults can target it
   * @param isNodeCountFixed whether the number of nodes cannot change
   */
  public Shrinker(
      RunSchedule failing,
      Trials trials,
      boolean reportsLeader,
      boolean isNodeCountFixed,
      Listener progress) {
    this.current = failing;
    this.trials = trials;
    this.reportsLeader = reportsLeader;
    this.isNodeCountFixed = isNodeCountFixed;
    this.progress = progress;
  }

  /**
   * Tries plain kills early, since a suite records the groups of faults that a bug needs. Never
   * replaces kills with pauses, which could trigger a known bug and mask the new one.
   */
  public Shrinker forSuite() {
    isForSuite = true;
    return this;
  }

  /** Returns the smallest schedule that was found. */
  public RunSchedule run() {
    if (trials.areRunsCheap()) {
      reduceToWindow();
    } else {
      reduceFaultGroups();
    }
    int seedsMax = trials.areRunsCheap() ? SEEDS_MAX : 1;
    for (; seedCount <= seedsMax && !trials.isTimeUp(); seedCount *= SEEDS_GROWTH_FACTOR) {
      RunSchedule before;
      do {
        before = current;
        runPasses();
      } while (!current.equals(before) && !trials.isTimeUp());
    }
    // This comes last, so that the scenario has all other reductions.
    seedCount = seedsMax;
    boolean madeProgress = true;
    while (madeProgress) {
      madeProgress =
          tryWeakerFaults(
              WeakerFaults.replacements(current, /* mayReplaceKillsWithPauses= */ !isForSuite));
    }
    return current;
  }

  /**
   * The smallest schedule whose faults are as strong as those of the failure; empty if the result
   * has no weaker ones. Only that can test a fix: a kill would pass a build that now writes before
   * it answers, but does not sync.
   */
  public Optional<RunSchedule> beforeWeakening() {
    return beforeWeakening;
  }

  private boolean tryWeakerFaults(List<Reduction> candidates) {
    RunSchedule before = current;
    boolean hasFailed = tryReductions(candidates, seedCount).isPresent();
    if (hasFailed && beforeWeakening.isEmpty()) {
      beforeWeakening = Optional.of(before);
    }
    return hasFailed;
  }

  /** Whether minimizing the fault groups finished before the deadline. */
  public boolean hasMinimalFaultGroups() {
    return hasMinimalFaultGroups || current.faults().isEmpty();
  }

  /**
   * Minimizes the fault groups (such as partitions or kills) that the schedule uses. This comes
   * first if runs are costly, since the groups identify the kind of bug.
   */
  private void reduceFaultGroups() {
    boolean madeProgress = true;
    while (madeProgress) {
      madeProgress =
          tryReductions(WeakerFaults.groupReductions(current), seedCount).isPresent()
              || (isForSuite && tryWeakerFaults(WeakerFaults.plainKills(current)));
    }
    hasMinimalFaultGroups = !trials.isTimeUp();
  }

  /**
   * Looks for a few seconds of the schedule that fail by themselves. A simulated run costs as much
   * as it is long, so this makes all later candidates cheap.
   */
  private void reduceToWindow() {
    long end = current.endNanos();
    // Without the earlier faults, another node leads.
    RunSchedule aimed = reportsLeader ? current.retargetLeader() : current;
    for (long length = WINDOW_MIN_NANOS; 2 * length <= end; length *= 2) {
      List<RunSchedule> windows = new ArrayList<>();
      // The windows overlap, so that no short sequence of events is cut in all of them.
      for (long from = 0; from + length / 2 < end; from += length / 2) {
        windows.add(aimed.truncatedAt(from + length).startingAt(from));
      }
      if (trySchedules("time", windows).isPresent()) {
        return;
      }
    }
  }

  /** The number of runs so far. */
  public long trialCount() {
    return trials.runCount();
  }

  private void runPasses() {
    if (trials.areRunsCheap()) {
      truncateEnd();
      reduceToOneKey();
      reduce("final reads", current.finalReads(), RunSchedule::withFinalReads);
    }
    boolean hasExplicitOperations = current.generatedLoadDuration().isEmpty();
    if (hasExplicitOperations) {
      reduce("faults", current.faults(), RunSchedule::withFaults);
    } else {
      reduceFaultsUnderGeneratedLoad();
    }
    tryReductions(trials.reductionsToLikelyCauses(), seedCount);
    if (reportsLeader) {
      retargetAtLeader();
    }
    current
        .messageFaults()
        .ifPresent(faults -> reduce("messages", faults, RunSchedule::withMessageFaults));
    reduceOperations();
    reduceRepeatedly("nodes", this::withFewerNodes);
    if (current.generatedLoadDuration().isEmpty()
        && current.activeClients().size() < current.clientCount()) {
      trySchedules("clients", List.of(current.withoutIdleClients()));
    }
    reduceRepeatedly("clients", Shrinker::withFewerClients);
    reduceRepeatedly("idle time", this::withShorterGaps);
  }

  /** Removes as many elements of one of the schedule's lists as possible. */
  private <T> void reduce(
      String description, List<T> all, BiFunction<RunSchedule, List<T>, RunSchedule> replaceList) {
    DeltaDebugging.reduce(
        all,
        candidates ->
            trySchedules(
                description,
                candidates.stream()
                    .map(candidate -> replaceList.apply(current, candidate))
                    .toList()),
        trials::isTimeUp);
  }

  /**
   * Removes faults from a schedule with a generated load. Tries small and large removals in one
   * batch, since a failing run ends the batch early, while a batch of passing runs takes its full
   * time.
   */
  private void reduceFaultsUnderGeneratedLoad() {
    boolean madeProgress = true;
    while (madeProgress && !current.faults().isEmpty()) {
      List<FaultScript.Entry> all = current.faults();
      // Each candidate omits one half, one quarter, or a single fault.
      List<RunSchedule> candidates =
          IntStream.of(2, 4, all.size())
              .mapToObj(parts -> DeltaDebugging.complements(all, Math.min(parts, all.size())))
              .flatMap(List::stream)
              .distinct()
              .map(current::withFaults)
              .toList();
      madeProgress = trySchedules("faults", candidates).isPresent();
    }
  }

  /** Applies small reductions as long as some candidate still reproduces the failure. */
  private void reduceRepeatedly(
      String description, Function<RunSchedule, Stream<RunSchedule>> candidatesOf) {
    long candidatesMax = trials.areRunsCheap() ? Long.MAX_VALUE : REAL_CANDIDATES_MAX;
    boolean madeProgress = true;
    while (madeProgress) {
      madeProgress =
          trySchedules(description, candidatesOf.apply(current).limit(candidatesMax).toList())
              .isPresent();
    }
  }

  private void reduceToOneKey() {
    List<Object> keys = current.keys();
    if (keys.size() > 1) {
      trySchedules(
          "objects",
          keys.stream().map(current::restrictedToKey).toList(),
          Math.max(seedCount, LARGE_REDUCTION_SEEDS));
    }
  }

  /**
   * Targets the leader instead of a named node. The result is more informative, and works whoever
   * wins the election.
   */
  private void retargetAtLeader() {
    for (int index = 0; index < current.faults().size(); index++) {
      FaultScript.Entry entry = current.faults().get(index);
      Optional<Fault> leaderVariant = entry.fault().type().findByTarget("leader");
      boolean hasFixedTargets = entry.fault() instanceof Fault.Resolved;
      if (hasFixedTargets && entry.leader().isEmpty() && leaderVariant.isPresent()) {
        List<FaultScript.Entry> changed = new ArrayList<>(current.faults());
        changed.set(index, entry.withFault(leaderVariant.get()));
        trySchedules("leader targets", List.of(current.withFaults(changed)));
      }
    }
  }

  private void reduceOperations() {
    DeltaDebugging.reduce(
        current.ops(),
        candidates -> {
          // Large means that it removes at least a quarter of the operations.
          boolean isLargeReduction = 4 * candidates.getFirst().size() <= 3 * current.ops().size();
          return trySchedules(
              "operations",
              candidates.stream().map(current::withOps).toList(),
              isLargeReduction ? Math.max(seedCount, LARGE_REDUCTION_SEEDS) : seedCount);
        },
        trials::isTimeUp);
  }

  /** Finds the earliest end that still fails, by binary search. */
  private void truncateEnd() {
    List<Long> eventTimes = current.sortedEventTimes();
    int failingIndex = eventTimes.size() - 1;
    int passingIndex = -1;
    while (failingIndex - passingIndex > 1) {
      int middle = (failingIndex + passingIndex) >>> 1;
      if (trySchedules("time", List.of(current.truncatedAt(eventTimes.get(middle)))).isPresent()) {
        failingIndex = middle;
      } else {
        passingIndex = middle;
      }
    }
  }

  private Stream<RunSchedule> withFewerNodes(RunSchedule schedule) {
    List<String> removableNodes =
        isNodeCountFixed || schedule.nodeCount() <= NODES_MIN ? List.of() : schedule.nodeNames();
    List<List<String>> removals = new ArrayList<>();
    boolean canRemovePair = removableNodes.size() - 2 >= NODES_MIN;
    if (canRemovePair) {
      for (String node : removableNodes) {
        removableNodes.stream()
            .filter(other -> other.compareTo(node) > 0)
            .forEach(other -> removals.add(List.of(node, other)));
      }
    }
    removableNodes.forEach(node -> removals.add(List.of(node)));
    return (trials.areRunsCheap() ? removals : likelyRemovals(removals))
        .stream().map(removed -> new NodeRemoval(removableNodes, removed).applyTo(schedule));
  }

  /**
   * For real clusters, keeps the number of nodes odd, and keeps the nodes that were leaders. A
   * schedule with a generated load also keeps more than one node.
   */
  private List<List<String>> likelyRemovals(List<List<String>> all) {
    List<String> leaders =
        current.faults().stream().flatMap(fault -> fault.leader().stream()).toList();
    return all.reversed().stream()
        .filter(removal ->
            (current.nodeCount() - removal.size()) % 2 == 1
                && Collections.disjoint(removal, leaders))
        .filter(removal ->
            current.nodeCount() - removal.size() > 1 || current.generatedLoadDuration().isEmpty())
        .toList();
  }

  private static Stream<RunSchedule> withFewerClients(RunSchedule schedule) {
    List<Integer> active = schedule.activeClients();
    return active.stream()
        .flatMap(client ->
            active.stream()
                .filter(other -> other > client)
                .map(other -> schedule.mergingClients(client, other)));
  }

  /**
   * Shortens the gaps between events, longest first. Tries cutting each to a tenth, then to half.
   */
  private Stream<RunSchedule> withShorterGaps(RunSchedule schedule) {
    List<Long> eventTimes = new ArrayList<>(schedule.sortedEventTimes());
    eventTimes.addFirst(0L);
    long gapMin = trials.areRunsCheap() ? GAP_MIN_NANOS : REAL_GAP_MIN_NANOS;
    ToLongFunction<Integer> gapAfter = i -> eventTimes.get(i + 1) - eventTimes.get(i);
    return IntStream.range(0, eventTimes.size() - 1)
        .boxed()
        .filter(i -> gapAfter.applyAsLong(i) > gapMin)
        .filter(i -> mayShortenGapAfter(eventTimes.get(i), schedule))
        .sorted(Comparator.comparingLong(gapAfter).reversed())
        .flatMap(i -> shortenGap(schedule, eventTimes.get(i), eventTimes.get(i + 1)));
  }

  /** A scenario with shorter faults would pass a build that only has a somewhat longer timeout. */
  private static boolean mayShortenGapAfter(long nanos, RunSchedule schedule) {
    return schedule.generatedLoadDuration().isEmpty()
        || schedule.faults().stream()
            .noneMatch(
                it -> it.startNanos() <= nanos && nanos < it.endNanos().orElse(Long.MAX_VALUE));
  }

  private static Stream<RunSchedule> shortenGap(RunSchedule schedule, long start, long end) {
    long gap = end - start;
    return Stream.of(
        schedule.movedEarlier(/* after= */ start, /* shiftNanos= */ gap - gap / 10),
        schedule.movedEarlier(/* after= */ start, /* shiftNanos= */ gap / 2));
  }

  private OptionalInt trySchedules(String description, List<RunSchedule> candidates) {
    return trySchedules(description, candidates, seedCount);
  }

  private OptionalInt trySchedules(
      String description, List<RunSchedule> candidates, int seedsPerCandidate) {
    return tryReductions(
        candidates.stream().map(it -> new Reduction(description, it)).toList(), seedsPerCandidate);
  }

  /** Makes a failing candidate the current schedule, and returns its index; empty if none fails. */
  private OptionalInt tryReductions(List<Reduction> candidates, int seedsPerCandidate) {
    Trials.Failure failure = trials.findFailing(candidates, seedsPerCandidate).orElse(null);
    if (failure == null) {
      return OptionalInt.empty();
    }
    RunSchedule before = current;
    current = failure.executed();
    progress.onReduction(
        candidates.get(failure.candidateIndex()).description(), before, current, trials.runCount());
    return OptionalInt.of(failure.candidateIndex());
  }
}
