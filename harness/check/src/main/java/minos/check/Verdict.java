package minos.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;
import minos.check.proof.ViolationExplainer;

/**
 * The result of a check, with its reasons.
 *
 * @param checker the name of the checker
 * @param reasons full sentences. A valid verdict may have none; any other has at least one. Combine
 *     them with {@link Reasons}, which keeps the operation references that reports show as times
 * @param parts sub-verdicts, such as one for each key; may be empty
 * @param counterexample this verdict's own counterexample; parts have their own
 */
public record Verdict(
    Validity validity,
    String checker,
    List<String> reasons,
    List<Verdict> parts,
    Optional<Counterexample> counterexample) {

  public Verdict(Validity validity, String checker, List<String> reasons, List<Verdict> parts) {
    this(validity, checker, reasons, parts, Optional.empty());
  }

  public static Verdict valid(String checker) {
    return new Verdict(Validity.VALID, checker, List.of(), List.of());
  }

  public static Verdict unknown(String checker, String reason) {
    return new Verdict(Validity.UNKNOWN, checker, List.of(reason), List.of());
  }

  public static Verdict invalid(String checker, Counterexample counterexample) {
    return new Verdict(
        Validity.INVALID,
        checker,
        Reasons.of(ViolationExplainer.sentence(counterexample.certificate())),
        List.of(),
        Optional.of(counterexample));
  }

  /** Creates an invalid verdict without a counterexample. */
  public static Verdict invalid(String checker, String reason) {
    return new Verdict(Validity.INVALID, checker, List.of(reason), List.of());
  }

  /**
   * Combines verdicts: invalid outranks unknown, which outranks valid. The parts' reasons are
   * concatenated, those of violations first. Unknown if there are no parts.
   */
  public static Verdict of(String checker, List<Verdict> parts) {
    if (parts.isEmpty()) {
      return unknown(checker, "Nothing was checked.");
    }
    Validity validity = Validity.VALID;
    List<Reason> reasons = new ArrayList<>();
    Comparator<Verdict> violationsFirst =
        Comparator.comparing(it -> it.validity() != Validity.INVALID);
    for (Verdict part : parts.stream().sorted(violationsFirst).toList()) {
      validity = validity.and(part.validity());
      for (Reason reason : Reasons.fromSentences(part.reasons())) {
        reasons.add(Reason.of(reasonPrefix(checker, part), reason));
      }
    }
    return new Verdict(validity, checker, Reasons.of(reasons), List.copyOf(parts));
  }

  private static String reasonPrefix(String checker, Verdict part) {
    return part.checker.equals(checker) ? "" : part.checker + ": ";
  }
}
