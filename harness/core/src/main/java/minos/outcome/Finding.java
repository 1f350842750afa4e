package minos.outcome;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import minos.check.Counterexample;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;
import minos.outcome.stack.ErrorReport;
import minos.outcome.stack.Signature;

/**
 * Something that is wrong with the store.
 *
 * @param isViolation whether it makes the run invalid. A crash or a hang makes it only unknown,
 *     unless the user has ruled them out
 * @param reasons whole sentences, at least one
 */
public record Finding(
    RunCheck check,
    boolean isViolation,
    List<Reason> reasons,
    Signature signature,
    Evidence evidence) {
  /** The most telling first. */
  public enum Kind {
    CONTRADICTION,
    CRASH,
    LOG_REPORT,
    HANG,
    UNAVAILABILITY;

    public String words() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * What shows it, beside its reasons.
   *
   * @param nanos since the run began
   * @param report what servers have printed, such as a stack trace; may be empty
   */
  public record Evidence(
      Optional<String> node,
      OptionalLong nanos,
      String report,
      Optional<Counterexample> counterexample) {
    public static Evidence at(String node, OptionalLong nanos, String report) {
      return new Evidence(Optional.of(node), nanos, report, Optional.empty());
    }

    public static Evidence of(Optional<Counterexample> counterexample) {
      return new Evidence(Optional.empty(), OptionalLong.empty(), "", counterexample);
    }
  }

  /** Creates one that only its check identifies. */
  public static Finding of(RunCheck check, boolean isViolation, List<String> sentences) {
    String name =
        StoreFailure.foundBy(check)
            .map(StoreFailure::words)
            .orElse("failed check of " + check.label());
    return new Finding(
        check,
        isViolation,
        Reasons.in(sentences),
        new Signature(name, List.of()),
        Evidence.of(Optional.empty()));
  }

  public Kind kind() {
    return check.finds().orElseThrow();
  }

  public String fingerprint() {
    return signature.fingerprint();
  }

  /**
   * What all runs with the same bug have in common: one missing fsync shows as a lost write, a
   * stale read or a lost element, which are all a {@code missing write}.
   */
  public Signature symptomClass() {
    return kind() == Kind.CONTRADICTION ? Symptoms.classOf(signature) : signature;
  }

  /** Such as {@code crash 3f2a91c0: KeyError: N, in apply, recover}. */
  public String title() {
    return "%s %s: %s".formatted(kind().words(), fingerprint(), signature.inWords());
  }

  /** Its first reason; for one of several contradictions, the one about itself. */
  public String sentence() {
    return evidence
        .counterexample()
        .filter(any -> check == RunCheck.HISTORY)
        .map(Counterexample::sentence)
        .orElseGet(() -> reasons.getFirst().toString());
  }

  public Finding with(Signature other, Evidence shown) {
    return new Finding(check, isViolation, reasons, other, shown);
  }

  public Finding with(ErrorReport report) {
    return with(
        report.signature(),
        new Evidence(evidence.node(), evidence.nanos(), report.text(), evidence.counterexample()));
  }

  /** Whether another finding is the same bug, as far as this one is identified. */
  public boolean matches(Finding other) {
    return isIdentified() ? signature.equals(other.signature) : check == other.check;
  }

  /** Whether more is known of it than the check that has found it. */
  public boolean isIdentified() {
    return !signature.equals(of(check, isViolation, List.of()).signature);
  }

  public Finding asViolation() {
    return new Finding(check, true, reasons, signature, evidence);
  }

  Finding mapTexts(UnaryOperator<String> change) {
    return new Finding(
            check,
            isViolation,
            reasons.stream().map(reason -> reason.mapTexts(change)).toList(),
            signature,
            evidence)
        .with(
            new ErrorReport(
                new Signature(change.apply(signature.reason()), signature.frames()),
                change.apply(evidence.report())));
  }
}
