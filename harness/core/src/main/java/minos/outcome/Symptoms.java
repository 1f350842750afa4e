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

/** Makes a finding of each class of symptom among the contradictions of a verdict. */
public final class Symptoms {
  private static final String LOST_WRITE = "lost write";
  private static final String STALE_READ = "stale read";

  /**
   * The rules for a read that misses a write. Which one applies depends on what the key held
   * before.
   */
  private static final Set<String> MISSED_WRITE =
      Set.of(LOST_WRITE, STALE_READ, "reads that exclude each other", "a read that goes back");

  /**
   * How a change that is lost or late shows. That depends on the workload, and on which operations
   * happen to follow it.
   */
  private static final Set<String> SIGNS_OF_MISSING_WRITE =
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
          "failed check of ballast",
          "failed check of replicas");

  /** A store that loses everything has a contradiction for each of thousands of keys. */
  private static final int EXAMINED_MAX = 50;

  private Symptoms() {}

  /** See {@link Finding#symptomClass}. */
  static Signature classOf(Signature symptom) {
    return MISSED_WRITE.contains(symptom.reason())
            || SIGNS_OF_MISSING_WRITE.contains(symptom.reason())
        ? new Signature("missing write", List.of())
        : symptom;
  }

  /** The read that misses a lost write; empty for other findings. */
  public static Optional<Operation> readOfLostWrite(Finding finding) {
    return finding.check() == RunCheck.HISTORY && finding.signature().reason().equals(LOST_WRITE)
        ? finding.evidence().counterexample().map(Counterexample::refused)
        : Optional.empty();
  }

  /** That of the smallest contradiction comes first. */
  static List<Finding> findings(RunCheck check, Verdict verdict, List<Operation> operations) {
    if (verdict.validity() != Validity.INVALID) {
      return List.of();
    }
    List<Counterexample> all =
        Verdicts.counterexamples(verdict)
            .sorted(Comparator.comparingInt(found -> found.core().size()))
            .limit(EXAMINED_MAX)
            .toList();
    Finding plain = Finding.of(check, true, verdict.reasons());
    if (all.isEmpty()) {
      return List.of(plain);
    }
    Map<String, Counterexample> bySymptom = new LinkedHashMap<>();
    all.forEach(
        found -> symptom(found, operations).ifPresent(name -> bySymptom.putIfAbsent(name, found)));
    if (bySymptom.isEmpty()) {
      bySymptom.put(all.getFirst().certificate().rule(), all.getFirst());
    }
    return bySymptom.entrySet().stream()
        .map(each ->
            plain.with(
                new Signature(each.getKey(), List.of()),
                Finding.Evidence.of(Optional.of(each.getValue()))))
        .toList();
  }

  /**
   * A write is lost if reads miss it to the end, and a read is stale if a later one shows it. Empty
   * if a new write hides which.
   */
  private static Optional<String> symptom(Counterexample found, List<Operation> operations) {
    if (!MISSED_WRITE.contains(found.certificate().rule())) {
      return Optional.of(found.certificate().rule());
    }
    Op wrong = found.refused().completion().orElse(found.refused().invocation());

    for (Operation operation : operations) {
      Op end = operation.completion().orElse(operation.invocation());
      if (!Objects.equals(operation.key(), wrong.key())
          || end.type() == Op.Type.FAIL
          || end.index() < found.refused().invocation().index()) {
        continue;
      }
      if (!end.f().equals(wrong.f())) {
        return Optional.empty();
      }
      if (end.type() == Op.Type.OK
          && operation.invocation().index() > wrong.index()
          && !Objects.equals(end.value(), wrong.value())) {
        return found.core().stream()
                .flatMap(it -> it.completion().stream())
                .anyMatch(it -> Objects.equals(it.value(), end.value()))
            ? Optional.of(STALE_READ)
            : Optional.empty();
      }
    }
    return Optional.of(LOST_WRITE);
  }
}
