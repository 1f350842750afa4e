package minos.shrink;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;

/**
 * Reduces a schedule as long as it still fails: first to the likely causes, then to fewer faults,
 * operations, nodes and clients, and less time. Every change also changes random choices, so in the
 * simulation candidates are tried with several seeds: one at first, more when nothing else helps.
 */
public final class Shrinker {
  private static final int SEEDS_GROWTH_FACTOR = 4;

  /** The number of seeds that are worth trying for a candidate. */
  private static final int SEEDS_MAX = 64;

  /** A large reduction is worth more tries. */
  private static final int LARGE_REDUCTION_SEEDS = 6;

  /** Shorter pauses are kept: shrinking them would not clarify the result. */
  private static final long GAP_MIN_NANOS = 50_000_000;

  private static final long REAL_GAP_MIN_NANOS = 1_000_000_000;
  private static final int NODES_MIN = 1;

  /** The maximum number of candidates that a low-gain step tries with real runs. */
  private static final int REAL_CANDIDATES_MAX = 3;

  private final Trials trials;
  private final boolean reportsLeader;
  private final boolean fixedNodes;
  private final Listener progress;
  private RunSchedule current;
  private int seedCount = 1;
  private boolean triesPauses = true;
  private boolean hasMinimalGroups;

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
   * @param fixedNodes whether the number of nodes cannot change
   */
  public Shrinker(
      RunSchedule failing,
      Trials trials,
      boolean reportsLeader,
      boolean fixedNodes,
      Listener progress) {
    this.current = failing;
    this.trials = trials;
    this.reportsLeader = reportsLeader;
    this.fixedNodes = fixedNodes;
    this.progress = progress;
  }

  /**
   * Disables replacing kills with pauses. In a suite, a pause could trigger a known bug, which
   * would be confused with the new bug.
   */
  public Shrinker withoutNewPauses() {
    triesPauses = false;
    return this;
  }

  /** Returns the smallest schedule that was found. */
  public RunSchedule run() {
    if (!trials.areCheap() && !hasMinimalGroups) {
      reduceFaultGroups();
    }
    for (; seedCount <= (trials.areCheap() ? SEEDS_MAX : 1); seedCount *= SEEDS_GROWTH_FACTOR) {
      RunSchedule before;
      do {
        before = current;
        runPasses();
      } while (!current.equals(before) && !trials.isTimeUp());
    }
    return current;
  }

  /**
   * Whether there was time to confirm that the schedule does not fail with fewer or weaker fault
   * groups.
   */
  public boolean hasMinimalGroups() {
    return hasMinimalGroups || current.faults().isEmpty();
  }

  /**
   * Minimizes the fault groups. This comes first if runs are costly, since the groups identify the
   * kind of bug.
   */
  public void reduceFaultGroups() {
    // A whole real run is too long to be repeated with every small change.
    boolean hasFailed = false;
    while (!hasFailed && !trials.isTimeUp()) {
      hasFailed = tryReductions(trials.likelyCauses(), seedCount).isPresent();
    }
    boolean isSmaller = true;
    while (isSmaller) {
      isSmaller = tryReductions(WeakerFaults.groupReductions(current), seedCount).isPresent();
    }
    hasMinimalGroups = !trials.isTimeUp();
  }

  /** The number of runs so far. */
  public long trialCount() {
    return trials.runCount();
  }

  private void runPasses() {
    if (trials.areCheap()) {
      truncateEnd();
      reduceToOneKey();
      reduce("final reads", current.finalReads(), RunSchedule::withFinalReads);
    }
    if (current.generatedLoad().isEmpty()) {
      reduce("faults", current.faults(), RunSchedule::withFaults);
    } else {
      reduceScenarioFaults();
    }
    tryReductions(WeakerFaults.of(current, triesPauses), seedCount);
    tryReductions(trials.likelyCauses(), seedCount);
    if (reportsLeader) {
      retargetAtLeader();
    }
    current
        .messageFaults()
        .ifPresent(lost -> reduce("messages", lost, RunSchedule::withMessageFaults));
    reduceOperations();
    reduceRepeatedly("nodes", this::withFewerNodes);
    if (current.generatedLoad().isEmpty()
        && current.activeClients().size() < current.clientCount()) {
      trySchedules("clients", List.of(current.withoutIdleClients()));
    }
    reduceRepeatedly("clients", Shrinker::withFewerClients);
    reduceRepeatedly("pauses", this::withShorterPauses);
  }

  /** Removes as many elements of one of the schedule's lists as possible. */
  private <T> void reduce(
      String description, List<T> all, BiFunction<RunSchedule, List<T>, RunSchedule> replaceList) {
    DeltaDebugging.reduce(
        all,
        parts ->
            trySchedules(
                description,
                parts.stream().map(part -> replaceList.apply(current, part)).toList()));
  }

  /** A scenario that fails ends much sooner, so small and large removals are tried concurrently. */
  private void reduceScenarioFaults() {
    boolean isSmaller = true;
    while (isSmaller && !current.faults().isEmpty()) {
      List<FaultScript.Entry> all = current.faults();
      List<RunSchedule> candidates =
          IntStream.of(2, 4, all.size())
              .mapToObj(parts -> DeltaDebugging.complements(all, Math.min(parts, all.size())))
              .flatMap(List::stream)
              .distinct()
              .map(current::withFaults)
              .toList();
      isSmaller = trySchedules("faults", candidates).isPresent();
    }
  }

