package minos.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import minos.check.Verdict;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;
import minos.report.picture.Contradiction;

/**
 * Lists the reasons for a verdict: the displayed contradiction first, then the other reasons in
 * brief.
 */
public final class VerdictReasons {
  private static final int REASONS_MAX = 6;
  private static final int KEYS_MAX = 12;

  private VerdictReasons() {}

  /**
   * Returns the reasons as whole sentences without control characters, the most important first.
   *
   * @param shown the contradiction that the report displays in detail, if any
   * @param fullListSource the file or option that lists all reasons
   * @param formatter formats a reason
   */
  public static List<String> of(
      Verdict verdict,
      Optional<Contradiction> shown,
      String fullListSource,
      Function<Reason, String> formatter) {
    List<Contradiction> contradictions = Contradiction.all(verdict);
    List<String> lines = new ArrayList<>();
    shown.ifPresent(contradiction -> {
      lines.add(formatter.apply(contradiction.sentenceWithKey()));
      otherKeysNote(contradictions, contradiction, fullListSource).ifPresent(lines::add);
    });
    List<Reason> others =
        Reasons.fromSentences(verdict.reasons()).stream()
            .filter(reason -> !describesContradiction(reason, contradictions))
            .toList();
    others.stream().limit(REASONS_MAX).map(formatter).forEach(lines::add);
    if (others.size() > REASONS_MAX) {
      lines.add((others.size() - REASONS_MAX) + " more reasons: see " + fullListSource);
    }
    return lines.stream().map(Paint::harmless).toList();
  }

  private static boolean describesContradiction(Reason reason, List<Contradiction> contradictions) {
    return contradictions.stream()
        .anyMatch(contradiction -> reason.toString().endsWith(contradiction.sentence()));
  }

  private static Optional<String> otherKeysNote(
      List<Contradiction> contradictions, Contradiction shown, String fullListSource) {
    List<String> keys =
        contradictions.stream()
            .map(contradiction -> String.valueOf(contradiction.key()))
            .filter(key -> !key.equals(String.valueOf(shown.key())))
            .toList();
    if (keys.isEmpty()) {
      return Optional.empty();
    }
    String listed = keys.stream().limit(KEYS_MAX).collect(Collectors.joining(", "));
    String rest = keys.size() > KEYS_MAX ? " and " + (keys.size() - KEYS_MAX) + " more" : "";
    return Optional.of(
        (keys.size() == 1 ? "Key " : "Keys ")
            + listed
            + rest
            + (keys.size() == 1 ? " also has a contradiction" : " also have contradictions")
            + "; see "
            + fullListSource
            + ".");
  }
}
