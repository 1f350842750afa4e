package minos.suite.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.CaseStatus;
import minos.suite.Suite.Tolerance;
import minos.suite.SuiteReport;

/**
 * Finds performance regressions against an earlier suite run. Compares medians, for tests with at
 * least three passed runs in both suite runs.
 */
public final class BaselineComparison {
  private static final int RUNS_MIN = 3;
  private static final String AVAILABILITY = "availability";
  private static final String P99 = "p99 in ms";
  private static final String CHECK_TIME = "check time in ms";

  /** Shorter check times depend more on the machine than on the checker. */
  private static final double CHECK_MIN_MILLIS = 100;

  private BaselineComparison() {}

  /**
   * Returns a message for each regression beyond the tolerance, or one message if nothing is
   * comparable.
   */
  public static List<String> regressions(
      SuiteReport current, SuiteReport baseline, Tolerance tolerance) {
    Map<String, List<CaseRunResult>> baselineGroups = passedRunsByGroup(baseline);
    List<String> messages = new ArrayList<>();
    int comparedGroupCount = 0;
    for (Map.Entry<String, List<CaseRunResult>> group : passedRunsByGroup(current).entrySet()) {
      List<CaseRunResult> baselineRuns = baselineGroups.getOrDefault(group.getKey(), List.of());
      if (group.getValue().size() >= RUNS_MIN && baselineRuns.size() >= RUNS_MIN) {
        comparedGroupCount++;
        Map<String, Double> baselineMedians = medians(baselineRuns);
        medians(group.getValue())
            .forEach((metric, value) -> {
              Double baselineValue = baselineMedians.get(metric);
              if (baselineValue != null && isWorse(metric, value, baselineValue, tolerance)) {
                messages.add(
                    String.format(
                        Locale.ROOT,
                        "%s: %s is %.4g, in the baseline %.4g (medians).",
                        group.getKey(),
                        metric,
                        value,
                        baselineValue));
              }
            });
      }
    }
    return comparedGroupCount > 0
        ? messages
        : List.of(
            "Nothing could be compared with the baseline: no test has "
                + RUNS_MIN
                + " passed runs in both suites.");
  }

  private static boolean isWorse(
      String metric, double current, double baseline, Tolerance tolerance) {
    return switch (metric) {
      case AVAILABILITY -> current < baseline * (1 - tolerance.availability());
      case P99 -> current > baseline * (1 + tolerance.p99());
      case CHECK_TIME -> current > Math.max(CHECK_MIN_MILLIS, baseline) * (1 + tolerance.check());
      // All other metrics are recovery times, one per fault family.
      default -> current > baseline * (1 + tolerance.recovery());
    };
  }

  private static Map<String, List<CaseRunResult>> passedRunsByGroup(SuiteReport report) {
    Map<String, List<CaseRunResult>> groups = new LinkedHashMap<>();
    for (CaseReport each : report.cases()) {
      // A case that expects a violation passes with an invalid run.
      if (each.status() == CaseStatus.PASSED
          && each.attempts().getLast().ending() == CaseRunResult.Ending.VALID) {
        String group =
            each.testCase().systemAndWorkloadId() + " " + each.testCase().nameWithoutSeeds();
        groups.computeIfAbsent(group, any -> new ArrayList<>()).add(each.attempts().getLast());
      }
    }
    return groups;
  }

  private static Map<String, Double> medians(List<CaseRunResult> attempts) {
    Map<String, List<Double>> values = new TreeMap<>();
    for (CaseRunResult each : attempts) {
      CaseRunResult.Metrics metrics = each.metrics();
      if (metrics.ops() > 0) {
        add(values, AVAILABILITY, (double) metrics.ok() / metrics.ops());
      }
      metrics.p99Micros().ifPresent(micros -> add(values, P99, micros / 1e3));
      add(values, CHECK_TIME, (double) each.times().checkTime().toMillis());
      metrics
          .recoveryMillis()
          .forEach((family, millis) -> add(values, "recovery from " + family + " in ms", millis));
    }
    Map<String, Double> medians = new TreeMap<>();
    values.forEach((metric, samples) -> {
      if (samples.size() >= RUNS_MIN) {
        medians.put(metric, samples.stream().sorted().toList().get(samples.size() / 2));
      }
    });
    return medians;
  }

  private static void add(Map<String, List<Double>> values, String metric, double value) {
    values.computeIfAbsent(metric, name -> new ArrayList<>()).add(value);
  }
}
