package minos.app.course;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript.Entry;
import minos.history.Op;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A test of the course as Minos runs it")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CourseTestBuilderTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void asks_evenly_for_its_lifetime_after_the_first_wait_and_reads_the_share_that_it_should() {
    List<Op> load = load("simple-1", 1);

    assertEquals(500, load.size());
    assertEquals(
        37 * SECOND, planned("simple-1", 1).clients().ops().orElseThrow().load().getLast().time());
    assertEquals(5 * SECOND, load.getFirst().time());
    assertTrue(load.getLast().time() < 35 * SECOND);
    assertEquals(60_000_000, load.get(1).time() - load.get(0).time());
    assertEquals(0.8, load.stream().filter(op -> op.f().equals("read")).count() / 500.0, 0.06);
    assertEquals(
        load.stream().filter(op -> op.f().equals("write")).count(),
        load.stream().map(Op::value).filter(value -> value != null).distinct().count());
  }

  @Test
  void writes_a_key_before_it_reads_it() {
    Set<Object> seen = new HashSet<>();

    assertTrue(
        load("simple-1", 1).stream()
            .filter(op -> seen.add(Objects.requireNonNull(op.key())))
            .allMatch(op -> op.f().equals("write")));
    assertEquals(20, seen.size());
  }

  @Test
  void comes_from_its_seed() {
    assertEquals(load("simple-2", 7), load("simple-2", 7));
    assertNotEquals(load("simple-2", 7), load("simple-2", 8));
  }

  @Test
  void drops_from_the_beginning_to_the_end() {
    Entry loss = entries("unreliable-2").getFirst();

    assertEquals(0, loss.startNanos());
    assertEquals(OptionalLong.empty(), loss.endNanos());
    Fault.Resolved chosen = (Fault.Resolved) loss.fault();
    assertEquals(
        Map.of("n0", 100L, "n1", 100L, "n2", 100L, "n3", 100L, "n4", 100L),
        chosen.value().amounts());
  }

  @Test
  void cuts_until_the_next_end_and_kills_for_good() {
    assertEquals(
        List.of(
            "partition-leader 10 to 13",
            "partition-leader 17 to 20",
            "partition-leader 24 to 26",
            "kill-for-good-leader 30"),
        entries("advanced-4").stream().skip(1).map(CourseTestBuilderTest::inWords).toList());
    assertEquals(
        List.of("partition-followers 10 to 15"),
        entries("partition-1").stream().map(CourseTestBuilderTest::inWords).toList());
    assertEquals(
        List.of("kill-for-good-follower 20"),
        entries("crash-1").stream().map(CourseTestBuilderTest::inWords).toList());
  }

  @Test
  void has_one_partition_at_a_time() {
    String twice =
        CourseTestLoader.readBundled("partition-1")
            .orElseThrow()
            .replace(
                "{\"type\": \"part_end\"",
                "{\"type\": \"part_hard\", \"time\": 7}, {\"type\": \"part_end\"");

    assertEquals(
        List.of("partition-followers 10 to 12", "partition-leader 12 to 15"),
        planned("partition-1", twice, 1).faults().script().orElseThrow().entries().stream()
            .map(CourseTestBuilderTest::inWords)
            .toList());
  }

  private static String inWords(Entry entry) {
    String end = entry.endNanos().isPresent() ? " to " + entry.endNanos().getAsLong() / SECOND : "";
    return entry.fault().label() + " " + entry.startNanos() / SECOND + end;
  }

  private static List<Entry> entries(String name) {
    return planned(name, 1).faults().script().orElseThrow().entries();
  }

  private static List<Op> load(String name, long seed) {
    List<Op> all = planned(name, seed).clients().ops().orElseThrow().load();
    return all.subList(0, all.size() - 1); // without the read at the end of the test
  }

  private static minos.run.Test planned(String name, long seed) {
    return planned(name, CourseTestLoader.readBundled(name).orElseThrow(), seed);
  }

  private static minos.run.Test planned(String name, String file, long seed) {
    CourseTestConfiguration course =
        assertDoesNotThrow(() -> CourseTestConfigurationFile.read(name, file));
    return CourseTestBuilder.test(course, seed, List.of("./3700kvstore"));
  }
}
