package minos.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.run.Coverage;
import minos.sighting.MarkSighting.Kind;
import minos.sighting.Marks;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("What Minos could see")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SightTest {
  /** The events for each number of a range, which takes the place of {@code #}. */
  private static String each(int first, int last, String events) {
    return IntStream.rangeClosed(first, last)
        .mapToObj(it -> events.replace("#", Integer.toString(it)))
        .collect(Collectors.joining(";"));
  }

  private static List<String> leaders(String... events) {
    return RunSketch.of(events).sight().leaders().changes().stream()
        .filter(Leaders.Change::leads)
        .map(Leaders.Change::node)
        .toList();
  }

  @Test
  void includes_files_once_they_showed_three_quarters_of_the_acknowledged_values() {
    RunSketch run = RunSketch.of(each(1, 4, "# n1 write #"), each(1, 2, "# n1 WRITTEN #"));

    assertFalse(run.sight().sees(Kind.WRITTEN, 4));
    assertTrue(run.and("3 n1 WRITTEN 3").sight().sees(Kind.WRITTEN, 4));
  }

  @Test
  void includes_ballast_once_ten_of_its_values_showed() {
    RunSketch run = RunSketch.of(each(Marks.COUNT + 1, Marks.COUNT + 9, "1 n1 WRITTEN #"));

    assertFalse(run.sight().sees(Kind.WRITTEN, Marks.COUNT));
    assertTrue(run.and("1 n1 WRITTEN " + Marks.COUNT).sight().sees(Kind.WRITTEN, Marks.COUNT));
  }

  @Test
  void is_a_store_that_writes_once_if_it_repeats_at_most_a_tenth_of_the_values_without_a_cas() {
    RunSketch run = RunSketch.of(each(1, 10, "# n1 write #"), "11 n1 WRITTEN_AGAIN 1");

    assertTrue(run.sight().writesOnce());
    assertFalse(run.and("12 n1 WRITTEN_AGAIN 2").sight().writesOnce());
    assertTrue(run.and("12 n1 cas [2,30] fail").sight().writesOnce());
  }

  @Test
  void counts_the_writes_that_a_majority_had_synced_in_time() {
    String writes = each(1, 4, "1-3 n1 write #");
    String files = each(1, 3, "2 n1 WRITTEN #");
    String syncs = "3 n1,n2 SYNCED 1; 2 n1,proxy SYNCED 2; 4 n1,n2 SYNCED 3";

    assertEquals(
        Optional.of(new Coverage.SyncedWrites(1, 4, 2, 3)),
        RunSketch.of(writes, files, syncs).sight().syncedWrites());
    assertEquals(Optional.empty(), RunSketch.of(writes, files).sight().syncedWrites());
    assertEquals(Optional.empty(), RunSketch.of(writes, syncs).sight().syncedWrites());
  }

  @Test
  void has_the_target_of_enough_redirects_as_leader_unless_the_store_reports_one() {
    assertEquals(List.of("n2"), leaders(each(1, 8, "# n2 write # redirected")));
    assertEquals(List.of(), leaders(each(1, 7, "# n2 write # redirected")));
    assertEquals(List.of(), leaders(each(1, 8, "# n2 write #")));
    assertEquals(List.of("n3"), leaders("0 n3 leads", each(1, 8, "# n2 write # redirected")));
  }

  @Test
  void has_the_node_that_replicates_as_leader_if_clients_asked_several() {
    String forwarded = each(1, 8, "#-#.5 n1 write #; #.1 n2 RECEIVED # n1; #.2 n3 RECEIVED # n2");

    assertEquals(List.of(), leaders(forwarded));
    assertEquals(List.of("n2"), leaders(forwarded, "9 n3 write 9"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1 | 2-5.7 n1 pause",
        "1 | 2-6 n1 stall-at-call",
        "2 | 2-5 n1 pause",
        "2 | 2-6 n2 pause",
        "2 | 2-6 n1 kill",
      })
  void has_no_new_election_if_a_leader_only_wakes_up(int elections, String fault) {
    assertEquals(elections, leaders("1 n1 leads; 3 n1 resigns; 6 n1 leads", fault).size());
  }
}
