package minos.results;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Deployment;
import minos.cluster.PowerLossRule;
import minos.fault.FaultGroups;
import minos.fault.schedule.FaultScript;
import minos.json.JsonTrees;
import minos.run.ClientPlan;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.run.Test;
import minos.run.WorkloadSettings;
import minos.schema.StoredJsonFormat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The content of {@code scenario.json}: a shrunk test to keep as a regression test, and how often
 * it has failed.
 *
 * @param description a human-readable description of the faults
 * @param test ends at its first violation, unless accepted findings showed while it was shrunk
 * @param finding the fingerprint of the scenario's finding; empty before version 0.5.0
 */
public record Scenario(
    List<String> description,
    Test test,
    int failedRuns,
    int runs,
    Optional<String> finding,
    Measured measured) {
  public static final String FILE = StoredJsonFormat.SCENARIO.fileName();

  /**
   * What shrinking has seen of the bug, as far as it could tell.
   *
   * @param rounds how many rounds of faults the runs had, up to their failure; 0 if only whole runs
   *     count
   * @param roundsPerRun how many rounds of faults a run has that passes; 0 if not known
   * @param causes the fingerprints under which quarantines know the bug
   * @param beside those of the accepted findings that runs had together with the bug
   */
  public record Measured(int rounds, int roundsPerRun, List<String> causes, List<String> beside) {
    public static final Measured NONE = new Measured(0, 0, List.of(), List.of());
  }

  /** Creates a scenario with a description generated from its faults. */
  public static Scenario of(Test test, int failedRuns, int runs, Optional<String> finding) {
    String unscripted =
        test.drawsFaults()
            ? "the original test, since no script of its faults has failed as often"
            : "no fault is needed";
    List<String> description =
        test.faults().script().map(ScriptText::describe).orElse(List.of(unscripted));
    return new Scenario(description, test, failedRuns, runs, finding, Measured.NONE);
  }

  public Scenario withTest(Test newTest) {
    return of(newTest, failedRuns, runs, finding).with(measured);
  }

  public Scenario with(Measured newMeasured) {
    return new Scenario(description, test, failedRuns, runs, finding, newMeasured);
  }

  public ConfirmationRule rule() {
    return new ConfirmationRule(failedRuns, runs, measured.rounds());
  }

  /** Adds replays from before a fix to its rate. The failed ones count with its usual rounds. */
  public Scenario withReplays(int failed, PassedReplays passed) {
    int rounds =
        runs == 0 || measured.rounds() < runs
            ? 0
            : measured.rounds() + passed.rounds() + failed * Math.ceilDiv(measured.rounds(), runs);
    return new Scenario(
        description,
        test,
        failedRuns + failed,
        runs + failed + passed.runs(),
        finding,
        new Measured(rounds, measured.roundsPerRun(), measured.causes(), measured.beside()));
  }

  /**
   * The seed of a replay, by its number from 0. A test that draws its faults was measured with its
   * own seed alone.
   */
  public long seedOfRun(int number) {
    return test.drawsFaults() ? test.seed() : test.seed() + number;
  }

  public String toJson() {
    ObjectNode root = StoredJsonFormat.SCENARIO.newObject();
    description.forEach(root.putArray("about")::add);
    finding.ifPresent(fingerprint -> root.put("finding", fingerprint));
    if (measured.rounds() > 0) {
      root.put("rounds", measured.rounds());
    }
    if (measured.roundsPerRun() > 0) {
      root.put("roundsPerRun", measured.roundsPerRun());
    }
    measured.causes().forEach(fingerprint -> root.withArray("causes").add(fingerprint));
    measured.beside().forEach(fingerprint -> root.withArray("beside").add(fingerprint));
    // Store the default rule, too: read() takes a missing rule to mean POSIX.
    TestJson.write(
        withDefaultPowerLossRule(test, PowerLossRule.LINUX),
        root.put("failed", failedRuns).put("runs", runs).putObject("test"));
    return JsonTrees.prettyPrint(root);
  }

  @JsonValue
  JsonNode toTree() {
    return JsonTrees.parseTrusted(toJson());
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static Scenario fromTree(JsonNode root) {
    return read(root).orElseThrow(() -> new IllegalArgumentException("'scenario' has no test"));
  }

  /** Reads a file; empty if it is another kind of JSON file, such as a plain fault script. */
  public static Optional<Scenario> readFile(Path file) throws FileAccessException {
    return RunFolder.readJson(file, StoredJsonFormat.SCENARIO, Scenario::read);
  }

  /**
   * Parses a scenario; empty if the JSON is not a scenario.
   *
   * @throws IllegalArgumentException if the scenario is invalid
   */
  public static Optional<Scenario> read(JsonNode root) {
    int failedRuns = root.path("failed").asInt(0);
    int runs = root.path("runs").asInt(0);
    if (failedRuns < 0 || failedRuns > runs) {
      throw new IllegalArgumentException("'failed' must be from 0 to 'runs'");
    }
    if (!root.has("test") || !root.has("runs")) {
      return Optional.empty();
    }
    Test test = TestJson.read(root.get("test"));
    ScenarioKeys.requireAllUsed(root, test);
    // Before version 0.7.0, every scenario ended at the first violation.
    test = test.with(RunOptions.FAIL_FAST, root.at("/test/failFast").asBoolean(true));
    // Version 0.4.0 had only the POSIX rule for power losses, and did not store it.
    return Optional.of(
        new Scenario(
            JsonTrees.strings(root.path("about")),
            withDefaultPowerLossRule(test, PowerLossRule.POSIX),
            failedRuns,
            runs,
            Optional.ofNullable(root.path("finding").stringValue(null)),
            new Measured(
                root.path("rounds").asInt(0),
                root.path("roundsPerRun").asInt(0),
                JsonTrees.strings(root.path("causes")),
                JsonTrees.strings(root.path("beside")))));
  }

  /**
   * Sets the rule for what a power loss discards, if the test has power losses of plain processes
   * but no rule yet.
   */
  private static Test withDefaultPowerLossRule(Test test, PowerLossRule rule) {
    boolean losesPower =
        test.faults().script().stream()
            .flatMap(script -> script.entries().stream())
            .anyMatch(entry -> FaultGroups.of(entry.fault().type()).equals(FaultGroups.POWER_LOSS));
    WorkloadSettings ruleSetting =
        new WorkloadSettings(Map.of(PowerLossRule.SETTING, rule.label()));
    boolean plainProcessesLosePower = losesPower && test.deployment().world().relaysMessages();
    return plainProcessesLosePower
        ? test.with(test.clients().with(ruleSetting.and(test.clients().settings())))
        : test;
  }

  /**
   * Overrides the scenario's options with the user's options. Some of the user's options are
   * ignored, because suites and JUnit pass them by default and they would change the test: the
   * script, the node count, the workload, and a time shorter than the scenario's. The result names
   * the script's fault types; {@link #completeTest} adds the script.
   */
  public RunDescription mergeOptions(RunDescription userOptions) {
    boolean isShorter =
        userOptions
            .find(RunOptions.TIME)
            .filter(time -> time.compareTo(test.time()) < 0)
            .isPresent();
    RunDescription overrides =
        userOptions.without(RunOptions.FAULT_SCRIPT, RunOptions.NODES, RunOptions.WORKLOAD);
    return (isShorter ? overrides.without(RunOptions.TIME) : overrides)
        .withDefaults(recordedOptions());
  }

  private RunDescription recordedOptions() {
    RunDescription recorded =
        RunDescription.of(test).without(RunOptions.FAULT_SCRIPT, RunOptions.SEED);
    if (test.drawsFaults()) {
      return recorded;
    }
    List<String> types = test.faults().script().map(FaultScript::typeLabels).orElse(List.of());
    RunDescription options =
        recorded.with(RunOptions.FAULTS, types.isEmpty() ? "none" : String.join(",", types));
    // The script replaces the schedule. Keep only the dense schedule, since it also adapts the
    // load to the store's speed.
    return test.faults().timing().isDense()
        ? options
        : options.without(RunOptions.FAULT_SCHEDULE, RunOptions.FAULT_INTERVAL);
  }

  /** Completes a test built from {@link #mergeOptions} with the settings that have no option. */
  public Test completeTest(Test fromOptions) {
    Deployment deployment =
        fromOptions
            .deployment()
            .apart(/* newLatency= */ test.deployment().latency())
            .numberedFrom(test.deployment().firstNode());
    ClientPlan clients = fromOptions.clients();
    return fromOptions
        .with(deployment)
        .with(test.clients().ops().map(clients::withOps).orElse(clients))
        .with(
            test.drawsFaults()
                ? fromOptions.faults()
                : fromOptions.faults().withScript(test.faults().script()));
  }
}
