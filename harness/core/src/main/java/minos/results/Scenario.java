package minos.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Deployment;
import minos.cluster.PowerLossRule;
import minos.fault.FaultGroups;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.ScriptText;
import minos.json.JsonTrees;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.run.Test;
import minos.run.WorkloadSettings;
import minos.schema.StoredJsonFormat;

/**
 * The content of {@code scenario.json}: a shrunk test to keep as a regression test, and how often
 * it has failed.
 *
 * @param about its faults in words, for people
 * @param finding the fingerprint of what it has found; empty before version 0.5.0
 */
public record Scenario(
    List<String> about, Test test, int failed, int runs, Optional<String> finding) {
  public static final String FILE = StoredJsonFormat.SCENARIO.file();

  /** The chance that is left, at most, that a fix is confirmed although the bug is still there. */
  public static final double DOUBT = 0.01;

  /** Creates one that is described by its faults. */
  public static Scenario of(Test test, int failed, int runs, Optional<String> finding) {
    List<String> about =
        test.faults().script().map(ScriptText::of).orElse(List.of("no fault is needed"));
    return new Scenario(about, test, failed, runs, finding);
  }

  public Scenario with(Test other) {
    return of(other, failed, runs, finding);
  }

  /** The {@linkplain FaultGroups groups} of its faults. */
  public List<String> faultGroups() {
    return FaultGroups.of(
        test.faults().script().stream()
            .flatMap(script -> script.entries().stream())
            .map(FaultScript.Entry::fault));
  }

  public String toJson() {
    ObjectNode root = StoredJsonFormat.SCENARIO.newObject();
    about.forEach(root.putArray("about")::add);
    finding.ifPresent(fingerprint -> root.put("finding", fingerprint));
    TestJson.write(
        withDefault(test, PowerLossRule.LINUX),
        root.put("failed", failed).put("runs", runs).putObject("test"));
    return JsonTrees.text(root);
  }

  /** Reads a file; empty if it is another kind of JSON file, such as a plain fault script. */
  public static Optional<Scenario> in(Path file) throws FileAccessException {
    return RunFolder.readJson(file, StoredJsonFormat.SCENARIO, Scenario::read);
  }

  /**
   * @throws IllegalArgumentException if it has a mistake
   */
  public static Optional<Scenario> read(JsonNode root) {
    int failed = root.path("failed").asInt();
    int runs = root.path("runs").asInt();
    if (failed < 0 || failed > runs) {
      throw new IllegalArgumentException("'failed' must be from 0 to 'runs'");
    }
    if (!root.has("test") || !root.has("runs")) {
      return Optional.empty();
    }
    Test test = TestJson.read(root.get("test"));
    // With "scrpt" for "script" it would have no faults, and so confirm any fix.
    ObjectNode known = JsonTrees.JSON.createObjectNode();
    TestJson.write(test, known);
    for (Map.Entry<String, JsonNode> field : root.get("test").properties()) {
      if (!known.has(field.getKey()) && !field.getValue().isEmpty()) {
        throw new IllegalArgumentException("unknown key '" + field.getKey() + "' in 'test'");
      }
    }
    // Version 0.4.0 had only the rule of POSIX, and did not store it.
    return Optional.of(
        new Scenario(
            JsonTrees.texts(root.path("about")),
            withDefault(test, PowerLossRule.POSIX),
            failed,
            runs,
            Optional.ofNullable(root.path("finding").textValue())));
  }

  /** Names a rule in the settings of a test that depends on one and has none. */
  private static Test withDefault(Test test, PowerLossRule rule) {
    boolean losesPower =
        test.faults().script().stream()
            .flatMap(script -> script.entries().stream())
            .anyMatch(entry -> FaultGroups.of(entry.fault().type()).equals(FaultGroups.POWER_LOSS));
    WorkloadSettings named = new WorkloadSettings(Map.of(PowerLossRule.SETTING, rule.label()));
    return losesPower && test.deployment().world().relaysMessages()
        ? test.with(test.clients().with(named.and(test.clients().settings())))
        : test;
  }

  /**
   * Its options, with the types of its faults in place of its script. Chosen ones take precedence,
   * but not those without which it is another test: suites and JUnit name their defaults for them.
   */
  public RunDescription options(RunDescription chosen) {
    boolean isShorter =
        chosen.find(RunOptions.TIME).filter(time -> time.compareTo(test.time()) < 0).isPresent();
    RunDescription free =
        chosen.without(RunOptions.FAULT_SCRIPT, RunOptions.NODES, RunOptions.WORKLOAD);
    return (isShorter ? free.without(RunOptions.TIME) : free).withDefaults(recordedOptions());
  }

  private RunDescription recordedOptions() {
    List<String> types =
        test.faults().script().stream()
            .flatMap(script -> script.entries().stream())
            .map(entry -> entry.fault().type().label())
            .distinct()
            .toList();
    RunDescription options =
        RunDescription.of(test)
            .without(RunOptions.FAULT_SCRIPT, RunOptions.SEED)
            .with(RunOptions.FAULTS, types.isEmpty() ? "none" : String.join(",", types));
    // Of a schedule, only the load that goes with dense faults is left.
    return test.faults().timing().isDense()
        ? options
        : options.without(RunOptions.FAULT_SCHEDULE, RunOptions.FAULT_INTERVAL);
  }

  /** Gives a test that was made of its {@link #options} all that options cannot say. */
  public Test completed(Test ofOptions) {
    Deployment deployment = ofOptions.deployment();
    return ofOptions
        .with(
            deployment
                .apart(test.deployment().latency())
                .numberedFrom(test.deployment().firstNode()))
        .with(test.clients().ops().map(ofOptions.clients()::doing).orElse(ofOptions.clients()))
        .with(ofOptions.faults().scripted(test.faults().script()));
  }
}
