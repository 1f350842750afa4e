package minos.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import minos.outcome.Cause;
import minos.outcome.Cause.Station;
import minos.sighting.MarkSighting.Kind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The account of a cause")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CauseStepsTest {
  private static final String MISSED = "2-4 n1 write 1; 10-11 n2 read nil !";

  private static String way(List<Cause.Step> steps) {
    return steps.stream()
        .map(it -> it.node() + " " + Cause.label(it.station()))
        .collect(Collectors.joining(", "));
  }

  private static String events(Cause cause) {
    return way(cause.steps().stream().filter(it -> !it.station().isAtEachNode()).toList());
  }

  private static String detail(Cause cause, Station station) {
    return cause.steps().stream()
        .filter(it -> it.station() == station)
        .map(Cause.Step::detail)
        .collect(Collectors.joining(", "));
  }

  @Test
  void has_the_steps_of_each_node_in_time_order_and_those_that_it_lacked_until_the_answer() {
    Cause cause =
        RunSketch.watched(
                MISSED,
                "2.5 n1 WRITTEN 1; 3 n2 RECEIVED 1 n1; 5 n1 SYNCED 1",
                "12 n3 RECEIVED 1 n1; 12 n2 WRITTEN 1")
            .cause();

    assertEquals("write 1 of key x", cause.subject());
    assertEquals(
        "n1 received, n1 written, n2 received, n1 acknowledged, n1 synced, n2 answered",
        way(cause.steps()));
    assertEquals("client, n1", detail(cause, Station.RECEIVED));
    assertEquals("n2 written, n2 synced, n3 received, n3 written, n3 synced", way(cause.unseen()));
    assertEquals("", cause.blindSpot());
  }

  @ParameterizedTest
  @CsvSource({"'', kill", "7 n1 read 1, power-loss"})
  void names_the_first_crash_after_the_node_last_returned_the_write(String read, String crash) {
    Cause cause =
        RunSketch.of("2-4 n1 write 1; 5-6 n1 kill", read, "8-9 n1 power-loss; 10-11 n1 read nil !")
            .onOneNode()
            .cause();

    assertEquals("went down: " + crash, detail(cause, Station.WENT_DOWN));
  }

  @Test
  void follows_a_refused_write_of_ballast_which_is_not_in_the_history() {
    RunSketch ballast = RunSketch.of("1-2 n1 write 1; 3-4 n1 write 2 fail; 10-11 n1 read 2 !");
    RunSketch run = RunSketch.of("1-2 n1 write 7 on-y");

    Cause cause = LineageFinder.causeOf(ballast.counterexample(), run.facts(), run.sight());

    assertEquals(Cause.Kind.REFUSED_WRITE_APPLIED, cause.kind());
  }

  @Test
  void says_that_a_write_was_refused_only_if_the_history_names_a_node() {
    String noNode = "";
    String events = "2-4 %s write 1 fail; 10-11 n2 read 1 !";

    Cause atNode = RunSketch.of(events.formatted("n1")).cause();
    Cause anywhere = RunSketch.of(events.formatted(noNode)).cause();

    assertEquals("refused it", detail(atNode, Station.ACKNOWLEDGED));
    assertEquals("reported a failure", detail(anywhere, Station.ACKNOWLEDGED));
  }

  @Test
  void says_where_Minos_was_blind() {
    assertTrue(RunSketch.of(MISSED).cause().blindSpot().contains("in links or files:"));
    assertTrue(
        RunSketch.of(MISSED).showing(Kind.WRITTEN).cause().blindSpot().contains("in links:"));
    assertTrue(RunSketch.of(MISSED).onOneNode().cause().blindSpot().contains("in files:"));
    assertEquals("n1 acknowledged, n2 answered", way(RunSketch.of(MISSED).cause().steps()));
    assertTrue(
        RunSketch.watched("1 n1 write text; 2 n1 read nil !")
            .cause()
            .blindSpot()
            .contains("no value that Minos can follow"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | , when at most 1 of 3 nodes had it",
        "3 n2 RECEIVED 1 n1; 6-7 n2 kill | , with 0 of 3 copies synced",
        "3 n2 RECEIVED 1 n1; 3 n1 SYNCED 1; 6-7 n2 kill | , with at most 1 of 3 copies synced",
      })
  void counts_the_copies_behind_an_early_acknowledgement(String events, String ending) {
    assertEquals(
        "acknowledged it" + ending,
        detail(RunSketch.watched(MISSED, events).cause(), Station.ACKNOWLEDGED));
  }

  @Test
  void does_not_call_a_write_acknowledged_that_only_a_read_has_returned() {
    Cause cause =
        RunSketch.watched("2-4 n1 write 1 info; 5-6 n1 read 1; 10-11 n2 read nil !").cause();

    assertEquals(Cause.Kind.ACKED_UNREPLICATED, cause.kind());
    assertEquals("returned before a majority had received it", cause.title());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1 n1 leads; 6-7 n1,n2 kill | n1 acknowledged, n2 went-down, n2 answered",
        "3 n2 RECEIVED 1 n1; 6-7 n1,n3 kill | n1 acknowledged, n1 went-down, n2 answered",
        "1 n1 leads; 3 n2 RECEIVED 1 n1; 6 n2 leads | n1 acknowledged, n2 elected, n2 answered",
        "1 n1 leads; 3 n2 RECEIVED 1 n1; 11.2 n2 leads | n1 acknowledged, n2 answered, n2 elected",
        "3 n2 RECEIVED 1 n1; 11.2 n3 leads | n1 acknowledged, n2 answered",
        "0 n2 leads; 1 n1 leads; 12 n2 resigns | n1 elected, n1 acknowledged, n2 answered",
      })
  void has_only_the_crashes_and_elections_that_matter(String events, String expected) {
    assertEquals(expected, events(RunSketch.watched(MISSED, events).cause()));
  }

  @Test
  void says_what_took_the_write_from_a_file_and_whether_it_came_back() {
    Cause cause =
        RunSketch.watched(MISSED, "3 n2 WRITTEN 1; 6 n2 TRUNCATED 1; 12 n1 read 1").cause();

    assertEquals("lost it in a truncation", detail(cause, Station.DISCARDED));
    assertEquals("answered without it; a later read had it", detail(cause, Station.ANSWERED));
  }

  @Test
  void follows_a_refused_write() {
    Cause cause =
        RunSketch.of("1 n1 write 2 fail; 2 n1 write 1 fail; 3 n2 read 1 !; 4 n2 read 2").cause();

    assertEquals("write 1 of key x", cause.subject());
    assertEquals("n1 acknowledged, n2 answered", events(cause));
  }

  @Test
  void follows_the_element_that_an_answer_has_twice() {
    Cause cause = RunSketch.of("1 n1 append 1; 2 n1 append 2; 3 n2 read [1,2,2] !").cause();

    assertEquals(Cause.Kind.APPLIED_TWICE, cause.kind());
    assertEquals("append 2 of key x", cause.subject());
    assertEquals("n2 answered", events(cause));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "6 n2 WRITTEN_AGAIN 1 | n2 written-again",
        "4 n2 WRITTEN_AGAIN 1 | n1 acknowledged",
        "6 n3 WRITTEN_AGAIN 1 | n1 acknowledged",
        "6 n2 WRITTEN_AGAIN 1; 6-7 n1 cas [1,3] fail | n1 acknowledged",
        "6 n2 WRITTEN_AGAIN 1; 7 n2 WRITTEN_AGAIN 2 | n1 acknowledged",
      })
  void follows_an_old_value_only_if_it_was_written_again_after_the_newer_one(
      String events, String step) {
    RunSketch run =
        RunSketch.watched(
            "1-2 n1 write 1; 3-5 n1 write 2; 4 n2 WRITTEN 2; 8-9 n2 read 1 !", events);

    assertEquals(step + ", n2 answered", events(run.cause()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "true | 4 n2 RECEIVED 2 n1; 7 n2 RECEIVED 3 n1",
        "false | 4 n2 RECEIVED 2 n1; 8 n2 RECEIVED 3 n1",
        "false | 6 n2 RECEIVED 2 n1; 6 n2 RECEIVED 3 n1",
        "false | 4 n2 RECEIVED 2 n3; 7 n2 RECEIVED 3 n1",
        "false | 4 n2 RECEIVED 2 n1; 7 n2 RECEIVED 3 n1; 4-5 n3 pause",
      })
  void calls_a_cas_overtaken_only_if_one_link_shows_that_order_without_a_fault(
      boolean isOvertaken, String events) {
    Cause cause =
        RunSketch.watched(
                "1-2 n1 write 1; 2 n2 RECEIVED 1 n1; 3-4 n1 write 2; 5-7 n1 cas [1,3]",
                "9 n3 read 2 !",
                events)
            .cause();

    assertEquals(isOvertaken, cause.kind() == Cause.Kind.CAS_OVERTAKEN);
    assertEquals("n1 acknowledged, n3 answered", events(cause));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "UNEXPLAINED | 2-3 n2 kill; 4 n2 leads | n2 answered",
        "UNEXPLAINED | 5 n2 leads | n2 elected, n2 answered",
        "NEW_LEADER_ANSWERED | 1 n1 leads; 5 n2 leads | n2 elected, n2 answered",
        "FOLLOWER_ANSWERED | 2-3 n2 kill; 4 n1 leads | n2 answered",
        "RESTARTED_WITHOUT_IT | 5-6 n2 kill; 7 n1 leads | n2 went-down, n1 elected, n2 answered",
        "FORMER_LEADER_ANSWERED | 0 n2 leads; 1 n1 leads; 12 n2 resigns | n1 elected, n2 answered",
      })
  void has_only_roles_and_recent_events_for_a_counter(
      Cause.Kind kind, String events, String expected) {
    Cause cause = counter(events).causeOf("lost additions");

    assertEquals(kind, cause.kind());
    assertEquals("", cause.subject());
    assertEquals(expected, events(cause));
  }

  @Test
  void blames_no_new_leader_unless_the_anomaly_says_that_something_is_missing() {
    RunSketch run = counter("1 n1 leads; 5 n2 leads");

    assertEquals(Cause.Kind.UNEXPLAINED, run.cause().kind());
    assertEquals(Cause.Kind.UNEXPLAINED, run.causeOf("more than was added").kind());
  }

  private static RunSketch counter(String events) {
    return RunSketch.of("2-4 n1 add 1; 8-9 n2 read 0 !", events).withRepeatedValues();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "true | 3 n1 WRITTEN_AGAIN 1; 5 n1 dequeue 1",
        "false | 3 n2 WRITTEN_AGAIN 1; 5 n1 dequeue 1",
        "false | 3 n1 WRITTEN_AGAIN 1; 5 n1 dequeue 1 on-y",
        "false | 5 n1 dequeue 1",
      })
  void is_stored_twice_if_an_element_was_written_and_taken_twice(boolean isTwice, String events) {
    RunSketch run =
        RunSketch.watched("1-4 n1 enqueue 1; 2 n1,n2 WRITTEN 1; 8-9 n1 dequeue 1 !", events);

    assertEquals(isTwice, run.cause().kind() == Cause.Kind.APPLIED_TWICE);
  }

  @Test
  void blames_no_follower_for_a_change_that_it_may_have_passed_on() {
    RunSketch run = RunSketch.of("1 n1 leads; 2 n1 enqueue 1; 3 n1 dequeue 1; 8-9 n2 dequeue 1 !");

    assertEquals(Cause.Kind.UNEXPLAINED, run.causeOf("taken twice").kind());
  }

  @Test
  void blames_no_election_if_a_single_node_restarts_without_it() {
    RunSketch run =
        RunSketch.watched(
                "1 n1 leads; 2-4 n1 write 1; 3 n1 FILE_SYNC 0; 6-7 n1 kill; 8 n1 leads; 10 n1 read"
                    + " nil !")
            .onOneNode();

    assertEquals(Cause.Kind.RESTARTED_WITHOUT_IT, run.cause().kind());
  }

  @ParameterizedTest
  @CsvSource({
    "6 n2 REMOVED 1; 3-20 n1 write 2; 12 n2 read 2, false",
    "6 n2 TRUNCATED 1; 3-20 n1 write 2; 12 n2 read 2, false",
    "6 n2 LOST_POWER 1; 3-20 n1 write 2; 12 n2 read 2, true",
    "6 n2 REMOVED 1; 3-20 n1 write 2, true",
    "6 n2 REMOVED 1; 7-20 n1 write 2; 12 n2 read 2, true",
    "6 n2 REMOVED 1; 1 n1 write 2; 12 n2 read 2, true"
  })
  void has_no_loss_from_a_file_if_the_value_may_have_been_overwritten(
      String events, boolean hasLoss) {
    Cause cause = RunSketch.watched(MISSED, "3 n2 WRITTEN 1", events).cause();

    assertEquals(hasLoss, events(cause).contains("discarded"));
  }

  @ParameterizedTest
  @CsvSource({"2-5, UNEXPLAINED", "2, HOLDER_ANSWERED"})
  void does_not_blame_a_read_if_a_cas_may_have_ignored_its_condition(
      String casTime, Cause.Kind expected) {
    RunSketch run =
        RunSketch.of("1 n1 write 1; 3-4 n1 write 3; 6 n1 read 2 !", casTime + " n1 cas [1,2]");

    assertEquals(expected, run.cause().kind());
  }

  @ParameterizedTest
  @CsvSource({
    "6 n1 leads, false",
    "1 n3 leads; 4.2 n1 leads, false",
    "1 n3 leads; 6 n1 leads, true",
    "5-6 n1 kill; 7 n1 leads; 12 n1 read 1, true"
  })
  void has_no_new_leader_if_that_node_may_have_led_before_Minos_noticed(
      String events, boolean isNew) {
    Cause cause = RunSketch.of("2-4 n1 write 1; 10-11 n1 read nil !", events).cause();

    assertEquals(isNew, cause.kind() == Cause.Kind.NEW_LEADER_ANSWERED);
    assertEquals(isNew, events(cause).contains("elected"));
  }

  @ParameterizedTest
  @CsvSource({"3.5 n1 SYNCED 1, true", "8 n1 SYNCED 1, false"})
  void has_no_late_sync_if_an_unreadable_file_was_synced_in_time(String sync, boolean isShown) {
    Cause cause = RunSketch.watched(MISSED, "3 n1 WRITTEN 1; 3 n1 OPAQUE_SYNC 0", sync).cause();

    assertEquals(isShown, way(cause.steps()).contains("synced"));
    assertEquals(isShown, cause.blindSpot().isEmpty());
  }

  @Test
  void has_no_election_on_a_single_node() {
    RunSketch run = RunSketch.of("1 n1 write 1; 2 n1 leads; 3 n1 read nil !").onOneNode();

    assertEquals("n1 acknowledged, n1 answered", events(run.cause()));
  }
}
