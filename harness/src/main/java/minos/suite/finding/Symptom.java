package minos.suite.finding;

import java.util.List;
import java.util.regex.Pattern;
import minos.check.aggregate.CheckFindings;
import minos.outcome.Finding;
import minos.outcome.stack.Signature;

/**
 * How a bug manifests in a store, independent of seed and workload.
 *
 * @param needsFaultsToIdentify whether the symptom is too generic to identify a bug without its
 *     triggering faults; false for a crash with a stack trace
 */
public record Symptom(
    String store, Finding.Kind kind, Signature signature, boolean needsFaultsToIdentify) {

  /** Matches {@code java.io.} in {@code java.io.IOException}, but nothing in Go's import paths. */
  private static final Pattern JAVA_PACKAGE =
      Pattern.compile("(?<![\\w./-])(?:javax?|org|com|io|net)\\.[a-z0-9_.]+\\.(?=[A-Z])");

  public static Symptom of(Finding finding, String store, String workload) {
    Signature signature = finding.symptomClass();
    if (signature.reason().equals(CheckFindings.DEFAULT_ANOMALY)) {
      // An unclassified anomaly says too little, so here the workload is part of the symptom.
      signature =
          new Signature(CheckFindings.DEFAULT_ANOMALY + " in " + workload, /* frames= */ List.of());
    }
    boolean needsFaultsToIdentify =
        finding.kind() == Finding.Kind.CONTRADICTION || !finding.hasSpecificSignature();
    return new Symptom(store, finding.kind(), signature, needsFaultsToIdentify);
  }

  /**
   * Like {@code equals}, but a hang in the functions {@code a, b} also matches a hang in {@code a,
   * b, put}, because unrelated threads may happen to be waiting during a deadlock. For the same
   * reason, a single common function is not enough.
   */
  public boolean matches(Symptom other) {
    List<String> frames = signature.frames();
    List<String> otherFrames = other.signature.frames();
    boolean areHangsOfSameStore =
        kind == Finding.Kind.HANG && other.kind == kind && store.equals(other.store);
    return equals(other)
        || (areHangsOfSameStore
            && Math.min(frames.size(), otherFrames.size()) >= 2
            && (frames.containsAll(otherFrames) || otherFrames.containsAll(frames)));
  }

  /** Describes the symptom without Java's package names, which would fill half of the line. */
  public String describe() {
    String text = JAVA_PACKAGE.matcher(signature.describe()).replaceAll("");
    return needsFaultsToIdentify ? text : kind.displayName() + ": " + text;
  }
}
