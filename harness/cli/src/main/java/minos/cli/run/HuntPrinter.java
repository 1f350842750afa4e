package minos.cli.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cli.Console;
import minos.cluster.SystemUnderTest;
import minos.fault.schedule.FaultTiming;
import minos.hunt.BugDetector;
import minos.hunt.FlawResult;
import minos.hunt.Hunt;
import minos.hunt.HuntResultJson;
import minos.hunt.TrialConditions;
import minos.results.RepeatCommandBuilder;
import minos.run.RunDescription;
import minos.run.RunOption;
import minos.run.RunOptions;
import minos.run.Test;
import minos.run.series.ConfidenceInterval;
import minos.text.MinosCommandName;
import minos.text.TextTable;
import minos.time.Durations;

/**
 * Prints the results of a hunt: one line for each flaw (a planted bug) as soon as its trials (runs)
 * are done. A flaw is <em>reached</em> if it took effect, and <em>caught</em> if a detector (a
 * check, such as that of the history) reported it. The <em>control</em> is the store without a
 * flaw.
 */
final class HuntPrinter {
  /** Has the width of each column of {@link #printHeader}. */
  private static final TextTable TABLE = new TextTable(4, 7, 18, 9, 31, 30, 0);

  private static final int UNKNOWN_REASONS_SHOWN = 3;

  private static final String REPRODUCE_COMMAND =
      MinosCommandName.get() + " hunt --catches 1 --budget 1m";

  private final Console console;
  private final Map<String, HuntResultJson.PreviousResult> baseline;
  private final SystemUnderTest system;
  private final String commonOptions;

  /**
   * Creates a printer for one hunt.
   *
   * @param baseline an earlier hunt's results by flaw, for comparison
   * @param baseTest the template for the hunt's runs
   */
  HuntPrinter(
      Console console,
      Map<String, HuntResultJson.PreviousResult> baseline,
      SystemUnderTest system,
      Test baseTest) {
    this.console = console;
    this.baseline = baseline;
    this.system = system;
    this.commonOptions = commonOptions(baseTest);
  }

  void printHeader(List<String> flawIds, int conditionCount, Duration budget) {
    long flawCount = flawIds.stream().filter(flaw -> !flaw.equals(Hunt.NO_FLAW)).count();
    List<String> subjects = new ArrayList<>();
    if (flawCount > 0) {
      subjects.add(flawCount == 1 ? "1 flaw" : flawCount + " flaws");
    }
    if (flawIds.contains(Hunt.NO_FLAW)) {
      subjects.add(lacksPlantableFlaws() ? system.name() : "the store without a flaw");
    }
    console.say(
        "testing %s, with %s, for at most %s"
            .formatted(
                String.join(" and ", subjects),
                conditionCount == 1 ? "one workload" : conditionCount + " workloads and faults",
                Durations.label(budget)));
    if (!lacksPlantableFlaws()) {
      console.say(
          TABLE.formatRow(
              "flaw",
              "caught",
              "rate (95 % CI)",
              "reached",
              "caught by, earliest first",
              "median to detection",
              "options to reproduce"));
    }
  }

  private boolean lacksPlantableFlaws() {
    return system.flaws().isEmpty();
  }

  void print(FlawResult row) {
    if (!lacksPlantableFlaws()) {
      console.say(line(row));
    }
    HuntResultJson.PreviousResult before = baseline.get(row.flaw());
    if (before != null) {
      printComparison(row, before);
    }
  }

  private String line(FlawResult row) {
    return TABLE.formatRow(
        row.flaw(),
        row.caught() + "/" + row.trials(),
        formatCatchRate(row.caught(), row.trials()),
        row.trialsWithFlawTriggered().isPresent()
            ? row.trialsWithFlawTriggered().getAsLong() + "/" + row.trials()
            : "",
        detectorLabels(row),
        row.medianCost()
            .map(median ->
                formatRuns(median.trials())
                    + ", "
                    + Durations.readable(median.virtualNanos())
                    + " sim, "
                    + Durations.readable(median.processorNanos()))
            .orElse(""),
        row.firstExample().map(this::reproOptions).orElse(""));
  }

  /**
   * Lists the detectors that caught the flaw. The detector that was most often earliest comes
   * first.
   */
  private static String detectorLabels(FlawResult row) {
    return row.catchesByDetector().keySet().stream()
        .sorted(
            Comparator.comparingLong(
                (BugDetector detector) -> -row.firstCatchesByDetector().getOrDefault(detector, 0L)))
        .map(BugDetector::label)
        .collect(Collectors.joining(","));
  }

