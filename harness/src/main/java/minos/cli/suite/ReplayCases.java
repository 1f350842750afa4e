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
import minos.fault.schedule.FaultScript;
import minos.outcome.Finding;
import minos.quarantine.Quarantine;
import minos.results.FileAccessException;
import minos.results.Scenario;
import minos.run.FaultSelection;
import minos.run.RunDescription;
import minos.run.RunOption;
import minos.run.RunOptions;
import minos.run.Test;
import minos.shrink.WeakerFaults;
import minos.suite.SuiteCase;
import minos.suite.SuitePlan;
import minos.suite.SuiteShard;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.TrackedFinding;

/**
 * Makes cases of the scenarios of earlier findings. They test tonight's store: its program, image
 * and machines come from the suite, never from a stored file.
 *
 * @param plan of all shards
 * @param folder receives the scenarios as they are run
 */
record ReplayCases(
    SuitePlan plan, List<Quarantine> quarantine, CaseParser options, SuiteFolder folder) {
  private static final int RUNS_MAX = 100;

  /** For a scenario that has never failed again, so that a pass says little. */
  private static final int RUNS_OF_UNCONFIRMED = 2;

  private static final List<RunOption<?>> OF_SUITE =
      List.of(
          RunOptions.SYSTEM, RunOptions.PROGRAM, RunOptions.IN, RunOptions.IMAGE, RunOptions.HOSTS);

  /** Open findings come first, and among them those that were replayed least lately. */
  List<SuiteCase> of(FindingMemory memory, Optional<SuiteShard> shard)
      throws BadArguments, FileAccessException {
    List<TrackedFinding> findings =
        memory.findings().stream()
            .filter(it -> it.example().scenario().isPresent())
            .sorted(
                Comparator.comparing((TrackedFinding it) -> !it.isOpen())
                    .thenComparingInt(it -> it.history().nights().getLast().replays().runs()))
            .toList();
    List<SuiteCase> cases = new ArrayList<>();
    for (TrackedFinding finding : findings) {
      cases.addAll(of(finding));
    }
    SuitePlan all = new SuitePlan(plan.suite(), cases);
    return shard.map(all::of).orElse(all).cases();
  }

  private List<SuiteCase> of(TrackedFinding finding) throws BadArguments, FileAccessException {
    Scenario scenario = finding.example().scenario().orElseThrow();
    Deployment recorded = scenario.test().deployment();
    SuiteCase pattern =
        casesOf(finding)
            .filter(one -> one.option(SuiteCase.WORLD).equals(recorded.world().label()))
            .max(Comparator.comparing(one -> flaws(one).equals(recorded.flaws())))
            .orElse(null);
    if (pattern == null || isInQuarantinedCases(finding)) {
      return List.of();
    }
    List<SuiteCase> cases = new ArrayList<>();
    cases.add(asCase(finding, scenario, pattern, false).withAttempts(runs(finding)));
    // A store that forgets everything at a restart also fails the scenario of a missing fsync.
    FaultSelection faults = scenario.test().faults();
    Scenario weaker =
        scenario.with(
            scenario
                .test()
                .with(
                    faults.scripted(
                        faults
                            .script()
                            .map(it ->
                                new FaultScript(
                                    it.source(),
                                    WeakerFaults.withKills(it.entries()),
                                    it.repeats())))));
    if (finding.isOpen()
        && finding.key().trigger().isPresent()
        && !weaker.faultGroups().equals(scenario.faultGroups())) {
      cases.add(asCase(finding, weaker, pattern, true));
    }
    return cases;
  }

  /** The pattern of such an entry would not match the replay, which would then fail the suite. */
  private boolean isInQuarantinedCases(TrackedFinding finding) {
    return quarantine.stream().anyMatch(finding::isCoveredByCasesOf);
  }

  private static int runs(TrackedFinding finding) {
    if (!finding.isOpen()) {
      return 1;
    }
    return finding.isReproducible()
        ? Math.clamp(finding.replaysUntilGone(), 1, RUNS_MAX)
        : RUNS_OF_UNCONFIRMED;
  }

  private SuiteCase asCase(
      TrackedFinding finding, Scenario scenario, SuiteCase pattern, boolean isWeakened)
      throws BadArguments, FileAccessException {
    Test test = scenario.test();
    Deployment was = test.deployment();
    Deployment bare =
        new Deployment(was.system(), was.world(), was.nodes(), flaws(pattern), "")
            .apart(was.latency())
            .inSwarm(was.swarm())
            .numberedFrom(was.firstNode())
            .with(was.roles(), Map.of());
    String name = "scenario of " + finding.fingerprint() + (isWeakened ? " with plain kills" : "");
    String file = name.replace(' ', '-') + ".json";
    folder.folder().write(file, scenario.with(test.with(bare)).toJson());
    RunDescription run =
        RunDescription.EMPTY
            .with(RunOptions.FAULT_SCRIPT, folder.path().resolve(file))
            .with(RunOptions.WORKLOAD, test.clients().workload())
            .with(RunOptions.TIME, test.time())
            .with(RunOptions.SEED, test.seed());
    Map<String, String> texts = new LinkedHashMap<>(pattern.options());
    texts.keySet().retainAll(OF_SUITE.stream().map(RunOption::name).toList());
    texts.putAll(run.texts());
    if (finding.key().symptom().kind() == Finding.Kind.CRASH) {
      // A crash has the exit code that it has in the cases.
      texts.put(
          RunOptions.CHECK_NODES.name(),
          pattern.options().getOrDefault(RunOptions.CHECK_NODES.name(), "false"));
    }
    return new SuiteCase(
            plan.suite(),
            name + " [seed " + test.seed() + "]",
            texts,
            SuiteCase.Expectation.VALID,
            true,
            finding.fingerprint() + "/" + Scenario.FILE)
        .withStoreName(finding.store())
        .withReplay(Optional.of(new SuiteCase.Replay(finding.fingerprint(), isWeakened)))
        .withVariables(variables(finding, was, pattern))
        .afterMissed(finding.isOpen() ? finding.passedReplays() : 0);
  }

  /**
   * Those of the failed run, unless all of tonight's cases have another value, as with {@code
   * --var}.
   */
  private Map<String, String> variables(
      TrackedFinding finding, Deployment recorded, SuiteCase pattern) throws BadArguments {
    Map<String, String> common = new HashMap<>(pattern.variables());
    Map<String, List<String>> varied = options.described(pattern).varied();
    common.keySet().removeAll(varied.keySet());
    casesOf(finding).forEach(one -> common.entrySet().retainAll(one.variables().entrySet()));
    Map<String, String> values = new TreeMap<>(recorded.variables());
    values.keySet().retainAll(options.system(pattern).variables().keySet());
    // To stop offering a setting is a fix, too.
    varied.forEach((name, offered) ->
        values.computeIfPresent(
            name, (any, value) -> offered.contains(value) ? value : offered.getFirst()));
    values.putAll(common);
    return values;
  }

  private Stream<SuiteCase> casesOf(TrackedFinding finding) {
    return plan.cases().stream()
        .filter(one ->
            one.store().equals(finding.store()) && one.expects() == SuiteCase.Expectation.VALID);
  }

  private static List<String> flaws(SuiteCase one) {
    String named = one.option(RunOptions.FLAW.name());
    return named.isEmpty() ? List.of() : List.of(named.split(",", -1));
  }
}
