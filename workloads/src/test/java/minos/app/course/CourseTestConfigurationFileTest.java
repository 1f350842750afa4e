package minos.app.course;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import minos.app.course.CourseMetric.Grade;
import minos.app.course.CourseTestConfiguration.Event;
import minos.app.course.CourseTestConfiguration.Kind;
import minos.cli.BadArguments;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

@DisplayName("A configuration of the course")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CourseTestConfigurationFileTest {
  @Test
  void is_read_with_all_that_it_says() {
    CourseTestConfiguration course =
        read(
            """
            {"lifetime": 12, "replicas": 7, "requests": 90, "seed": 4, "mix": 0.25,
             "start_wait": 3, "end_wait": 1, "drops": 0.1, "max_packets": 20000,
             "events": [{"type": "part_end", "time": 6.5}, {"type": "part_hard", "time": 4}],
             "tests": {"maximum_put_fail_fraction": 0.4,
                       "benchmarks": {"failures": [0, 2, 9]}}}
            """);

    assertEquals(12, course.load().lifetime());
    assertEquals(7, course.replicas());
    assertEquals(90, course.load().requests());
    assertEquals(4, course.seed());
    assertEquals(0.25, course.load().readFraction());
    assertEquals(3, course.load().startWait());
    assertEquals(1, course.load().endWait());
    assertEquals(0.1, course.faults().dropRate());
    assertEquals(
        List.of(new Event(Kind.PART_HARD, 4), new Event(Kind.PART_END, 6.5)),
        course.faults().events());
    assertEquals(0.4, course.tolerance().maxPutFail());
    assertEquals(Set.of(CourseMetric.FAILURES), course.gradeLimits().keySet());
    course
        .gradeLimits()
        .values()
        .forEach(limits -> assertEquals(Grade.FULL_CREDIT, limits.grade(1)));
  }

  @Test
  void that_leaves_things_out_means_what_the_course_says() {
    CourseTestConfiguration course = read("{\"lifetime\": 30, \"replicas\": 5, \"requests\": 500}");

    assertEquals(0.8, course.load().readFraction());
    assertEquals(5, course.load().startWait());
    assertEquals(2, course.load().endWait());
    assertEquals(0, course.faults().dropRate());
    assertEquals(0.5, course.tolerance().maxGetFail());
    assertEquals(0.1, course.tolerance().maxUnsent());
  }

  @ParameterizedTest
  @FieldSource("minos.app.course.CourseTestLoader#NAMES")
  void that_Minos_brings_is_whole(String name) {
    CourseTestConfiguration course = read(CourseTestLoader.readBundled(name).orElseThrow());

    assertEquals(4, course.gradeLimits().size());
    assertEquals(30, course.load().lifetime());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'{\"replicas\":5,\"requests\":9}' | it: lifetime: is missing",
        "'{\"lifetime\":3,\"replicas\":5,\"requests\":9}' | "
            + "it: lifetime: 3 is not a number from 5 to 86400",
        "'{\"lifetime\":9,\"replicas\":2,\"requests\":9}' | "
            + "it: replicas: 2 is not a number from 3 to 21",
        "'{\"lifetime\":9,\"replicas\":3,\"requests\":1.5}' | it: requests: 1.5 is not a whole"
            + " number",
        "'{\"lifetime\":9,\"replicas\":3,\"requests\":9,\"mix\":\"a\"}' | "
            + "it: mix: \"a\" is not a number from 0 to 1",
        "'{\"lifetime\":9,\"replicas\":3,\"requests\":9,\"events\":"
            + "[{\"type\":\"boom\",\"time\":1}]}' | it: events[0].type: \"boom\" is not one of "
            + "kill_leader, kill_non_leader, part_easy, part_hard, part_end",
        "'{\"lifetime\":9,\"replicas\":3,\"requests\":9,\"events\":"
            + "[{\"type\":\"part_end\",\"time\":10}]}' | "
            + "it: events[0].time: 10 is not a time from 0 to 9.0 s",
        "'{\"lifetime\":9,\"replicas\":3,\"requests\":9,\"events\":{\"time\":1}}' | "
            + "it: events: must be a list of objects with type and time, not {\"time\":1}",
        "'{\"lifetime\":9,\"replicas\":3,\"requests\":9,\"events\":[{\"type\":\"kill_leader\","
            + "\"time\":1},{\"type\":\"kill_non_leader\",\"time\":2}]}' | "
            + "it: events: 2 kills of 3 replicas leave no majority",
        "'{\"lifetime\":9,\"replicas\":3,\"requests\":9,\"tests\":{\"benchmarks\":"
            + "{\"failures\":[1,2]}}}' | it: tests.benchmarks.failures: must be three numbers "
            + "(bonus, full, partial), not [1,2]",
        "'[]' | it: must be a JSON object",
      })
  void that_is_wrong_is_told_so_in_one_line(String text, String line) {
    assertEquals(List.of(line), mistakes(text));
  }

  @Test
  void is_told_where_it_is_no_JSON_and_which_fields_there_are() {
    List<String> broken = mistakes("{\"lifetime\":\n 3,,}");
    List<String> odd = mistakes("{\"lifetime\":9,\"replicas\":3,\"requests\":9,\"drop\":1}");

    assertTrue(
        broken.getFirst().startsWith("it: invalid JSON: line 2, column 4: "), broken::toString);
    assertTrue(odd.getFirst().startsWith("it: drop: unknown field; known fields: "), odd::toString);
  }

  @Test
  void has_all_its_mistakes_told_at_once() {
    String text = "{\"lifetime\":1,\"replicas\":1,\"requests\":0}";

    assertEquals(3, mistakes(text).size());
  }

  private static CourseTestConfiguration read(String text) {
    return assertDoesNotThrow(() -> CourseTestConfigurationFile.read("it", text));
  }

  private static List<String> mistakes(String text) {
    BadArguments refusal =
        assertThrows(BadArguments.class, () -> CourseTestConfigurationFile.read("it", text));
    return String.valueOf(refusal.getMessage()).lines().toList();
  }

  @Test
  void refuses_JSON_that_is_nested_too_deeply() {
    BadArguments refusal =
        assertThrows(
            BadArguments.class,
            () -> CourseTestConfigurationFile.read("deep.json", "[".repeat(3000)));

    assertTrue(String.valueOf(refusal.getMessage()).startsWith("deep.json: invalid JSON: "));
  }
}
