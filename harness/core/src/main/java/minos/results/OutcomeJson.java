package minos.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import minos.check.Validity;
import minos.check.Verdict;
import minos.json.JsonTrees;
import minos.outcome.Cause;
import minos.outcome.Doubt;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.stack.Signature;

/**
 * Writes the findings to {@code verdict.json}, and reads an outcome from any version of that file.
 */
final class OutcomeJson {
  private static final String FINDINGS = "findings";
  private static final String SAME_CAUSE = "sameCauseAs";

  private OutcomeJson() {}

  static void write(Outcome outcome, ObjectNode root) {
    ArrayNode findingsJson = root.putArray(FINDINGS);
    // Beside each further symptom, the run's first cause would seem to explain that one, too.
    Set<Cause> writtenCauses = new HashSet<>();
    for (Finding finding : outcome.distinctFindings()) {
      ObjectNode node =
          findingsJson
              .addObject()
              .put("fingerprint", finding.fingerprint())
              .put("kind", finding.kind().displayName())
              .put("check", finding.check().label())
              .put("reason", finding.signature().reason());
      finding.signature().frames().forEach(node.putArray("frames")::add);
      finding.evidence().node().ifPresent(name -> node.put("node", name));
      finding.evidence().nanos().ifPresent(nanos -> node.put("nanos", nanos));
      Optional<Cause> cause = finding.applicableCause();
      if (cause.isPresent() && writtenCauses.add(cause.get())) {
        ObjectNode causeJson = node.putObject("cause");
        write(cause.get(), causeJson);
        finding.causeSignature().ifPresent(it -> causeJson.put("fingerprint", it.fingerprint()));
      } else {
        finding.causeSignature().ifPresent(it -> node.put(SAME_CAUSE, it.fingerprint()));
      }
      if (!finding.evidence().report().isEmpty()) {
        node.put("report", finding.evidence().report());
      }
    }
  }

  private static void write(Cause cause, ObjectNode node) {
    node.put("class", Cause.label(cause.kind()))
        .put("title", cause.kind().title())
        .put("write", cause.subject())
        .put("blindSpot", cause.blindSpot());

    write(cause.steps(), node.putArray("steps"));
    write(cause.unseen(), node.putArray("notSeen"));
  }

  private static void write(List<Cause.Step> steps, ArrayNode array) {
    steps.forEach(step ->
        array
            .addObject()
            .put("nanos", step.nanos())
            .put("node", step.node())
            .put("step", Cause.label(step.station()))
            .put("detail", step.detail()));
  }

  /**
   * Reads the outcome of all checks except the history check, with at most one finding for each.
   * Empty if the cluster did not start.
   */
  static Optional<Outcome> read(Verdict verdict, JsonNode root) {
    return verdict.parts().stream()
        .filter(part -> part.checker().equals(RunCheck.RUN.label()))
        .findFirst()
        .map(runVerdict -> readRun(runVerdict, root));
  }

  private static Outcome readRun(Verdict runVerdict, JsonNode root) {
    Outcome outcome = Outcome.EMPTY;
    List<String> reasonsWithoutPart = new ArrayList<>(runVerdict.reasons());
    for (Verdict part : runVerdict.parts()) {
      RunCheck check = RunCheck.fromLabel(part.checker());
      reasonsWithoutPart.removeAll(part.reasons());
      if (isFinding(check, part)) {
        boolean isViolation = part.validity() == Validity.INVALID;
        Finding finding = Finding.of(check, isViolation, part.reasons());
        outcome = outcome.withFindings(List.of(withStoredSignature(finding, root)));
      } else if (part.validity() == Validity.UNKNOWN) {
        // Skip reasons that the run's verdict omitted as side effects of another problem.
        List<String> reportedReasons =
            part.reasons().stream().filter(runVerdict.reasons()::contains).toList();
        Doubt.Rank rank = check == RunCheck.OVERLOAD ? Doubt.Rank.HINT : Doubt.Rank.INDEPENDENT;
        outcome = outcome.withDoubts(Doubt.of(check, rank, reportedReasons));
      } else {
        outcome = outcome.withPerformedChecks(check); // The check ran and passed.
      }
    }
    boolean partsExplainVerdict = outcome.validity() == runVerdict.validity();
    if (!partsExplainVerdict) {
      return outcome.withCheckResult(
          RunCheck.RUN,
          new Verdict(
              runVerdict.validity(),
              runVerdict.checker(),
              runVerdict.reasons(),
              /* parts= */ List.of()));
    }
    // Reasons that no part gives are about the run as a whole.
    return runVerdict.validity() == Validity.VALID
        ? outcome
        : outcome.withDoubts(Doubt.of(RunCheck.RUN, Doubt.Rank.CAUSE, reasonsWithoutPart));
  }

  private static boolean isFinding(RunCheck check, Verdict part) {
    // A failure to recover has a nested verdict; a mere doubt about the recovery has none.
    boolean isCrashOrHang =
        check == RunCheck.NODES || (check == RunCheck.RECOVERY && !part.parts().isEmpty());
    return part.validity() == Validity.INVALID
        || (part.validity() == Validity.UNKNOWN && isCrashOrHang);
  }

  /** Adds the stored signature and evidence; versions before 0.5.0 stored no signatures. */
  private static Finding withStoredSignature(Finding finding, JsonNode root) {
    for (JsonNode node : root.path(FINDINGS)) {
      if (node.path("check").asText().equals(finding.check().label())) {
        OptionalLong nanos =
            node.has("nanos") ? OptionalLong.of(node.path("nanos").asLong()) : OptionalLong.empty();
        return finding.with(
            signatureOf(node),
            new Finding.Evidence(
                Optional.ofNullable(node.path("node").textValue()),
                nanos,
                node.path("report").asText(),
                /* counterexample= */ Optional.empty()));
      }
    }
    return finding;
  }

  private static Signature signatureOf(JsonNode finding) {
    return new Signature(
        finding.path("reason").asText(), JsonTrees.strings(finding.path("frames")));
  }

  static Map<String, String> readIdentities(JsonNode root, String workload) {
    Map<String, String> identities = new LinkedHashMap<>();
    for (JsonNode node : root.path(FINDINGS)) {
      Finding withoutCause =
          Finding.of(
                  RunCheck.fromLabel(node.path("check").asText()),
                  /* isViolation= */ true,
                  List.of())
              .with(signatureOf(node), Finding.Evidence.of(Optional.empty()));
      String identity = node.path(SAME_CAUSE).asText(withoutCause.identity(workload).fingerprint());
      identities.putIfAbsent(
          node.at("/cause/fingerprint").asText(identity), withoutCause.fingerprint());
    }
    return identities;
  }
}
