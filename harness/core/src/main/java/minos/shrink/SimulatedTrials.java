package minos.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Trials in the simulation, where a schedule that has failed once with a seed always does. */
public final class SimulatedTrials implements Trials {
  private final Predicate<RunSchedule> fails;
  private final BooleanSupplier over;
  private final int threads;
  private long count;

  /**
   * @param fails whether a schedule fails in the same way; called on several threads
   * @param over whether time is up; the smallest schedule until then is the result
   */
  public SimulatedTrials(Predicate<RunSchedule> fails, BooleanSupplier over, int threads) {
    this.fails = fails;
    this.over = over;
    this.threads = threads;
  }

  /** Tries all candidates with one seed before the next seed. */
  @Override
  public Optional<Failure> first(List<Reduction> candidates, int seeds) {
    List<RunSchedule> tries = new ArrayList<>();
    for (int more = 0; more < seeds; more++) {
      for (Reduction candidate : candidates) {
        tries.add(candidate.schedule().withSeed(candidate.schedule().seed() + more));
      }
    }
    for (int from = 0; from < tries.size() && !isOver(); from += threads) {
      List<RunSchedule> batch = tries.subList(from, Math.min(tries.size(), from + threads));
      count += batch.size();
      int first =
          (threads > 1 ? batch.parallelStream() : batch.stream())
              .map(fails::test)
              .toList()
              .indexOf(true);
      if (first >= 0) {
        return Optional.of(new Failure((from + first) % candidates.size(), batch.get(first)));
      }
    }
    return Optional.empty();
  }

  @Override
  public List<Reduction> likelyCauses() {
    return List.of();
  }

  @Override
  public boolean areCheap() {
    return true;
  }

  @Override
  public boolean isOver() {
    return over.getAsBoolean();
  }

  @Override
  public long count() {
    return count;
  }
}
