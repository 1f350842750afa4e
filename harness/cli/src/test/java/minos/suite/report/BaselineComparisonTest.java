package minos.suite.report;

import static minos.suite.CaseRunResult.Ending.INVALID;
import static minos.suite.CaseRunResult.Ending.VALID;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SampleCases;
import minos.suite.Suite.Tolerance;
import minos.suite.SuiteReport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A baseline")
@DisplayNameGeneration(ReplaceUnderscores.class)
class BaselineComparisonTest {
  private static final Tolerance HALF = new Tolerance(0.05, 0.5, 0.5, 0.5);
  private static final SuiteReport THEN = night(3, VALID, 90, 4000, 800, 400);

  @ParameterizedTest(name = "{4}")
  @CsvSource({
    "85, 4000, 800, 400, availability is 0.8500; in the baseline 0.9000",
    "90, 6100, 800, 400, p99 in ms is 6.100; in the baseline 4.000",
    "90, 4000, 1300, 400, recovery from kill in ms is 1300; in the baseline 800.0",
    "90, 4000, 800, 700, check time in ms is 700.0; in the baseline 400.0"
  })
  void finds_what_is_worse_than_the_tolerance(
      long ok, long micros, long recovery, long check, String finding) {
    assertEquals(
        List.of("nightly.raft-kv.register kill: " + finding.replace(";", ",") + " (medians)."),
        BaselineComparison.regressions(night(3, VALID, ok, micros, recovery, check), THEN, HALF));
  }

  @Test
  void bears_what_is_within_the_tolerance() {
    assertEquals(
        List.of(),
        BaselineComparison.regressions(night(3, VALID, 86, 5900, 1100, 590), THEN, HALF));
  }

  @Test
  void takes_three_runs_on_both_sides() {
    String nothing =
        "Nothing could be compared with the baseline: no test has 3 passed runs in both suites.";

    assertEquals(
        List.of(nothing),
        BaselineComparison.regressions(night(2, VALID, 10, 9000, 9000, 9000), THEN, HALF));
    assertEquals(
        List.of(nothing),
        BaselineComparison.regressions(THEN, night(2, VALID, 90, 4000, 800, 400), HALF));
  }

  @Test
  void excuses_no_violation() {
    SuiteReport violated = night(3, INVALID, 90, 4000, 800, 400);

    assertEquals(1, BaselineComparison.regressions(violated, violated, HALF).size());
    assertEquals(1, violated.verdict().exitCode());
  }

  private static SuiteReport night(
      int runs, CaseRunResult.Ending ending, long ok, long micros, long recovery, long check) {
    CaseRunResult attempt =
        new CaseRunResult(
            ending,
            false,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            CaseRunResult.Failure.NONE,
            Optional.empty(),
            new CaseRunResult.Times(
                SampleCases.NIGHT, Duration.ofSeconds(1), Duration.ofMillis(check)),
            new CaseRunResult.Metrics(
                ok,
                100 - ok,
                0,
                Optional.of(micros),
                CaseRunResult.FaultCounts.NONE,
                Map.of("kill", recovery),
                List.of(),
                Map.of(),
                List.of(),
                false,
                Optional.empty(),
                Map.of()),
            List.of());
    return SampleCases.suite(
        IntStream.rangeClosed(1, runs)
            .mapToObj(seed -> SampleCases.report(SampleCases.simulated("kill", seed), attempt))
            .toArray(CaseReport[]::new));
  }
}
