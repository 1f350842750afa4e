package minos.report.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalLong;
import minos.report.FaultPeriod;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The faults around a contradiction")
@DisplayNameGeneration(ReplaceUnderscores.class)
class TimelineTest {
  private static final long MILLISECOND = 1_000_000;

  /**
   * The contradiction begins at 12 s, and its stale read lasts from 14.200 s to 14.213 s. The kill
   * is requested 50 ms before it is proven.
   */
  @ParameterizedTest
  @CsvSource({
    "7000, 8000, no fault was active",
    "10000, 11000, no fault was active; healed before: kill n1 (10.000 s to 11.000 s)",
    "12500, 13000, no fault was active; healed before: kill n1 (12.500 s to 13.000 s)",
    "12500, 14205, active faults: kill n1 (12.500 s to 14.205 s)",
    "14250, 15000, 'active faults: kill n1 (14.250 s to 15.000 s), requested at 14.200 s'",
    "14300, 15000, no fault was active"
  })
  void are_active_only_while_the_operation_that_fits_no_order_ran(long from, long to, String text) {
    Timeline sample = SampleReports.staleRead().timeline();
    FaultPeriod any = sample.faultPeriods().getFirst();
    FaultPeriod kill =
        new FaultPeriod(
            "kill",
            "kill n1",
            (from - 50) * MILLISECOND,
            from * MILLISECOND,
            to * MILLISECOND,
            any.proof(),
            any.exposure());
    Timeline timeline =
        new Timeline(
            sample.spans(),
            sample.contradiction(),
            List.of(kill),
            List.of(),
            0,
            OptionalLong.empty());

    assertEquals(text, timeline.describeFaultsAround(sample.contradiction().orElseThrow()));
  }
}
