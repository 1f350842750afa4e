package minos.shrink;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import minos.cluster.Mishap;
import minos.shrink.ExecutedOperations.Executed;

/** All smaller schedules that are worth a try after a run has failed, the most promising first. */
final class Reductions {
  /** The maximum number of parts into which a list is split, to remove one part at a time. */
  private static final int FEW = 8;

  private static final List<Long> PAUSES_MAX = List.of(100_000_000L, 300_000_000L, 1_000_000_000L);

  /**
   * Among schedules of equal size, one counts as smaller only if it is shorter by at least this
   * time.
   */
  private static final long SHORTER_MIN_NANOS = 300_000_000;

  private final FailedRun<?> run;
  private final RunSchedule whole;
  private final boolean fixedNodes;
  private final List<Reduction> all = new ArrayList<>();

  private Reductions(FailedRun<?> run, boolean fixedNodes) {
    this.run = run;
    this.whole = run.schedule();
    this.fixedNodes = fixedNodes;
  }

  /**
   * @param fixedNodes whether the number of nodes cannot change
   */
  static List<Reduction> of(FailedRun<?> run, boolean fixedNodes) {
    Reductions reductions = new Reductions(run, fixedNodes);
    reductions.all.addAll(ReductionsToContradiction.of(run));
    reductions.faults();
    reductions.operations();
    reductions.network();
    reductions.nodes();
    reductions.pauses();
    Set<RunSchedule> seen = new HashSet<>();
    return reductions.all.stream()
        .filter(one -> isSmaller(one.schedule(), run.schedule()) && seen.add(one.schedule()))
        .toList();
  }

  private static boolean isSmaller(RunSchedule schedule, RunSchedule than) {
    int order = RunSchedule.BY_SIZE.compare(schedule, than);
    return order < 0 || (order == 0 && than.end() - schedule.end() >= SHORTER_MIN_NANOS);
  }

  private void faults() {
    if (!whole.faults().isEmpty()) {
      all.add(new Reduction("no faults", whole.withFaults(List.of())));
      addWithout("fewer faults", whole.faults(), whole::withFaults);
    }
  }

  private void operations() {
    ExecutedOperations executed = new ExecutedOperations(run);
    List<Executed> core = executed.contradiction();
    List<Executed> others = executed.all().stream().filter(one -> !one.contradicts()).toList();
    addWithout(
        "fewer operations",
        others,
        left -> {
          Set<Executed> some = new HashSet<>(left);
          some.addAll(core);
          return executed.scheduleOf(executed.all().stream().filter(some::contains).toList());
        });
  }

  /** Adds schedules that lose fewer messages, none, or only those that this run has lost. */
  private void network() {
    Optional<List<Mishap>> mishaps = whole.mishaps();
    if (mishaps.isPresent()) {
      addWithout("fewer lost messages", mishaps.get(), whole::withMishaps);
    } else {
      all.add(new Reduction("no lost messages", whole.withReliableNetwork(List.of())));
      all.add(new Reduction("the same lost messages", whole.withReliableNetwork(run.mishaps())));
    }
  }

  private void nodes() {
    if (!fixedNodes) {
      for (int left : List.of(1, 3)) {
        if (left < whole.nodes()) {
          List<String> gone = whole.nodeNames().subList(left, whole.nodes());
          all.add(new Reduction("fewer nodes", new NodeRemoval(whole.nodeNames(), gone).of(whole)));
        }
      }
    }
  }

  private void pauses() {
    PAUSES_MAX.forEach(
        longest -> all.add(new Reduction("shorter pauses", whole.withPausesUpTo(longest))));
    long lead = whole.sortedMoments().stream().findFirst().orElse(0L);
    all.add(new Reduction("an earlier begin", whole.movedEarlier(-1, lead / 2)));
  }

  /**
   * Adds schedules without half, a quarter or an eighth of a list, or without a single element of a
   * short list.
   */
  private <T> void addWithout(String what, List<T> list, Function<List<T>, RunSchedule> with) {
    for (int parts = 2; parts <= FEW; parts *= 2) {
      int number = 2 * parts > FEW ? Math.min(FEW, list.size()) : parts;
      if (number <= list.size()) {
        DeltaDebugging.without(list, number)
            .forEach(left -> all.add(new Reduction(what, with.apply(left))));
      }
    }
  }
}
