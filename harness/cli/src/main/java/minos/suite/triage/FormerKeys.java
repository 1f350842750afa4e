package minos.suite.triage;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.outcome.stack.Signature;
import minos.suite.finding.FindingKey;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.Occurrence;
import minos.suite.finding.Symptom;
import minos.suite.finding.TrackedFinding;

/** The keys under which version 0.5.0 would have stored and quarantined a failure. */
final class FormerKeys {
  /** A gate has no stored findings, so it tries all triggers up to this size. */
  private static final int GUESSED_GROUPS_MAX = 3;

  private FormerKeys() {}

  static Set<FindingKey> of(Occurrence occurrence, FindingMemory stored) {
    Symptom symptom = occurrence.symptom();
    Signature former =
        symptom.needsFaultsToIdentify()
            ? symptom.signature()
            : occurrence.formerSignature().orElse(null);
    Set<FindingKey> keys = new LinkedHashSet<>();
    if (former == null) {
      return keys;
    }
    keys.add(
        new FindingKey(
            new Symptom(
                symptom.store(), symptom.kind(), former, /* needsFaultsToIdentify= */ false),
            /* trigger= */ Optional.empty()));
    if (symptom.isBroad()) {
      Symptom generic =
          new Symptom(symptom.store(), symptom.kind(), former, /* needsFaultsToIdentify= */ true);
      keys.add(new FindingKey(generic, /* trigger= */ Optional.empty()));
      subsets(occurrence.possibleCauses())
          .forEach(it -> keys.add(new FindingKey(generic, Optional.of(it))));
      stored.findings().stream()
          .map(TrackedFinding::sampleOccurrence)
          .filter(it ->
              it.symptom().equals(generic)
                  && it.triggers().stream().anyMatch(occurrence.possibleCauses()::containsAll))
          .forEach(it -> keys.add(it.key()));
    }
    return keys;
  }

  private static List<List<String>> subsets(List<String> groups) {
    List<List<String>> subsets = new ArrayList<>(List.of(List.of()));
    for (String group : groups) {
      subsets.addAll(
          subsets.stream()
              .filter(it -> it.size() < GUESSED_GROUPS_MAX)
              .map(it -> Stream.concat(it.stream(), Stream.of(group)).toList())
              .toList());
    }
    return subsets;
  }
}
