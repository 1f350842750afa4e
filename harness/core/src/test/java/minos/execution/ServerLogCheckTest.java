package minos.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.ServerLogFormat;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.StoredFaults;
import minos.results.logs.NodeLogs;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("The logs of servers")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ServerLogCheckTest {
  private static final long SECOND = 1_000_000_000;

  private static final ServerLogFormat TEXT =
      new ServerLogFormat(
          List.of(
              Pattern.compile("became (?<role>\\w+) in term (?<term>\\d+)"),
              Pattern.compile("committed (?<commit>\\d+)")),
          Map.of(),
          Pattern.compile("leader"));

  private static final ServerLogFormat JSON =
      new ServerLogFormat(
          List.of(),
          Map.of("term", "raft/term", "role", "state", "commit", "commit", "node", "id"),
          Pattern.compile("leader"));

  /** A log whose lines are ten seconds apart. */
  private static List<NodeLogs.Line> log(String node, String... lines) {
    return Arrays.stream(lines)
        .map(
            line -> new NodeLogs.Line(10 * SECOND * (1 + List.of(lines).indexOf(line)), node, line))
        .toList();
  }

  private static Verdict check(ServerLogFormat format, List<NodeLogs.Line> log) {
    return check(format, log, List.of());
  }

  private static Verdict check(
      ServerLogFormat format, List<NodeLogs.Line> one, List<NodeLogs.Line> other) {
    return new ServerLogCheck(format, List.of(), false).check(List.of(one, other));
  }

  @Test
  void show_two_leaders_of_one_term() {
    Verdict verdict =
        check(
            TEXT,
            log("n1", "became leader in term 3", "became follower in term 4"),
            log("n2", "became candidate in term 3", "became leader in term 3"));

    assertEquals(
        List.of(
            "Two servers led in term 3: n1 logged \"became leader in term 3\" at 10.000 s, and n2"
                + " logged \"became leader in term 3\" at 20.000 s."),
        verdict.reasons());
    assertEquals(Validity.INVALID, verdict.validity());
  }

  @Test
  void may_name_the_same_leader_again_and_another_one_in_the_next_term() {
    assertEquals(
        Validity.VALID,
        check(
                TEXT,
                log("n1", "became leader in term 3", "x became leader in term 3"),
                log("n2", "became leader in term 4", "became follower in term 3"))
            .validity());
  }

  @Test
  void tell_when_the_violation_happened() {
    var check = new ServerLogCheck(TEXT, List.of(), false);

    Verdict unused = check.check(List.of(log("n1", "committed 9", "committed 8", "committed 12")));

    assertEquals(20 * SECOND, check.finding().orElseThrow().evidence().nanos().orElseThrow());
  }

  @Test
  void show_a_commit_index_that_decreases_in_one_log() {
    Verdict verdict = check(TEXT, log("n1", "committed 7", "committed 9", "committed 8"));

    assertTrue(
        verdict.reasons().getFirst().startsWith("The commit index of n1 decreased from 9 to 8: "),
        verdict::toString);
    assertEquals(
        Validity.VALID,
        check(TEXT, log("n1", "committed 7", "committed 9"), log("n1", "committed 7")).validity());
  }

  @Test
  void may_begin_with_a_lower_commit_index_after_a_restart_but_not_after_a_pause() {
    List<List<NodeLogs.Line>> logs = List.of(log("n1", "committed 9", "committed 0"));

    assertEquals(
        Validity.VALID,
        new ServerLogCheck(TEXT, List.of(hit("kill-one", "n1")), false).check(logs).validity());
    assertEquals(
        Validity.INVALID,
        new ServerLogCheck(TEXT, List.of(hit("kill-one", "n2")), false).check(logs).validity());
    assertEquals(
        Validity.INVALID,
        new ServerLogCheck(TEXT, List.of(hit("pause-one", "n1")), false).check(logs).validity());
    assertEquals(Validity.VALID, new ServerLogCheck(TEXT, List.of(), true).check(logs).validity());
  }

  private static FaultRecord hit(String fault, String node) {
    return StoredFaults.record(
        Fault.byLabel(fault).orElseThrow(),
        List.of(node),
        12 * SECOND,
        12 * SECOND,
        List.of("proof"),
        15 * SECOND,
        List.of("proof"),
        List.of(),
        1,
        1,
        true);
  }

  @Test
  void may_be_JSON_with_nested_fields_and_be_about_another_server() {
    Verdict verdict =
        check(
            JSON,
            log(
                "n1",
                "2026-12-22T10:00:00Z {\"id\":\"n2\",\"raft\":{\"term\":5},\"state\":\"leader\"}",
                "{\"id\":\"n3\",\"raft\":{\"term\":5},\"state\":\"leader\"}",
                "{\"cut off"));

    assertTrue(verdict.reasons().getFirst().startsWith("Two servers led in term 5: n2 logged"));
  }

  @Test
  void may_have_a_restart_between_any_two_lines_without_times() {
    long unknownTime = Long.MIN_VALUE / 2;
    List<NodeLogs.Line> log =
        List.of(
            new NodeLogs.Line(unknownTime, "n1", "committed 9"),
            new NodeLogs.Line(unknownTime, "n1", "committed 0"));

    assertEquals(
        Validity.VALID,
        new ServerLogCheck(TEXT, List.of(hit("kill-one", "n1")), false)
            .check(List.of(log))
            .validity());
    assertEquals(Validity.INVALID, check(TEXT, log).validity());
  }

  @Test
  void prove_nothing_if_no_line_matches() {
    Verdict verdict = check(TEXT, log("n1", "listening on port 7000"));

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertEquals(List.of("No line of the servers' logs matches 'events'."), verdict.reasons());
  }
}
