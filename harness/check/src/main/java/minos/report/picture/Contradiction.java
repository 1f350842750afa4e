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
 * @param key the object, or null if there is only one
 * @param core the operations, ordered by start time
 * @param illegalIndex index of the operation that cannot be linearized
 * @param anomaly name of the anomaly: {@code stale read}
 * @param sentence describes the anomaly in this history
 * @param keyedSentence the description with the key, if any: {@code stale read on key 3: ...}
 */
public record Contradiction(
    @Nullable Object key,
    List<OperationSpan> core,
    long illegalIndex,
    String anomaly,
    String sentence,
    Reason keyedSentence,
    Details details) {

  /**
   * The details that are computed only if a report shows them.
   *
   * @param explanation one sentence for each step of the argument
   * @param order the longest legal order: indices of its operations, with the state after each
   */
  public record Details(
      Supplier<List<String>> explanation, Supplier<SequencedMap<Long, String>> order) {}

  /** The contradiction with the fewest operations, in a verdict or its parts. */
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
    return core.stream().mapToLong(OperationSpan::from).min().orElse(0);
  }

  /** The time at which all operations had returned, in nanoseconds since the run began. */
  public long endNanos() {
    return core.stream().mapToLong(OperationSpan::lastKnownTime).max().orElse(0);
  }

  /**
   * The operations to show: all of them, or a window around the illegal operation.
   *
   * @param maxOperations the maximum number of operations
   */
  public List<OperationSpan> excerpt(int maxOperations) {
    if (core.size() <= maxOperations) {
      return core;
    }
    int at = 0;
    while (at < core.size() - 1 && core.get(at).index() != illegalIndex) {
      at++;
    }
    // Earlier operations explain more than later ones.
    int to = Math.min(core.size(), Math.max(maxOperations, at + 1 + maxOperations / 4));
    return core.subList(to - maxOperations, to);
  }

  private static Contradiction of(Counterexample counterexample) {
    return new Contradiction(
        counterexample.refused().key(),
        counterexample.core().stream().map(OperationSpan::of).toList(),
        counterexample.refused().invocation().index(),
        counterexample.certificate().rule(),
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
