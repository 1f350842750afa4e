package minos.report.html.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import minos.report.run.SampleReports;
import minos.report.run.Timeline;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The part of a run that the report shows first")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ZoomWindowTest {
  private final Timeline timeline = SampleReports.keysInTurn().timeline();

  @Test
  void has_the_key_that_was_used_most_around_the_slowest_recovery() {
    assertEquals(16L, ZoomWindow.of(timeline).keyToShow(timeline));
  }

  @Test
  void has_the_nearest_key_if_no_client_was_active_in_it() {
    assertEquals(29L, new ZoomWindow(40_000_000_000L, 41_000_000_000L).keyToShow(timeline));
  }
}
