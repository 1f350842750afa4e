package minos.outcome;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.check.Counterexample;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.history.Op;
import minos.history.Operation;
import minos.outcome.stack.Signature;

/** Groups the counterexamples of a verdict by symptom, and creates one finding for each symptom. */
public final class Symptoms {
  /** A value of ballast that nobody wrote. */
  public static final String DAMAGED_VALUE = "damaged value";

  /** All signs of a lost or late write. */
  public static final String MISSING_WRITE = "missing write";

  static final String UNWRITTEN_VALUE = "a value out of nowhere";
  private static final String LOST_WRITE = "lost write";
  private static final String STALE_READ = "stale read";

  /**
   * Anomalies in which a read misses a write. Which of these names the checker reports depends on
   * the key's previous value.
   */
  private static final Set<String> READ_MISSES_WRITE_RULES =
      Set.of(LOST_WRITE, STALE_READ, "reads that exclude each other", "a read that goes back");

  /**
   * The symptoms of a lost or late write. Which one appears depends on the workload, and on the
   * operations that happen to follow.
   */
  private static final Set<String> MISSING_WRITE_SYMPTOMS =
      Set.of(
          "no order",
          "lost update",
          "lost element",
          "lost additions",
          "taken twice",
          "an empty queue that was not",
          "a lock held twice",
          "a lock released that was free",
          "a token that does not grow",
          "failed check of ballast");

  /**
   * How many counterexamples are examined. A store that loses everything has one for each of
   * thousands of keys.
   */
  private static final int COUNTEREXAMPLES_MAX = 50;

  private Symptoms() {}

  /** Maps all symptoms of a missing write to one signature; see {@link Finding#symptomClass}. */
  static Signature classOf(Signature symptom) {
    return isMissingWrite(symptom.reason())
        ? new Signature(MISSING_WRITE, /* frames= */ List.of())
        : symptom;
  }

  /** Whether an anomaly is a sign of a lost or late write. */
  public static boolean isMissingWrite(String anomaly) {
    return READ_MISSES_WRITE_RULES.contains(anomaly) || MISSING_WRITE_SYMPTOMS.contains(anomaly);
  }

  /** The read that misses a lost write; empty for other findings. */
  public static Optional<Operation> readOfLostWrite(Finding finding) {
    return finding.check() == RunCheck.HISTORY && finding.signature().reason().equals(LOST_WRITE)
        ? finding.evidence().counterexample().map(Counterexample::refused)
        : Optional.empty();
  }

  /** The finding for one contradiction in the history. */
  public static Finding findingOf(Counterexample counterexample, List<Operation> operations) {
    String name =
        symptom(counterexample, operations).orElse(counterexample.certificate().anomalyName());
    return Finding.of(RunCheck.HISTORY, /* isViolation= */ true, List.of(counterexample.sentence()))
        .with(
            new Signature(name, /* frames= */ List.of()),
            Finding.Evidence.of(Optional.of(counterexample)));
  }

  /** One finding for each symptom, starting with the smallest counterexample. */
  static List<Finding> findings(RunCheck check, Verdict verdict, List<Operation> operations) {
    if (verdict.validity() != Validity.INVALID) {
      return List.of();
    }
    List<Counterexample> smallestFirst =
        Verdicts.counterexamples(verdict)
            .sorted(Comparator.comparingInt(counterexample -> counterexample.core().size()))
            .limit(COUNTEREXAMPLES_MAX)
            .toList();
    Finding genericFinding = Finding.of(check, /* isViolation= */ true, verdict.reasons());
    if (smallestFirst.isEmpty()) {
      return List.of(genericFinding);
    }
    Map<String, Counterexample> bySymptom = new LinkedHashMap<>();
    smallestFirst.forEach(counterexample ->
        symptom(counterexample, operations)
            .ifPresent(name -> bySymptom.putIfAbsent(name, counterexample)));
    if (Set.of(UNWRITTEN_VALUE).containsAll(bySymptom.keySet())) {
      smallestFirst.stream()
          .filter(it -> !it.certificate().anomalyName().equals(UNWRITTEN_VALUE))
          .findFirst()
          .ifPresent(it -> bySymptom.put(it.certificate().anomalyName(), it));
    }
    smallestFirst.stream()
        .flatMap(it -> UnwrittenValues.after(it.refused(), operations).stream())
        .findFirst()
        .ifPresent(it -> bySymptom.putIfAbsent(UNWRITTEN_VALUE, it));
    return bySymptom.entrySet().stream()
        .map(each ->
            genericFinding.with(
                new Signature(each.getKey(), /* frames= */ List.of()),
                Finding.Evidence.of(Optional.of(each.getValue()))))
        .toList();
  }

  /**
   * Names the symptom, usually by the violated rule. A read that missed a write is a stale read if
   * a later read returns that write, and otherwise shows a lost write. Empty if a concurrent or
   * later write, or a read of yet another value, makes this undecidable.
   */
  private static Optional<String> symptom(
      Counterexample counterexample, List<Operation> operations) {
    if (!READ_MISSES_WRITE_RULES.contains(counterexample.certificate().anomalyName())) {
      return Optional.of(counterexample.certificate().anomalyName());
    }
    Operation wrongReadOperation = counterexample.refused();
    Op wrongRead = wrongReadOperation.completion().orElse(wrongReadOperation.invocation());

    for (Operation operation : operations) {
      Op completion = operation.completion().orElse(operation.invocation());
      // Skip other keys, failed operations, and those that ended before the wrong read began.
      if (!Objects.equals(operation.key(), wrongRead.key())
          || completion.type() == Op.Type.FAIL
          || completion.index() < wrongReadOperation.invocation().index()) {
        continue;
      }
      boolean isPossibleWrite = !completion.f().equals(wrongRead.f());
      if (isPossibleWrite) {
        return Optional.empty();
      }
      boolean isLaterRead =
          completion.type() == Op.Type.OK && operation.invocation().index() > wrongRead.index();
      if (isLaterRead && !Objects.equals(completion.value(), wrongRead.value())) {
        boolean returnsMissedWrite =
            counterexample.core().stream()
                .flatMap(it -> it.completion().stream())
                .anyMatch(it -> Objects.equals(it.value(), completion.value()));
        return returnsMissedWrite ? Optional.of(STALE_READ) : Optional.empty();
      }
    }
    return Optional.of(LOST_WRITE);
  }
}
