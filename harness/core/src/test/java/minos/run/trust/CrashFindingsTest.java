package minos.run.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import minos.cluster.ServerExit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Two crashes, one of them without its core dump,")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CrashFindingsTest {
  private static final String CORE =
      "#0  0x000055d0 in apply (entry=0x0) at kv.c:12\n#1  0x000055e0 in main () at kv.c:40\n";

  private static long fingerprints(String output, Duration apart) {
    String status = "exited with code 134";
    Duration first = Duration.ofSeconds(10);
    List<ServerExit> exits =
        List.of(
            new ServerExit(
                "n1", "n1 exited", status, OptionalLong.of(first.toNanos()), output, CORE),
            new ServerExit(
                "n2",
                "n2 exited",
                status,
                OptionalLong.of(first.plus(apart).toNanos()),
                output,
                ""));
    return new CrashFindings(List.of())
        .findingsFor(exits).stream().map(it -> it.signature()).distinct().count();
  }

  @Test
  void are_one_finding_only_if_they_came_at_the_same_time() {
    assertEquals(1, fingerprints("", Duration.ofMillis(20)));
    assertEquals(2, fingerprints("", Duration.ofSeconds(5)));
  }

  @Test
  void are_one_finding_if_they_name_the_same_assertion() {
    assertEquals(
        1, fingerprints("kv: kv.c:12: apply: Assertion `entry' failed.\n", Duration.ofSeconds(5)));
  }
}
