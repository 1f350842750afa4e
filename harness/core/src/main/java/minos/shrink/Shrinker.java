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
  private static final int MORE_SEEDS = 4;

  /** The number of seeds that are worth trying for a candidate. */
  private static final int SEEDS_MAX = 64;

  /** A candidate that removes much is worth more tries. */
  private static final int SEEDS_OF_MUCH = 6;

  /** Shorter pauses stay, because shortening them does not help the reader. */
  private static final long GAP_MIN_NANOS = 50_000_000;

  private static final long REAL_GAP_MIN_NANOS = 1_000_000_000;
  private static final int NODES_MIN = 1;

  /** How many candidates of a step with small gains are worth a real run. */
  private static final int COSTLY_MAX = 3;

  private final Trials trials;
  private final boolean tellsWhoLeads;
  private final boolean fixedNodes;
  private final Listener progress;
  private RunSchedule current;
  private int seeds = 1;
  private boolean triesPauses = true;
  private boolean hasMinimalGroups;

  /** Called after each successful reduction. */
  public interface Listener {
    /**
     * @param what kind of reduction it was
     * @param trials number of runs so far
     */
    void smaller(String what, RunSchedule before, RunSchedule after, long trials);
  }

  /**
   * @param failing the schedule to shrink
   * @param tellsWhoLeads whether the system reports its leader, so that faults can target it
   * @param fixedNodes whether the number of nodes cannot change
   */
  public Shrinker(
      RunSchedule failing,
      Trials trials,
      boolean tellsWhoLeads,
      boolean fixedNodes,
      Listener progress) {
    this.current = failing;
    this.trials = trials;
    this.tellsWhoLeads = tellsWhoLeads;
    this.fixedNodes = fixedNodes;
    this.progress = progress;
  }

  /**
   * Tries no pause in place of a kill. A suite needs that: a known bug that pauses show would make
   * such a run fail, and so take the blame for a new one.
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
    for (; seeds <= (trials.areCheap() ? SEEDS_MAX : 1); seeds *= MORE_SEEDS) {
      RunSchedule before;
      do {
        before = current;
        round();
      } while (!current.equals(before) && !trials.isOver());
    }
    return current;
  }

  /** Whether there was time to see that it does not fail with fewer or weaker groups of faults. */
  public boolean hasMinimalGroups() {
    return hasMinimalGroups || current.faults().isEmpty();
  }

  /** Comes first where runs are costly, since these groups say what kind of bug it is. */
  public void reduceFaultGroups() {
    // A whole real run is too long to be repeated with every small change.
    boolean hasFailed = false;
    while (!hasFailed && !trials.isOver()) {
      hasFailed = firstOf(trials.likelyCauses(), seeds).isPresent();
    }
    boolean isSmaller = true;
    while (isSmaller) {
      isSmaller = firstOf(WeakerFaults.ofGroups(current), seeds).isPresent();
    }
    hasMinimalGroups = !trials.isOver();
  }

  /** The number of runs so far. */
  public long trials() {
    return trials.count();
  }

  private void round() {
    if (trials.areCheap()) {
      end();
      objects();
      reduce("final reads", current.finalReads(), RunSchedule::withFinalReads);
    }
    if (current.load().isEmpty()) {
      reduce("faults", current.faults(), RunSchedule::withFaults);
    } else {
      faultsOfScenario();
    }
    firstOf(WeakerFaults.of(current, triesPauses), seeds);
    firstOf(trials.likelyCauses(), seeds);
    if (tellsWhoLeads) {
      roles();
    }
    current.mishaps().ifPresent(lost -> reduce("messages", lost, RunSchedule::withMishaps));
    operations();
    repeat("nodes", this::withFewerNodes);
    if (current.load().isEmpty() && current.activeClients().size() < current.clients()) {
      first("clients", List.of(current.withoutIdleClients()));
    }
    repeat("clients", Shrinker::withFewerClients);
    repeat("pauses", this::withShorterPauses);
  }

  /** Removes as many elements of one of the schedule's lists as possible. */
  private <T> void reduce(
      String what, List<T> all, BiFunction<RunSchedule, List<T>, RunSchedule> with) {
    DeltaDebugging.reduce(
        all, parts -> first(what, parts.stream().map(part -> with.apply(current, part)).toList()));
  }

  /**
   * A scenario fails much sooner than it passes, so small removals do not wait for the large ones,
   * but run beside them.
   */
  private void faultsOfScenario() {
    boolean isSmaller = true;
    while (isSmaller && !current.faults().isEmpty()) {
      List<FaultScript.Entry> all = current.faults();
      List<RunSchedule> fewer =
          IntStream.of(2, 4, all.size())
              .mapToObj(parts -> DeltaDebugging.without(all, Math.min(parts, all.size())))
              .flatMap(List::stream)
              .distinct()
              .map(current::withFaults)
              .toList();
      isSmaller = first("faults", fewer).isPresent();
    }
  }

  /** Takes small steps for as long as one of them fails. */
  private void repeat(String what, Function<RunSchedule, Stream<RunSchedule>> steps) {
    long most = trials.areCheap() ? Long.MAX_VALUE : COSTLY_MAX;
    boolean isSmaller = true;
    while (isSmaller) {
      isSmaller = first(what, steps.apply(current).limit(most).toList()).isPresent();
    }
  }

  private void objects() {
    List<Object> keys = current.keys();
    if (keys.size() > 1) {
      first("objects", keys.stream().map(current::ofKey).toList(), Math.max(seeds, SEEDS_OF_MUCH));
    }
  }

  /**
   * Targets the leader instead of a named node, which tells the reader more and does not depend on
   * who wins an election.
   */
  private void roles() {
    for (int number = 0; number < current.faults().size(); number++) {
      FaultScript.Entry entry = current.faults().get(number);
      Optional<Fault> ofLeader = entry.fault().type().variant("leader");
      if (entry.fault() instanceof Fault.Resolved
          && entry.leader().isEmpty()
          && ofLeader.isPresent()) {
        List<FaultScript.Entry> changed = new ArrayList<>(current.faults());
        changed.set(number, entry.with(ofLeader.get()));
        first("leader targets", List.of(current.withFaults(changed)));
      }
    }
  }

  private void operations() {
    DeltaDebugging.reduce(
        current.ops(),
        parts -> {
          boolean much = 4 * parts.getFirst().size() <= 3 * current.ops().size();
          return first(
              "operations",
              parts.stream().map(current::withOps).toList(),
              much ? Math.max(seeds, SEEDS_OF_MUCH) : seeds);
        });
  }

  /** Finds the earliest end that still fails, by binary search. */
  private void end() {
    List<Long> moments = current.sortedMoments();
    int fails = moments.size() - 1;
    int passes = -1;
    while (fails - passes > 1) {
      int middle = (fails + passes) >>> 1;
      if (first("time", List.of(current.until(moments.get(middle)))).isPresent()) {
        fails = middle;
      } else {
        passes = middle;
      }
    }
  }

  private Stream<RunSchedule> withFewerNodes(RunSchedule from) {
    List<String> names = fixedNodes || from.nodes() <= NODES_MIN ? List.of() : from.nodeNames();
    List<List<String>> gone = new ArrayList<>();
    for (String one : names) {
      names.stream()
          .filter(other -> other.compareTo(one) > 0 && names.size() > NODES_MIN + 1)
          .forEach(other -> gone.add(List.of(one, other)));
    }
    names.forEach(one -> gone.add(List.of(one)));
    return (trials.areCheap() ? gone : likelyRemovals(gone))
        .stream().map(some -> new NodeRemoval(names, some).of(from));
  }

  /** Real clusters keep an odd number of nodes, and the nodes that have led. */
  private List<List<String>> likelyRemovals(List<List<String>> all) {
    List<String> leaders =
        current.faults().stream().flatMap(fault -> fault.leader().stream()).toList();
    return all.reversed().stream()
        .filter(
            gone -> (current.nodes() - gone.size()) % 2 == 1 && Collections.disjoint(gone, leaders))
        .filter(gone -> current.nodes() - gone.size() > 1 || current.load().isEmpty())
        .toList();
  }

  private static Stream<RunSchedule> withFewerClients(RunSchedule from) {
    List<Integer> used = from.activeClients();
    return used.stream()
        .flatMap(one ->
            used.stream()
                .filter(other -> other > one)
                .map(other -> from.mergingClients(one, other)));
  }

  /** Shortens pauses, the longest first, to a tenth or else to half. */
  private Stream<RunSchedule> withShorterPauses(RunSchedule from) {
    List<Long> moments = new ArrayList<>(from.sortedMoments());
    moments.addFirst(0L);
    long gapMin = trials.areCheap() ? GAP_MIN_NANOS : REAL_GAP_MIN_NANOS;
    return IntStream.range(0, moments.size() - 1)
        .filter(i -> moments.get(i + 1) - moments.get(i) > gapMin)
        .boxed()
        .sorted(Comparator.comparingLong(i -> moments.get(i) - moments.get(i + 1)))
        .flatMap(i -> shorter(from, moments.get(i), moments.get(i + 1)));
  }

  private static Stream<RunSchedule> shorter(RunSchedule from, long begin, long end) {
    long gap = end - begin;
    return Stream.of(from.movedEarlier(begin, gap - gap / 10), from.movedEarlier(begin, gap / 2));
  }

  private OptionalInt first(String what, List<RunSchedule> candidates) {
    return first(what, candidates, seeds);
  }

  private OptionalInt first(String what, List<RunSchedule> candidates, int seedsOfEach) {
    return firstOf(candidates.stream().map(one -> new Reduction(what, one)).toList(), seedsOfEach);
  }

  /** Continues with a candidate that fails, and returns its index. */
  private OptionalInt firstOf(List<Reduction> candidates, int seedsOfEach) {
    Trials.Failure failure = trials.first(candidates, seedsOfEach).orElse(null);
    if (failure == null) {
      return OptionalInt.empty();
    }
    RunSchedule before = current;
    current = failure.executed();
    progress.smaller(candidates.get(failure.candidate()).what(), before, current, trials.count());
    return OptionalInt.of(failure.candidate());
  }
}
