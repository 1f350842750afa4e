package minos.cli.suite;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest;
import minos.outcome.Finding;
import minos.quarantine.Quarantine;
import minos.results.FileAccessException;
import minos.results.Scenario;
import minos.run.RunDescription;
import minos.run.RunOption;
import minos.run.RunOptions;
import minos.run.Test;
import minos.secret.Masker;
import minos.suite.SuiteCase;
import minos.suite.SuitePlan;
import minos.suite.SuiteShard;
import minos.suite.finding.CaseSetup;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.TrackedFinding;

/**
 * Turns the scenarios of earlier findings into cases. The cases test the current store: its
 * program, image and machines come from the suite, never from a stored file.
 *
 * @param plan the plan for all shards
 * @param folder receives the scenario files that the cases run
 */
record ReplayCases(
    SuitePlan plan, List<Quarantine> quarantine, CaseParser parser, SuiteFolder folder) {
  /**
   * The number of runs for a scenario that has never reproduced its bug; few, since a pass proves
   * little.
   */
  private static final int UNCONFIRMED_RUNS = 2;

  private static final List<RunOption<?>> INHERITED_OPTIONS =
      List.of(
          RunOptions.SYSTEM,
          RunOptions.PROGRAM,
          RunOptions.WORLD,
          RunOptions.IMAGE,
          RunOptions.HOSTS);

  /**
   * Returns the replay cases, open findings (those not yet gone) first. Ties go to the finding with
   * the fewest replays in its latest nightly run.
   */
  List<SuiteCase> create(FindingMemory memory, Optional<SuiteShard> shard)
      throws BadArguments, FileAccessException {
    List<TrackedFinding> findings =
        memory.findings().stream()
            .filter(it -> it.sampleOccurrence().scenario().isPresent())
            .sorted(
                Comparator.comparing((TrackedFinding it) -> !it.isOpen())
                    .thenComparingInt(it -> it.history().nights().getLast().replays().runs()))
            .toList();
    List<SuiteCase> cases = new ArrayList<>();
    for (TrackedFinding finding : findings) {
      cases.addAll(create(finding));
    }
    SuitePlan all = new SuitePlan(plan.suite(), cases);
    return shard.map(all::of).orElse(all).cases();
  }

  private List<SuiteCase> create(TrackedFinding finding) throws BadArguments, FileAccessException {
    Scenario scenario = finding.sampleOccurrence().scenario().orElseThrow();
    Deployment recorded = scenario.test().deployment();
    // The replay inherits options from a case, preferably in the same world and with the same
    // --flaw.
    SuiteCase templateCase =
        regularCasesOfStore(finding)
            .max(
                Comparator.comparing((SuiteCase it) ->
                        it.option(SuiteCase.WORLD).equals(recorded.world().label()))
                    .thenComparing(it -> flaws(it).equals(recorded.flaws())))
            .orElse(null);
    if (templateCase == null
        || isQuarantinedByCase(finding)
        || changesSettings(finding, recorded, templateCase)) {
      return List.of();
    }
    // A scenario with a rate runs until a fix is confirmed, whatever this limit is.
    return List.of(
        asCase(finding, scenario, templateCase)
            .withValidRunLimit(finding.isOpen() ? UNCONFIRMED_RUNS : 1));
  }

  /**
   * Whether a quarantine of named cases covers the finding. A replay has a different name, so it
   * would escape that quarantine and fail the suite.
   */
  private boolean isQuarantinedByCase(TrackedFinding finding) {
    return quarantine.stream().anyMatch(finding::hasCaseQuarantine);
  }

  /**
   * Whether the suite sets a variable to another value than the failed run had. Passes would then
   * prove nothing.
   */
  private boolean changesSettings(
      TrackedFinding finding, Deployment recorded, SuiteCase templateCase) throws BadArguments {
    SystemUnderTest system = parser.system(templateCase);
    Map<String, String> before = new HashMap<>(system.variables());
    before.putAll(recorded.variables());
    return sharedVariables(finding, templateCase).entrySet().stream()
        .filter(it ->
            !CaseSetup.namesBuild(it.getValue())
                && Masker.withReferences(it.getKey(), it.getValue()).equals(it.getValue()))
        .anyMatch(it -> !it.getValue().equals(before.get(it.getKey())));
  }

  /** The values that all cases of the store have, such as those of {@code --var}. */
  private Map<String, String> sharedVariables(TrackedFinding finding, SuiteCase templateCase)
      throws BadArguments {
    Map<String, String> shared = new HashMap<>(templateCase.variables());
    shared.keySet().removeAll(parser.suiteSettings(templateCase).variedVariables().keySet());
    regularCasesOfStore(finding)
        .forEach(testCase -> shared.entrySet().retainAll(testCase.variables().entrySet()));
    return shared;
  }

  private SuiteCase asCase(TrackedFinding finding, Scenario scenario, SuiteCase templateCase)
      throws BadArguments, FileAccessException {
    Test test = scenario.test();
    Deployment recorded = test.deployment();
    // Copies latency, swarm mode, node numbers and roles, but no program, image or variables.
    Deployment withoutStoredProgram =
        new Deployment(
                recorded.system(),
                recorded.world(),
                recorded.nodes(),
                flaws(templateCase),
                /* image= */ "")
            .apart(recorded.latency())
            .inSwarm(recorded.swarm())
            .numberedFrom(recorded.firstNode())
            .with(recorded.roles(), /* values= */ Map.of());
    String name = "scenario of " + finding.fingerprint();
    String file = name.replace(' ', '-') + ".json";
    folder.folder().write(file, scenario.withTest(test.with(withoutStoredProgram)).toJson());
    RunDescription run =
        RunDescription.EMPTY
            .with(RunOptions.FAULT_SCRIPT, folder.path().resolve(file))
            .with(RunOptions.WORKLOAD, test.clients().workload())
            .with(RunOptions.TIME, test.time())
            .with(RunOptions.SEED, test.seed());
    Map<String, String> optionValues = new LinkedHashMap<>(templateCase.options());
    optionValues.keySet().retainAll(INHERITED_OPTIONS.stream().map(RunOption::name).toList());
    optionValues.putAll(run.toStringMap());
    if (finding.symptom().kind() == Finding.Kind.CRASH) {
      // Inherit --check-nodes, so that a crash gives the same exit code as in the regular cases.
      optionValues.put(
          RunOptions.CHECK_NODES.name(),
          templateCase.options().getOrDefault(RunOptions.CHECK_NODES.name(), "false"));
    }
    // Each passed replay changes the seed, since the same timing may miss the bug again.
    return new SuiteCase(
            plan.suite(),
            name + " [seed " + test.seed() + "]",
            optionValues,
            SuiteCase.Expectation.VALID,
            /* isOptional= */ true,
            /* location= */ finding.fingerprint() + "/" + Scenario.FILE)
        .withStoreName(finding.store())
        .withReplay(
            Optional.of(new SuiteCase.Replay(finding.fingerprint(), /* usesWeakerFaults= */ false)))
        .withVariables(variables(finding, recorded, templateCase))
        .forNextAttempt(finding.isOpen() ? finding.passedReplayCount() : 0);
  }

  /**
   * Returns the failed run's variables. A value shared by all current cases, such as one from
   * {@code --var}, takes precedence.
   */
  private Map<String, String> variables(
      TrackedFinding finding, Deployment recorded, SuiteCase templateCase) throws BadArguments {

    Map<String, List<String>> offeredValuesByName =
        parser.suiteSettings(templateCase).variedVariables();

    Map<String, String> values = new TreeMap<>(recorded.variables());
    values.keySet().retainAll(parser.system(templateCase).variables().keySet());
    // Replace values that the store no longer offers, so that removing a buggy one counts as a fix.
    offeredValuesByName.forEach((name, offered) ->
        values.computeIfPresent(
            name, (any, value) -> offered.contains(value) ? value : offered.getFirst()));
    values.putAll(sharedVariables(finding, templateCase));
    return values;
  }

  private Stream<SuiteCase> regularCasesOfStore(TrackedFinding finding) {
    return plan.cases().stream()
        .filter(testCase ->
            testCase.store().equals(finding.store())
                && testCase.expectation() == SuiteCase.Expectation.VALID);
  }

  private static List<String> flaws(SuiteCase testCase) {
    String flawList = testCase.option(RunOptions.FLAW.name());
    return flawList.isEmpty() ? List.of() : List.of(flawList.split(",", -1));
  }
}
