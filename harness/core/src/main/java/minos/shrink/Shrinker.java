package minos.shrink;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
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

  /** Called after each successful reduction. */
  public interface Listener {
    /**
     * @param what kind of reduction it was
     * @param trials number of runs so far
     */
    void smaller(String what, RunSchedule before, RunSchedule after, long trials);
  }

  /**
   * Creates a shrinker of a simulated run.
   *
   * @param failing the schedule to shrink
   * @param fails whether a schedule fails in the same way; called on several threads
   * @param over whether time is up; the smallest schedule until then is the result
   * @param tellsWhoLeads whether the system reports its leader, so that faults can target it
   */
  public Shrinker(
      RunSchedule failing,
      Predicate<RunSchedule> fails,
      BooleanSupplier over,
      boolean tellsWhoLeads,
      int threads,
      Listener progress) {
    this(failing, new SimulatedTrials(fails, over, threads), tellsWhoLeads, false, progress);
  }

  /**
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

  /** Returns the smallest schedule that was found. */
  public RunSchedule run() {
    // A whole real run is too long to be repeated with every small change.
    boolean hasFailed = trials.areCheap();
    while (!hasFailed && !trials.isOver()) {
      hasFailed = firstOf(trials.likelyCauses(), seeds).isPresent();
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

  /** The number of runs so far. */
  public long trials() {
    return trials.count();
  }

  private void round() {
    if (trials.areCheap()) {
      end();
      objects();
      finalReads();
    }
    faults();
    firstOf(trials.likelyCauses(), seeds);
    if (tellsWhoLeads) {
      roles();
    }
    messages();
    operations();
    nodes();
    clients();
    pauses();
  }

  private void objects() {
    List<Object> keys = current.keys();
    if (keys.size() > 1) {
      first("objects", keys.stream().map(current::ofKey).toList(), Math.max(seeds, SEEDS_OF_MUCH));
    }
  }

  private void finalReads() {
    DeltaDebugging.reduce(
        current.finalReads(), parts -> firstPart("final reads", parts, current::withFinalReads));
  }

  private void faults() {
    DeltaDebugging.reduce(
        current.faults(), parts -> firstPart("faults", parts, current::withFaults));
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

  /** Reduces the number of lost, duplicated and late messages, if these are known. */
  private void messages() {
    current
        .mishaps()
        .ifPresent(mishaps ->
            DeltaDebugging.reduce(
                mishaps, parts -> firstPart("messages", parts, current::withMishaps)));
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

  private void nodes() {
    boolean smaller = true;
    while (smaller && !fixedNodes && current.nodes() > NODES_MIN) {
      List<String> names = current.nodeNames();
      List<List<String>> gone = new ArrayList<>();
      for (String one : names) {
        names.stream()
            .filter(other -> other.compareTo(one) > 0 && names.size() > NODES_MIN + 1)
            .forEach(other -> gone.add(List.of(one, other)));
      }
      names.forEach(one -> gone.add(List.of(one)));
      RunSchedule from = current;
      smaller =
          first(
                  "nodes",
                  few(
                      (trials.areCheap() ? gone : likelyRemovals(gone))
                          .stream().map(some -> new NodeRemoval(names, some).of(from)).toList()))
              .isPresent();
    }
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

  private List<RunSchedule> few(List<RunSchedule> candidates) {
    return trials.areCheap()
        ? candidates
        : candidates.subList(0, Math.min(COSTLY_MAX, candidates.size()));
  }

  private void clients() {
    if (current.load().isEmpty() && current.activeClients().size() < current.clients()) {
      first("clients", List.of(current.withoutIdleClients()));
    }
    boolean smaller = true;
    while (smaller) {
      RunSchedule from = current;
      List<Integer> used = from.activeClients();
      List<RunSchedule> joined = new ArrayList<>();
      for (int place : used) {
        used.stream()
            .filter(other -> other > place)
            .forEach(other -> joined.add(from.mergingClients(place, other)));
      }
      smaller = first("clients", few(joined)).isPresent();
    }
  }

  /** Shortens pauses, the longest first, to a tenth or else to half. */
  private void pauses() {
    boolean smaller = true;
    while (smaller) {
      RunSchedule from = current;
      List<Long> moments = new ArrayList<>(from.sortedMoments());
      moments.addFirst(0L);
      smaller =
          first(
                  "pauses",
                  few(
                      IntStream.range(0, moments.size() - 1)
                          .filter(i ->
                              moments.get(i + 1) - moments.get(i)
                                  > (trials.areCheap() ? GAP_MIN_NANOS : REAL_GAP_MIN_NANOS))
                          .boxed()
                          .sorted(
                              Comparator.comparingLong(i -> moments.get(i) - moments.get(i + 1)))
                          .flatMap(i -> shorter(from, moments.get(i), moments.get(i + 1)))
                          .toList()))
              .isPresent();
    }
  }

  private static Stream<RunSchedule> shorter(RunSchedule from, long begin, long end) {
    long gap = end - begin;
    return Stream.of(from.movedEarlier(begin, gap - gap / 10), from.movedEarlier(begin, gap / 2));
  }

  private <T> OptionalInt firstPart(String what, List<T> parts, Function<T, RunSchedule> as) {
    return first(what, parts.stream().map(as).toList());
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
