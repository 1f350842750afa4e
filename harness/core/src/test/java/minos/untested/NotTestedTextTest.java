package minos.untested;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.untested.NotTested.Importance;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("What was not tested")
@DisplayNameGeneration(ReplaceUnderscores.class)
class NotTestedTextTest {
  private static NotTested entry(Importance importance, String what, String reason) {
    return new NotTested(NotTested.Kind.FAULTS, importance, what, reason, "remedy");
  }

  @Test
  void has_a_line_for_each_important_cause_and_names_the_rest() {
    List<NotTested> entries =
        NotTested.sorted(
            Stream.of(
                entry(Importance.LOW, "upgrades", "no versions"),
                entry(Importance.HIGH, "power loss", "no disk"),
                entry(Importance.HIGH, "delays", "no links"),
                entry(Importance.REQUIRED, "partitions", "no links")));

    assertEquals(
        List.of(
            "partitions, delays: no links; remedy",
            "power loss: no disk; remedy",
            "also upgrades: see file"),
        NotTestedText.briefLines(entries, "file"));
  }

  @Test
  void stays_short_without_hiding_a_name() {
    List<NotTested> entries =
        IntStream.range(0, 11).mapToObj(i -> entry(Importance.HIGH, "w" + i, "r" + i)).toList();

    List<String> lines = NotTestedText.briefLines(entries, "file");

    assertEquals(
        List.of("w8: r8; remedy", "also w9, w10: see file"), lines.subList(8, lines.size()));
  }

  @Test
  void by_several_runs_is_what_none_of_them_has_tested() {
    NotTested always = entry(Importance.HIGH, "power loss", "no disk");

    assertEquals(
        List.of(always),
        NotTested.commonTo(
            List.of(
                List.of(
                    entry(Importance.HIGH, "pauses", "no turn"),
                    entry(Importance.HIGH, "power loss", "other words")),
                List.of(always))));
  }
}
