package minos.report.picture;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import minos.check.Counterexample;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.proof.Reason;
import minos.check.proof.Step;
import minos.check.proof.ViolationExplainer;
import org.jspecify.annotations.Nullable;

/**
 * The smallest non-linearizable part of a history.
 *
 * @param key the object's key; null if there is only one object
 * @param operations the contradicting operations, ordered by start time
 * @param illegalIndex the history index of the operation that cannot be linearized
 * @param anomaly name of the anomaly: {@code stale read}
 * @param sentence describes the anomaly in this history
 * @param sentenceWithKey the description with the object's key, if it has one: {@code stale read on
 *     key 3: ...}
 */
public record Contradiction(
    @Nullable Object key,
    List<OperationSpan> operations,
    long illegalIndex,
    String anomaly,
    String sentence,
    Reason sentenceWithKey,
    Details details) {

  /**
   * Lazily computed details for reports.
   *
   * @param explanation one sentence per step of the proof
   * @param order the longest legal order of operations, as a map from operation index to resulting
   *     state
   */
  public record Details(
      Supplier<List<String>> explanation, Supplier<SequencedMap<Long, String>> order) {}

  /** The smallest contradiction in a verdict or its sub-verdicts. */
  public static Optional<Contradiction> of(Verdict verdict) {
    return Verdicts.counterexamples(verdict)
        .min(Comparator.comparingInt(counterexample -> counterexample.core().size()))
        .map(Contradiction::of);
  }

  /** All contradictions, one for each object that failed, in the order of the verdict. */
  public static List<Contradiction> all(Verdict verdict) {
    return Verdicts.counterexamples(verdict).map(Contradiction::of).toList();
  }

  /** The time at which the first operation began, in nanoseconds since the run began. */
  public long startNanos() {
    return operations.stream().mapToLong(OperationSpan::startTime).min().orElse(0);
  }

  /** The time at which all operations had returned, in nanoseconds since the run began. */
  public long endNanos() {
    return operations.stream().mapToLong(OperationSpan::lastKnownTime).max().orElse(0);
  }

  /**
   * The operations to show: all of them, or a window around the illegal operation.
   *
   * @param maxOperations the maximum number of operations
   */
  public List<OperationSpan> excerpt(int maxOperations) {
    if (operations.size() <= maxOperations) {
      return operations;
    }
    int illegalPosition = 0;
    while (illegalPosition < operations.size() - 1
        && operations.get(illegalPosition).index() != illegalIndex) {
      illegalPosition++;
    }
    // Show mostly the operations before the illegal one, since they explain more.
    int shownAfter = maxOperations / 4;
    int preferredEnd = illegalPosition + 1 + shownAfter;
    int end = Math.min(operations.size(), Math.max(maxOperations, preferredEnd));
    return operations.subList(end - maxOperations, end);
  }

  private static Contradiction of(Counterexample counterexample) {
    return new Contradiction(
        counterexample.refused().key(),
        counterexample.core().stream().map(OperationSpan::of).toList(),
        counterexample.refused().invocation().index(),
        counterexample.certificate().anomalyName(),
        counterexample.sentence(),
        ViolationExplainer.sentence(counterexample.certificate(), counterexample.refused().key()),
        new Details(
            counterexample.explanation(), () -> statesByIndex(counterexample.order().get())));
  }

  private static SequencedMap<Long, String> statesByIndex(List<Step> steps) {
    SequencedMap<Long, String> states = new LinkedHashMap<>();
    steps.forEach(step -> states.put(step.operation().invocation().index(), step.state()));
    return states;
  }
}
