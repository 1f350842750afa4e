package minos.results;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.check.Limits;
import minos.cluster.Deployment;
import minos.cluster.Latency;
import minos.fault.schedule.FaultTiming;
import minos.fault.schedule.SchedulePattern;
import minos.local.ShellText;
import minos.run.RunChecker;
import minos.run.Test;
import minos.run.WorkloadSettings;
import minos.text.MinosCommandName;
import minos.time.Durations;

/**
 * Builds the command that repeats a run. All reports show it, and no other class converts a test
 * back to options. Defaults are left out, so that it is short enough to type; {@code run.json}
 * holds every option in full, since another version of Minos may have other defaults.
 */
public final class RepeatCommandBuilder {

  private static final Set<String> FLAGS = Set.of("swarm", "fail-fast");

  private final List<Option> options = new ArrayList<>();
  private final boolean isUsualSystem;
  private final boolean hasOwnLoad;

  /**
   * @param name without its dashes
   * @param usual default value, which can be left out
   * @param naming whether it is part of a test's name in reports, whatever its value
   */
  private record Option(String name, String value, String usual, boolean naming) {
    boolean isNeeded() {
      return !value.equals(usual);
    }
  }

  private RepeatCommandBuilder(Test test, boolean failFast, Limits limits) {
    isUsualSystem = test.deployment().system().equals(RunOptionDefaults.SYSTEM);
    hasOwnLoad = test.deployment().system().contains("@") || test.faults().timing().isDense();
    addSystem(test);
    addFaults(test);
    addLoad(test);
    addNodes(test.deployment());
    add("fail-fast", Boolean.toString(failFast), "false");
    add("check-budget", Durations.label(limits.time()), Durations.label(Limits.DEFAULT.time()));
    add("check-memory", memory(limits.memoryBytes()), memory(Limits.DEFAULT.memoryBytes()));
  }

  /**
   * @param folder of the run, as the user would type it: some runs can only be repeated from their
   *     files
   */
  static String of(Test test, boolean failFast, Limits limits, String folder) {
    boolean losesMessages =
        test.deployment().latency().filter(latency -> !latency.mishaps().isEmpty()).isPresent();
    return test.clients().ops().isPresent() || losesMessages
        ? MinosCommandName.get() + " replay " + quoted(folder)
        : of(test, failFast, limits);
  }

  /** Returns the command for a test that its options describe completely. */
  public static String of(Test test, boolean failFast, Limits limits) {
    return MinosCommandName.get()
        + " run"
        + new RepeatCommandBuilder(test, failFast, limits)
            .options.stream()
                .filter(Option::isNeeded)
                .map(RepeatCommandBuilder::typed)
                .collect(Collectors.joining());
  }

  /**
   * The options by name, as in a suite: all that differ from their defaults, and those that reports
   * use to name a test.
   */
  public static SequencedMap<String, String> options(Test test, boolean failFast, Limits limits) {
    SequencedMap<String, String> byName = new LinkedHashMap<>();
    new RepeatCommandBuilder(test, failFast, limits)
        .options.stream()
            .filter(option -> option.naming() || option.isNeeded())
            .forEach(option -> byName.merge(option.name(), option.value(), (a, b) -> a + "," + b));
    return byName;
  }

  private void addSystem(Test test) {
    Deployment deployment = test.deployment();
    addNaming("in", deployment.world().label(), "");
    add("hosts", String.join(",", deployment.hosts()), "");
    addNaming("system", deployment.system(), RunOptionDefaults.SYSTEM);
    addNaming("workload", test.clients().workload(), ofUsualSystem(RunOptionDefaults.WORKLOAD));
    addNaming(
        "nodes",
        deployment.roles().areNamed()
            ? pairs(deployment.roles().counts())
            : Integer.toString(deployment.nodes()),
        ofUsualSystem(RunOptionDefaults.NODES));
    add("var", pairs(new TreeMap<>(deployment.variables())), "");
  }

  private static String pairs(Map<String, ?> values) {
    return values.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue())
        .collect(Collectors.joining(","));
  }

  private void addFaults(Test test) {
    test.faults().recovery().ifPresent(promised -> add("recovery", Durations.label(promised), ""));
    if (test.faults().script().isPresent()) {
      add("fault-script", test.faults().script().get().source(), "");
      return;
    }
    FaultTiming timing = test.faults().timing();
    add("fault-schedule", timing.pattern().label(), SchedulePattern.TURNS.label());
    timing.interval().ifPresent(each -> add("fault-interval", Durations.label(each), ""));
    if (timing.pattern().faults().isEmpty()) {
      List<String> kinds = test.faults().kinds();
      addNaming(
          "faults",
          kinds.isEmpty() ? "none" : String.join(",", kinds),
          ofUsualSystem(RunOptionDefaults.FAULTS));
    }
  }

  private void addLoad(Test test) {
    // With a fault script the default depends on its file, which may change.
    String usualTime = test.faults().script().isPresent() ? "" : load(RunOptionDefaults.TIME);
    addNaming("time", Durations.label(test.time()), usualTime);
    add(
        "concurrency",
        Integer.toString(test.clients().concurrency()),
        load(RunOptionDefaults.CONCURRENCY));
    add("rate", rate(test.clients().rate()), load(RunOptionDefaults.RATE));
    add("keys", Integer.toString(test.clients().keys()), load(RunOptionDefaults.KEYS));
    WorkloadSettings settings = test.clients().settings();
    add("set", RunChecker.otherSettings(settings).label(), "");
    add("checks", RunChecker.option(settings), "");
    addNaming("seed", Long.toString(test.seed()), "");
    add("part-seed", test.partSeeds().label(), "");
  }

  private void addNodes(Deployment deployment) {
    deployment.flaws().forEach(flaw -> add("flaw", flaw, ""));
    add("image", deployment.image(), "");
    add(
        "program",
        deployment.program().stream()
            .map(RepeatCommandBuilder::quoted)
            .collect(Collectors.joining(" ")),
        "");
    add("latency", deployment.latency().map(Latency::label).orElse(""), "");
    add("swarm", Boolean.toString(deployment.swarm()), "false");
  }

  /**
   * Returns the default value for the default system, and an empty text for others, whose defaults
   * may differ.
   */
  private String ofUsualSystem(String value) {
    return isUsualSystem ? value : "";
  }

  /**
   * Returns the default value of a load option; an empty text for stores such as {@code
   * nats@2.9.10} and for dense faults, which have defaults of their own.
   */
  private String load(String value) {
    return hasOwnLoad ? "" : value;
  }

  private void addNaming(String name, String value, String usual) {
    options.add(new Option(name, value, usual, true));
  }

  private void add(String name, String value, String usual) {
    options.add(new Option(name, value, usual, false));
  }

  private static String typed(Option option) {
    return " --"
        + option.name()
        + (FLAGS.contains(option.name()) ? "" : " " + quoted(option.value()));
  }

  private static String rate(double rate) {
    return rate == Math.rint(rate) ? Long.toString((long) rate) : Double.toString(rate);
  }

  /** Formats a size in the largest unit that gives a whole number: {@code 256m}. */
  private static String memory(long bytes) {
    long kilobytes = bytes >> 10;
    if (kilobytes % (1 << 20) == 0) {
      return (kilobytes >> 20) + "g";
    }
    return kilobytes % (1 << 10) == 0 ? (kilobytes >> 10) + "m" : kilobytes + "k";
  }

  /** See {@link ShellText#word}. */
  public static String quoted(String value) {
    return ShellText.word(value);
  }
}
