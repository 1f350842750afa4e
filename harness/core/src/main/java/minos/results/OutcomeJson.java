package minos.results;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.check.Verdict;
import minos.json.JsonTrees;
import minos.outcome.Cause;
import minos.outcome.Doubt;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.stack.Signature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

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
        cause.ifPresent(it -> node.put(SAME_CAUSE, Cause.label(it.kind())));
      }
      if (!finding.evidence().report().isEmpty()) {
        node.put("report", finding.evidence().report());
      }
    }
  }

  private static void write(Cause cause, ObjectNode node) {
    node.put("class", Cause.label(cause.kind()))
        .put("title", cause.title())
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
   * Reads an outcome, with at most one finding for each check but that of the history. Its findings
   * have no counterexamples, and their causes only a class.
   */
  static Outcome read(Verdict verdict, JsonNode root) {
    Map<Boolean, List<Verdict>> parts =
        verdict.parts().stream()
            .collect(
                Collectors.partitioningBy(part -> part.checker().equals(RunCheck.RUN.label())));
    List<Verdict> ofRun = parts.getOrDefault(true, List.of());
    // Without that part, the cluster did not start.
    Outcome outcome =
        ofRun.isEmpty()
            ? Outcome.aborted(
                verdict.reasons().stream().findFirst().orElse("The run has no verdict."))
            : readRun(ofRun.getFirst(), root);
    for (Verdict history : parts.getOrDefault(false, List.of())) {
      List<Finding> findings =
          history.validity() == Validity.INVALID
              ? stored(
                  Finding.of(RunCheck.HISTORY, /* isViolation= */ true, history.reasons()), root)
              : List.of();
      outcome =
          new Outcome(history, findings, outcome.doubts(), outcome.checks())
              .withFindings(outcome.findings());
    }
    // Never better than the file says.
    return outcome.validity().and(verdict.validity()) == outcome.validity()
        ? outcome
        : outcome.withCheckResult(RunCheck.RUN, verdict);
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
        outcome = outcome.withFindings(stored(finding, root).subList(0, 1));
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

  /**
   * The stored findings of a check; the generic one for versions before 0.5.0, which stored none.
   */
  private static List<Finding> stored(Finding generic, JsonNode root) {
    List<Finding> findings =
        root.path(FINDINGS)
            .valueStream()
            .filter(node -> node.path("check").asString("").equals(generic.check().label()))
            .map(node ->
                generic.with(
                    new Signature(
                        node.path("reason").asString(""), JsonTrees.strings(node.path("frames"))),
                    new Finding.Evidence(
                        Optional.ofNullable(node.path("node").stringValue(null)),
                        node.has("nanos")
                            ? OptionalLong.of(node.path("nanos").asLong(0))
                            : OptionalLong.empty(),
                        node.path("report").asString(""),
                        /* counterexample= */ Optional.empty(),
                        readCause(node))))
            .toList();
    return findings.isEmpty() ? List.of(generic) : findings;
  }

  private static Optional<Cause> readCause(JsonNode finding) {
    String label = finding.at("/cause/class").asString(finding.path(SAME_CAUSE).asString(""));
    return Stream.of(Cause.Kind.values())
        .filter(kind -> Cause.label(kind).equals(label))
        .findFirst()
        .map(kind ->
            new Cause(
                kind, /* subject= */ "", List.of(), List.of(), List.of(), /* blindSpot= */ ""));
  }
}
