package minos.suite.finding;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.outcome.Cause;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.Symptoms;
import minos.outcome.stack.Signature;

/**
 * How a bug manifests in a store, independent of seed and workload.
 *
 * @param needsFaultsToIdentify true only for a symptom that version 0.5.0 has stored, and that it
 *     identified together with its trigger
 */
public record Symptom(
    String store,
    Finding.Kind kind,
    @JsonUnwrapped Signature signature,
    @JsonProperty("needsTrigger") boolean needsFaultsToIdentify) {

  /** Matches {@code java.io.} in {@code java.io.IOException}, but nothing in Go's import paths. */
  private static final Pattern JAVA_PACKAGE =
      Pattern.compile("(?<![\\w./-])(?:javax?|org|com|io|net)\\.[a-z0-9_.]+\\.(?=[A-Z])");

  public static Symptom of(Finding finding, String store, String workload) {

    return new Symptom(
        store, finding.kind(), finding.identity(workload), /* needsFaultsToIdentify= */ false);
  }

  /** For a crash, this equals the fingerprint that the run prints. */
  public String fingerprint() {
    return signature.fingerprint();
  }

  /** A fingerprint that includes the store, to resolve a collision with another store's finding. */
  public String fingerprintWithStore() {
    return withStore(fingerprint(), store);
  }

  public static String withStore(String fingerprint, String store) {
    return new Signature(fingerprint, List.of(store)).fingerprint();
  }

  /** Whether different bugs are likely to share it. */
  public boolean isBroad() {
    return kind == Finding.Kind.CONTRADICTION || signature.isWeak() || needsFaultsToIdentify;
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

  /**
   * Whether a stored finding with this symptom may be the bug that has the other one. Earlier
   * versions did not tell lost writes and diverged replicas from stale answers.
   */
  public boolean mayHaveStoodFor(Symptom other) {
    boolean mayBeStale =
        cause()
            .map(it -> it.isStaleAnswer() || it == Cause.Kind.ACKED_UNREPLICATED)
            .orElse(signature.reason().startsWith(Symptoms.MISSING_WRITE));
    return store.equals(other.store)
        && mayBeStale
        && other
            .cause()
            .map(Cause.Kind::needsFinalReads)
            .orElse(cause().isEmpty() && other.isDivergence());
  }

  private boolean isDivergence() {
    return signature.reason().startsWith("failed check of " + RunCheck.REPLICAS.label());
  }

  private Optional<Cause.Kind> cause() {
    return Stream.of(Cause.Kind.values())
        .filter(
            it -> kind == Finding.Kind.CONTRADICTION && Cause.label(it).equals(signature.reason()))
        .findFirst();
  }

  /** Describes the symptom without Java's package names, which would fill half of the line. */
  public String describe() {
    String text = JAVA_PACKAGE.matcher(signature.describe()).replaceAll("");
    if (kind == Finding.Kind.CONTRADICTION) {
      return cause().map(Cause.Kind::title).orElse(text);
    }
    return needsFaultsToIdentify ? text : kind.displayName() + ": " + text;
  }
}