  /** The options that make a hunt begin with the run that caught the flaw. */
  private String reproOptions(FlawResult.Example example) {
    String partSeeds = example.test().partSeeds().label();
    return "--workload "
        + example.conditions().workload()
        + faultOptions(example)
        + commonOptions
        + " --seed "
        + example.test().seed()
        + (partSeeds.isEmpty() ? "" : " --part-seed " + partSeeds);
  }

  /** Formats the options that all runs of the hunt share, omitting defaults. */
  private static String commonOptions(Test baseTest) {
    RunDescription options = RunDescription.of(baseTest);
    return Stream.<RunOption<?>>of(
            RunOptions.SYSTEM, RunOptions.NODES, RunOptions.TIME, RunOptions.RATE, RunOptions.SET)
        .filter(option -> !options.isDefault(option))
        .map(option -> " --" + option.name() + " " + options.findString(option).orElseThrow())
        .collect(Collectors.joining());
  }

  private static String faultOptions(FlawResult.Example example) {
    String faults = example.conditions().faults();
    FaultTiming timing = example.test().faults().timing();
    if (faults.equals(TrialConditions.SWARM)) {
      return ""; // The default: the seed draws the faults.
    }
    boolean schedulePicksFaults = !timing.pattern().fixedFaults().isEmpty();
    boolean isDefaultSchedule = timing.pattern() == FaultTiming.DEFAULT.pattern();
    return (schedulePicksFaults ? "" : " --faults " + faults)
        + (isDefaultSchedule ? "" : " --fault-schedule " + timing.pattern().label())
        + timing.interval().map(each -> " --fault-interval " + Durations.label(each)).orElse("");
  }

  /** Prints the change from an earlier hunt, if it is statistically significant. */
  private void printComparison(FlawResult row, HuntResultJson.PreviousResult before) {
    ConfidenceInterval now = row.catchProbability();
    ConfidenceInterval earlier = ConfidenceInterval.of(before.caught(), before.trials());
    String suffix = " than before: " + formatCatchRate(before.caught(), before.trials());
    if (now.low() > earlier.high()) {
      console.say("       caught more often" + suffix);
    } else if (now.high() < earlier.low()) {
      console.say("       caught LESS often" + suffix);
    }
  }

  /**
   * Prints the totals, the missed flaws and an example.
   *
   * @param skippedFlaws flaws that were not hunted, since no run can show them
   */
  void printSummary(List<FlawResult> rows, List<String> skippedFlaws, long nanos) {
    long trials = rows.stream().mapToLong(FlawResult::trials).sum();
    List<FlawResult> flaws = rows.stream().filter(row -> !row.isControl()).toList();
    List<FlawResult> missed = flaws.stream().filter(row -> row.caught() == 0).toList();
    String caughtFlaws =
        "%d of %d flaws caught; ".formatted(flaws.size() - missed.size(), flaws.size());
    console.say(
        (flaws.isEmpty() ? "" : caughtFlaws)
            + formatRuns(trials)
            + " in "
            + Durations.readable(nanos));
    missed.forEach(
        row -> console.say(describeMissed(row, system.flaws().getOrDefault(row.flaw(), ""))));
    if (rows.stream().anyMatch(row -> row.trials() == 0)) {
      console.say("flaws without a run were not tested: allow more --budget, or hunt fewer flaws");
    }
    printByVisibility(flaws);
    for (String flaw : skippedFlaws) {
      console.say("only shown by a unit test: " + flaw + " " + system.flaws().get(flaw));
    }
    rows.stream().filter(FlawResult::isControl).forEach(this::printControl);
    List<FlawResult> caught = rows.stream().filter(row -> row.firstExample().isPresent()).toList();
    if (!caught.isEmpty()) {
      FlawResult shown =
          caught.stream().filter(FlawResult::isControl).findFirst().orElse(caught.getFirst());
      examplesToPrint(shown).forEach(example -> printExample(shown.flaw(), example));
    }
  }

  /** Prints the result of the runs without a planted flaw. */
  private void printControl(FlawResult controlResult) {
    console.say(
        "%s: %d %s%s in %s, %d unknown"
            .formatted(
                lacksPlantableFlaws() ? system.name() : "without a flaw",
                controlResult.caught(),
                system.simulatesForeignCode() ? "violation" : "false alarm",
                controlResult.caught() == 1 ? "" : "s",
                formatRuns(controlResult.trials()),
                controlResult.unknownTrials()));
    for (FlawResult.Doubt doubt :
        controlResult.doubts().stream().limit(UNKNOWN_REASONS_SHOWN).toList()) {
      console.say(
          "  %s unknown, such as: %s".formatted(formatRuns(doubt.trials()), doubt.reason()));
      console.say("    " + RepeatCommandBuilder.buildCommand(doubt.firstTest()));
    }
  }

