package minos.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cluster.Traced;
import minos.history.History;
import minos.history.Operation;
import minos.json.JsonTrees;
import minos.lineage.Leaders;
import minos.lineage.MissingSync;
import minos.lineage.RunCauses;
import minos.lineage.RunFacts;
import minos.lineage.Sight;
import minos.outcome.Cause;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.UnwrittenValues;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RunFolder;
import minos.results.logs.LeadershipReader;
import minos.run.Coverage;
import minos.run.Workload;
import minos.sighting.SightingLog;
import minos.untested.NotTested;
import tools.jackson.databind.JsonNode;

/** Gathers what a finished run knows about the way of its writes, and adds it to the outcome. */
final class RunLineage {
  /** Holds the sightings until the run has its verdict. */
  static final String TEMPORARY_FILE = "sightings.tmp";

  private final RunFacts facts;
  private final Sight sight;
  private final SightingLog sightings;
  private final Outcome outcome;
  private final Optional<UnwrittenValues.Rest> rest;

  RunLineage(
      RunFolder folder,
      LoadPhase.Result load,
      CheckPhase.CheckedHistory checked,
      Outcome outcome,
      Workload workload)
      throws FileAccessException {
    History history = checked.history();
    this.rest = checked.rest();
    this.sightings = load.sightings();
    this.outcome = outcome;
    boolean needsLeaders = RunCauses.hasContradiction(outcome);
    this.facts =
        new RunFacts(
                load.info().test().roles().mainRole().nodes(),
                history.operations(),
                load.faults(),
                leadersOf(
                    needsLeaders ? LeadershipReader.read(folder, load.info(), history) : List.of()),
                sightings::forEach,
                workload.writesUniqueValues())
            .withDatedRestarts();
    this.sight = new Sight(facts);
  }

  private static Leaders leadersOf(List<Traced> events) {
    List<Leaders.Report> reports = new ArrayList<>();
    for (Traced event : events) {
      if (event instanceof Traced.Noted(long nanos, String node, String line)) {
        JsonNode json = JsonTrees.parseTrusted(line);
        String name = json.path("event").asString("");
        boolean leads = Set.of("election-won", "leads").contains(name);
        // A node that has won an election is new, even if it breaks the rules of terms.
        long term = name.equals("leads") ? json.path("term").asLong(0) : 0;
        reports.add(new Leaders.Report(new Leaders.Change(nanos, node, leads), term));
      }
    }
    return Leaders.ofReports(reports);
  }

  Outcome explainedOutcome() {
    Outcome whole =
        new RunCauses(facts, sight).addTo(outcome).mapFindings(RunCheck.NODES, this::withLastCalls);
    return rest.map(it -> whole.withFindingsOfRest(explain(it))).orElse(whole);
  }

  private Outcome explain(UnwrittenValues.Rest part) {
    RunFacts ofPart = facts.withHistory(part.history().operations());
    return new RunCauses(ofPart, new Sight(ofPart)).addTo(part.outcome());
  }

  Optional<Coverage.SyncedWrites> syncedWrites() {
    return sight.syncedWrites();
  }

  Optional<NotTested> missingSync() {
    return MissingSync.in(facts, sight);
  }

  /** Only for a server that never served again after the power loss. */
  private Finding withLastCalls(Finding crash) {
    String node = crash.evidence().node().orElse("");
    return sightings
        .lastCalls(node)
        .filter(calls ->
            !calls.description().isEmpty() && calls.nanos() <= crash.evidence().nanos().orElse(0))
        .filter(calls ->
            facts.history().stream()
                .noneMatch(it ->
                    it.isOk()
                        && it.invocation().time() > calls.nanos()
                        && node.equals(it.completion().orElseThrow().extra().get("node"))))
        .map(calls ->
            crash.plusReason(
                "The last calls of %s on the files that the power loss at %s changed: %s."
                    .formatted(node, Cause.seconds(calls.nanos()), calls.description())))
        .orElse(crash);
  }

  /** Whether a store may be unable to hold marks: it served reads, but took no write. */
  static boolean suggestsRefusedMarks(FinishedRun run) {
    Map<Boolean, List<Operation>> byHasValue =
        run.history().operations().stream()
            .collect(Collectors.partitioningBy(it -> it.invocation().value() != null));
    List<Operation> writes = byHasValue.getOrDefault(true, List.of());
    // A second run must not erase a wrong answer or a crash.
    return run.outcome().findings().stream()
            .allMatch(
                it -> it.kind() == Finding.Kind.HANG || it.kind() == Finding.Kind.UNAVAILABILITY)
        && !writes.isEmpty()
        && writes.stream().noneMatch(Operation::isOk)
        && byHasValue.getOrDefault(false, List.of()).stream().anyMatch(Operation::isOk);
  }
}
