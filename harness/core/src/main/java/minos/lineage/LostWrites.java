package minos.lineage;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.check.Counterexample;
import minos.check.proof.Certificate;
import minos.history.Operation;
import minos.outcome.ObjectChanges;

/**
 * Finds a write that the final reads lack. The checker stops at an object's first contradiction, so
 * a stale read would hide it.
 */
final class LostWrites {
  private LostWrites() {}

  /** Looks only at objects that have a contradiction, since a cause never makes a verdict. */
  static Optional<Counterexample> firstBehind(List<Counterexample> contradictions, RunFacts run) {
    Set<Object> keys =
        contradictions.stream().map(it -> it.refused().key()).collect(Collectors.toSet());
    return run.history().stream()
        .filter(it -> run.hasUniqueValues() && it.key() != null && keys.contains(it.key()))
        .collect(Collectors.groupingBy(it -> Optional.ofNullable(it.key())))
        .values()
        .stream()
        .flatMap(ofObject -> in(ofObject).stream())
        .min(Comparator.comparingLong(it -> it.refused().invocation().index()));
  }

  /**
   * Ballast is not in the history, and gets final reads only once its loss is proven. Its
   * counterexample cannot prove that again, since it lacks the writes of other stale values.
   */
  static boolean isLost(Operation write, Counterexample counterexample, RunFacts run) {
    List<Operation> ofObject = run.onObjectOf(write).toList();
    if (ofObject.isEmpty()) {
      return hasFinalReads(counterexample);
    }
    return run.hasUniqueValues()
        && !new ObjectChanges(ofObject).readsThatProveLossOf(write).isEmpty();
  }

  /** Whether the counterexample has enough reads to prove a loss by itself. */
  static boolean hasFinalReads(Counterexample ofBallast) {
    return ofBallast.core().size() > ObjectChanges.MISSES_OF_LOST_WRITE;
  }

  private static Optional<Counterexample> in(List<Operation> ofObject) {
    List<Operation> reads = ofObject.stream().filter(ObjectChanges::isRead).toList();
    if (reads.size() < ObjectChanges.MISSES_OF_LOST_WRITE) {
      return Optional.empty();
    }
    ObjectChanges changes = new ObjectChanges(ofObject);
    // A later write may be missing, too, but too recent to count as lost.
    return changes
        .missedBy(reads.get(reads.size() - ObjectChanges.MISSES_OF_LOST_WRITE))
        .flatMap(write ->
            changes.readsThatProveLossOf(write).stream()
                .findFirst()
                .map(read -> counterexample(write, read)));
  }

  private static Counterexample counterexample(Operation write, Operation read) {
    String sentence =
        "The %s was acknowledged, but the final reads lack it."
            .formatted(LineageFinder.subjectOf(write));
    return new Counterexample(
        read,
        /* possible= */ List.of(),
        new Certificate.InProse("lost write", List.of(write, read), sentence));
  }
}