  /**
   * Describes an uncaught flaw. A flaw that never took effect was not tested, so the detectors are
   * not to blame.
   */
  private static String describeMissed(FlawResult row, String title) {
    String flaw = row.flaw() + " " + title;
    if (row.trialsWithFlawTriggered().isEmpty()) {
      return "not caught: " + flaw;
    }
    long reached = row.trialsWithFlawTriggered().getAsLong();
    return reached == 0
        ? "never reached in %s: %s".formatted(formatRuns(row.trials()), flaw)
        : "not caught, but reached in %,d of %s: %s"
            .formatted(reached, formatRuns(row.trials()), flaw);
  }

  /** Returns all examples of the control, but only the first example of a flaw. */
  private static List<FlawResult.Example> examplesToPrint(FlawResult row) {
    return row.isControl() ? row.examples() : List.of(row.examples().getFirst());
  }

  private void printByVisibility(List<FlawResult> flaws) {
    SortedMap<String, List<FlawResult>> groups = new TreeMap<>();
    for (FlawResult row : flaws) {
      // A flaw's "sights" are the places where it can show, such as the history of the clients.
      for (String visibility : system.sights().getOrDefault(row.flaw(), Set.of())) {
        groups.computeIfAbsent(visibility, unused -> new ArrayList<>()).add(row);
      }
    }
    groups.forEach((visibility, rows) -> console.say(visibilitySummary(visibility, rows)));
  }

  /** Summarizes the flaws visible to one kind of observer, such as clients. Groups may overlap. */
  private static String visibilitySummary(String visibility, List<FlawResult> rows) {
    List<FlawResult.Cost> caughtFlawCosts =
        rows.stream().flatMap(row -> row.medianCost().stream()).toList();
    // Uncaught flaws count as the most costly, so a median exists only if most were caught.
    int middle = rows.size() / 2;
    long caughtByHistory =
        rows.stream()
            .filter(row -> row.catchesByDetector().containsKey(BugDetector.HISTORY))
            .count();
    String counts =
        "flaws visible in %s: %d of %d caught, %d by the history alone"
            .formatted(visibility, caughtFlawCosts.size(), rows.size(), caughtByHistory);
    boolean lacksMedian = middle >= caughtFlawCosts.size();
    return lacksMedian
        ? counts
        : "%s; median effort for a catch: %s, %s sim, %s"
            .formatted(
                counts,
                formatRuns(nthSmallest(middle, caughtFlawCosts, FlawResult.Cost::trials)),
                Durations.readable(
                    nthSmallest(middle, caughtFlawCosts, FlawResult.Cost::virtualNanos)),
                Durations.readable(
                    nthSmallest(middle, caughtFlawCosts, FlawResult.Cost::processorNanos)));
  }

  /** Returns the cost at this position in ascending order. */
  private static long nthSmallest(
      int position,
      List<FlawResult.Cost> caughtFlawCosts,
      ToLongFunction<FlawResult.Cost> measure) {
    return caughtFlawCosts.stream().mapToLong(measure).sorted().toArray()[position];
  }

  /**
   * Prints how to reproduce an example. Uses {@code run} if the history shows the flaw; other
   * detectors need {@code hunt}.
   */
  private void printExample(String flaw, FlawResult.Example example) {
    String subject = flaw.equals(Hunt.NO_FLAW) ? "a violation was" : flaw + " was first";
    console.say(
        "%s caught by %s: %s"
            .formatted(subject, example.firstDetector().label(), example.report()));
    if (flaw.equals(Hunt.NO_FLAW) && !example.detectors().contains(BugDetector.HISTORY)) {
      // Turn on the checks inside the nodes, except with --swarm, which implies them.
      Test test = example.test().withNodeChecks(!example.test().deployment().swarm());
      console.say("its faults and history: " + RepeatCommandBuilder.buildCommand(test));
    }
    console.say(
        "reproduce it with: "
            + (example.detectors().contains(BugDetector.HISTORY)
                ? RepeatCommandBuilder.buildCommand(example.test())
                : "%s --flaw %s %s".formatted(REPRODUCE_COMMAND, flaw, reproOptions(example))));
  }

  private static String formatRuns(long number) {
    return number == 1 ? "1 run" : String.format(Locale.ROOT, "%,d runs", number);
  }

  /** Formats a catch rate with its confidence interval: {@code 60 % (23-88 %)}. */
  private static String formatCatchRate(long caught, long trials) {
    ConfidenceInterval interval = ConfidenceInterval.of(caught, trials);
    return String.format(
        Locale.ROOT,
        "%.0f %% (%.0f-%.0f %%)",
        trials == 0 ? 0 : 100.0 * caught / trials,
        100 * interval.low(),
        100 * interval.high());
  }
}
