package minos.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Longer runs")
class LongerRunsTest {
  private static final SuiteCase CASE = SampleCases.real("a", 1).with("fault-schedule", "dense");

  @ParameterizedTest
  @CsvSource({"60, 0.5, 2m", "35, 0.5, 30s", "60, 1, 30s"})
  void are_for_a_slow_store_in_a_suite_that_may_leave_cases_out(
      int tookSeconds, double mustRun, String time) {
    DurationForecast forecast = new DurationForecast();
    forecast.recordDuration(CASE, Duration.ofSeconds(tookSeconds));

    int replaced =
        new LongerRuns(new RequiredCases(mustRun, List.of()), forecast).countOfCasesToReplace(CASE);

    assertEquals(time, LongerRuns.extended(CASE, replaced).option(SuiteCase.TIME));
  }

  @ParameterizedTest
  @CsvSource({"0.5, 60", "1, 150"})
  void ignore_one_very_long_run_unless_all_cases_must_run(double mustRun, int neededSeconds) {
    DurationForecast forecast = new DurationForecast();
    forecast.recordDuration(CASE, Duration.ofSeconds(150));
    forecast.recordDuration(CASE, Duration.ofSeconds(50));

    assertEquals(
        Duration.ofSeconds(neededSeconds),
        new LongerRuns(new RequiredCases(mustRun, List.of()), forecast).timeNeeded(CASE));
  }

  @Test
  void replace_only_cases_that_differ_in_their_seed_and_need_not_run() {
    LongerRuns longer =
        new LongerRuns(new RequiredCases(0.5, List.of("* named *")), new DurationForecast());

    assertEquals(
        List.of(true, false, false),
        Stream.of(
                CASE.with("seed", "2"),
                SampleCases.real("named", 3).with("fault-schedule", "dense"),
                CASE.with("nodes", "5"))
            .map(other -> longer.canReplace(CASE, other))
            .toList());
  }

  @Test
  void count_the_cases_that_they_replace_as_run() {
    CaseReport passed = SampleCases.report(CASE, SampleCases.attempt(CaseRunResult.Ending.VALID));
    CaseReport notRun = CaseReport.notRun(CASE, "too little of the budget was left");
    RequiredCases half = new RequiredCases(0.5, List.of());

    assertEquals(
        List.of(),
        half.notRunProblems(
            List.of(
                passed, CaseReport.unavailable(CASE, LongerRuns.REPLACED_REASON), notRun, notRun),
            "gate"));
    assertEquals(
        1,
        half.notRunProblems(
                List.of(passed, CaseReport.unavailable(CASE, "no queue"), notRun, notRun), "gate")
            .size());
  }
}