  /** Applies small reductions for as long as one of them still fails. */
  private void reduceRepeatedly(
      String description, Function<RunSchedule, Stream<RunSchedule>> steps) {
    long candidatesMax = trials.areCheap() ? Long.MAX_VALUE : REAL_CANDIDATES_MAX;
    boolean isSmaller = true;
    while (isSmaller) {
      isSmaller =
          trySchedules(description, steps.apply(current).limit(candidatesMax).toList()).isPresent();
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
   * Targets the leader instead of a named node, which tells the reader more and does not depend on
   * who wins an election.
   */
  private void retargetAtLeader() {
    for (int number = 0; number < current.faults().size(); number++) {
      FaultScript.Entry entry = current.faults().get(number);
      Optional<Fault> leaderVariant = entry.fault().type().findVariant("leader");
      if (entry.fault() instanceof Fault.Resolved
          && entry.leader().isEmpty()
          && leaderVariant.isPresent()) {
        List<FaultScript.Entry> changed = new ArrayList<>(current.faults());
        changed.set(number, entry.with(leaderVariant.get()));
        trySchedules("leader targets", List.of(current.withFaults(changed)));
      }
    }
  }

  private void reduceOperations() {
    DeltaDebugging.reduce(
        current.ops(),
        parts -> {
          boolean isLargeReduction = 4 * parts.getFirst().size() <= 3 * current.ops().size();
          return trySchedules(
              "operations",
              parts.stream().map(current::withOps).toList(),
              isLargeReduction ? Math.max(seedCount, LARGE_REDUCTION_SEEDS) : seedCount);
        });
  }

  /** Finds the earliest end that still fails, by binary search. */
  private void truncateEnd() {
    List<Long> moments = current.sortedEventTimes();
    int failingIndex = moments.size() - 1;
    int passingIndex = -1;
    while (failingIndex - passingIndex > 1) {
      int middle = (failingIndex + passingIndex) >>> 1;
      if (trySchedules("time", List.of(current.truncatedAt(moments.get(middle)))).isPresent()) {
        failingIndex = middle;
      } else {
        passingIndex = middle;
      }
    }
  }

  private Stream<RunSchedule> withFewerNodes(RunSchedule schedule) {
    List<String> names =
        fixedNodes || schedule.nodeCount() <= NODES_MIN ? List.of() : schedule.nodeNames();
    List<List<String>> removals = new ArrayList<>();
    for (String node : names) {
      names.stream()
          .filter(other -> other.compareTo(node) > 0 && names.size() > NODES_MIN + 1)
          .forEach(other -> removals.add(List.of(node, other)));
    }
    names.forEach(node -> removals.add(List.of(node)));
    return (trials.areCheap() ? removals : likelyRemovals(removals))
        .stream().map(removed -> new NodeRemoval(names, removed).applyTo(schedule));
  }

  /** For real clusters, keeps the number of nodes odd, and keeps the nodes that were leaders. */
  private List<List<String>> likelyRemovals(List<List<String>> all) {
    List<String> leaders =
        current.faults().stream().flatMap(fault -> fault.leader().stream()).toList();
    return all.reversed().stream()
        .filter(removal ->
            (current.nodeCount() - removal.size()) % 2 == 1
                && Collections.disjoint(removal, leaders))
        .filter(removal ->
            current.nodeCount() - removal.size() > 1 || current.generatedLoad().isEmpty())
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

  /** Shortens pauses, the longest first, to a tenth or else to half. */
  private Stream<RunSchedule> withShorterPauses(RunSchedule schedule) {
    List<Long> moments = new ArrayList<>(schedule.sortedEventTimes());
    moments.addFirst(0L);
    long gapMin = trials.areCheap() ? GAP_MIN_NANOS : REAL_GAP_MIN_NANOS;
    return IntStream.range(0, moments.size() - 1)
        .filter(i -> moments.get(i + 1) - moments.get(i) > gapMin)
        .boxed()
        .sorted(Comparator.comparingLong(i -> moments.get(i) - moments.get(i + 1)))
        .flatMap(i -> shortenGap(schedule, moments.get(i), moments.get(i + 1)));
  }

  private static Stream<RunSchedule> shortenGap(RunSchedule schedule, long begin, long end) {
    long gap = end - begin;
    return Stream.of(
        schedule.movedEarlier(begin, gap - gap / 10), schedule.movedEarlier(begin, gap / 2));
  }

  private OptionalInt trySchedules(String description, List<RunSchedule> candidates) {
    return trySchedules(description, candidates, seedCount);
  }

  private OptionalInt trySchedules(
      String description, List<RunSchedule> candidates, int seedsPerCandidate) {
    return tryReductions(
        candidates.stream().map(it -> new Reduction(description, it)).toList(), seedsPerCandidate);
  }

  /** Makes a failing candidate the current schedule, and returns its index. */
  private OptionalInt tryReductions(List<Reduction> candidates, int seedsPerCandidate) {
    Trials.Failure failure = trials.findFailing(candidates, seedsPerCandidate).orElse(null);
    if (failure == null) {
      return OptionalInt.empty();
    }
    RunSchedule before = current;
    current = failure.executed();
    progress.onReduction(
        candidates.get(failure.candidate()).description(), before, current, trials.runCount());
    return OptionalInt.of(failure.candidate());
  }
}
