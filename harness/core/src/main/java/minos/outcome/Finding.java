package minos.outcome;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import minos.check.Counterexample;
import minos.check.aggregate.CheckFindings;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;
import minos.outcome.stack.ErrorReport;
import minos.outcome.stack.Signature;

/**
 * A problem found in the store.
 *
 * @param isViolation whether it makes the run invalid. By default, a crash or hang only makes the
 *     verdict unknown
 * @param reasons whole sentences, at least one
 * @param signature identifies the problem across runs: its message and stack frames
 */
public record Finding(
    RunCheck check,
    boolean isViolation,
    List<Reason> reasons,
    Signature signature,
    Evidence evidence) {
  /** The kinds of findings, the most significant first. */
  public enum Kind {
    CONTRADICTION,
    CRASH,
    LOG_REPORT,
    HANG,
    UNAVAILABILITY;

    @JsonValue
    public String displayName() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * The evidence for a finding, in addition to its reasons.
   *
   * @param nanos time since the run began
   * @param report server output, such as a stack trace; may be empty
   * @param cause one of the {@linkplain Outcome#causes causes of the run}
   */
  public record Evidence(
      Optional<String> node,
      OptionalLong nanos,
      String report,
      Optional<Counterexample> counterexample,
      Optional<Cause> cause) {

    public Evidence(
        Optional<String> node,
        OptionalLong nanos,
        String report,
        Optional<Counterexample> counterexample) {
      this(node, nanos, report, counterexample, /* cause= */ Optional.empty());
    }

    public static Evidence at(String node, OptionalLong nanos, String report) {
      return new Evidence(Optional.of(node), nanos, report, Optional.empty());
    }

    public static Evidence of(Optional<Counterexample> counterexample) {
      return new Evidence(Optional.empty(), OptionalLong.empty(), /* report= */ "", counterexample);
    }
  }

  /** Creates a finding whose signature depends only on its check. */
  public static Finding of(RunCheck check, boolean isViolation, List<String> sentences) {
    String name =
        StoreFailure.forCheck(check)
            .map(StoreFailure::displayName)
            .orElse("failed check of " + check.label());
    return new Finding(
        check,
        isViolation,
        Reasons.fromSentences(sentences),
        new Signature(name, /* frames= */ List.of()),
        Evidence.of(Optional.empty()));
  }

  public Kind kind() {
    return check.findingKind().orElseThrow();
  }

  public String fingerprint() {
    return signature.fingerprint();
  }

  /**
   * The signature shared by all symptoms of one bug. Example: a missing fsync can cause lost
   * writes, stale reads or lost elements; all map to {@code missing write}.
   */
  public Signature symptomClass() {
    return kind() == Kind.CONTRADICTION ? Symptoms.classOf(signature) : signature;
  }

  /** Like {@link #symptomClass()}, but names the workload if the anomaly says too little. */
  public Signature symptomClass(String workload) {
    return signature.reason().equals(CheckFindings.DEFAULT_ANOMALY)
        ? new Signature(signature.reason() + " in " + workload, /* frames= */ List.of())
        : symptomClass();
  }

  /** What identifies it in a quarantine: for a contradiction its cause, otherwise its signature. */
  public Signature identity(String workload) {
    boolean isSharedByManyBugs = kind() == Kind.CONTRADICTION || !hasSpecificSignature();
    return causeSignature()
        .orElse(isSharedByManyBugs ? symptomClass(workload).asWeak() : signature);
  }

  /**
   * No way of a write explains a value that nobody wrote, so an accepted cause must not hide one.
   */
  public Optional<Cause> applicableCause() {
    return isUnwrittenValue() ? Optional.empty() : evidence.cause();
  }

  /** Whether an answer had a value that nobody wrote, in the history or in ballast. */
  public boolean isUnwrittenValue() {
    return List.of(Symptoms.UNWRITTEN_VALUE, Symptoms.DAMAGED_VALUE).contains(signature.reason());
  }

  public Optional<Signature> causeSignature() {
    return applicableCause().flatMap(it -> it.kind().signature());
  }

  /** A one-line title, such as {@code crash 3f2a91c0: KeyError: N, in apply, recover}. */
  public String title() {
    return title(signature);
  }

  public String title(Signature identity) {
    return "%s %s: %s".formatted(kind().displayName(), identity.fingerprint(), identity.describe());
  }

  /** Describes the history counterexample, if any, or returns the first reason. */
  public String summary() {
    if (check == RunCheck.HISTORY && evidence.counterexample().isPresent()) {
      return evidence.counterexample().get().sentence();
    }
    return reasons.getFirst().toString();
  }

  public Finding with(Signature newSignature, Evidence newEvidence) {
    return new Finding(check, isViolation, reasons, newSignature, newEvidence);
  }

  public Finding with(ErrorReport report) {
    return new Finding(
        check,
        isViolation,
        reasons,
        report.signature(),
        new Evidence(
            evidence.node(),
            evidence.nanos(),
            report.text(),
            evidence.counterexample(),
            evidence.cause()));
  }

  /** A copy with a report that a node has printed. */
  public Finding with(ErrorReport report, String node, OptionalLong nanos) {
    return with(signature, Evidence.at(node, nanos, report.text())).with(report);
  }

  /**
   * Whether another finding is the same bug. Compares the signatures if this one is {@linkplain
   * #hasSpecificSignature specific}, or if this is a hang and the other signature is not specific
   * either. Otherwise compares only the checks that failed.
   */
  public boolean isSameBugAs(Finding other) {
    // Even without stack traces, the signature distinguishes a hung replica from a hung cluster.
    boolean comparesSignatures =
        hasSpecificSignature() || (kind() == Kind.HANG && !other.hasSpecificSignature());

    return comparesSignatures ? signature.equals(other.signature) : check == other.check;
  }

  /** Whether the answers to clients contradict each other, in the history or beside it. */
  public boolean isSeenByClients() {
    return check == RunCheck.HISTORY || check == RunCheck.BALLAST || check == RunCheck.REPLICAS;
  }

  /** Whether the signature points to a cause, and does not just name the symptom. */
  public boolean hasSpecificSignature() {
    if (kind() == Kind.HANG) {
      return !signature.frames().isEmpty();
    }
    Finding genericFinding = of(check, isViolation, /* sentences= */ List.of());
    return !signature.equals(genericFinding.signature);
  }

  public Finding with(Cause cause) {
    return with(
        signature,
        new Evidence(
            evidence.node(),
            evidence.nanos(),
            evidence.report(),
            evidence.counterexample(),
            Optional.of(cause)));
  }

  public Finding plusReason(String sentence) {
    List<Reason> all =
        Stream.concat(reasons.stream(), Reasons.fromSentences(List.of(sentence)).stream()).toList();
    return new Finding(check, isViolation, all, signature, evidence);
  }

  public Finding asViolation() {
    return new Finding(check, /* isViolation= */ true, reasons, signature, evidence);
  }

  public Finding mapStrings(UnaryOperator<String> mapper) {
    List<Reason> newReasons = reasons.stream().map(reason -> reason.mapStrings(mapper)).toList();
    Signature newSignature = new Signature(mapper.apply(signature.reason()), signature.frames());
    return new Finding(check, isViolation, newReasons, signature, evidence)
        .with(new ErrorReport(newSignature, mapper.apply(evidence.report())));
  }
}
