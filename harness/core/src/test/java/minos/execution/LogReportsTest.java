package minos.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import minos.cluster.LogLineRules;
import minos.cluster.World;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.stack.ErrorReport;
import minos.outcome.stack.Signature;
import minos.results.logs.NodeLogs;
import minos.text.BundledText;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The logs of servers")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LogReportsTest {
  @Test
  void give_one_finding_for_a_race_that_repeats_or_is_cut_short() {
    String race = BundledText.read(Signature.class, "go-race.txt");
    SanitizerReports reports = new SanitizerReports();
    (race.substring(0, 120) + "\n" + race + "serving\n" + race)
        .lines()
        .forEach(text -> reports.add(new NodeLogs.Line(0, "n1", text)));

    assertEquals(
        List.of("data race, in main.count, main.main"),
        reports.finish().stream().map(it -> it.signature().describe()).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "built with AddressSanitizer: yes",
        "recovered: runtime error: index out of range",
        "no DATA RACE so far"
      })
  void give_none_for_similar_words(String text) {
    SanitizerReports reports = new SanitizerReports();
    reports.add(new NodeLogs.Line(0, "n1", text));

    assertEquals(List.of(), reports.finish());
  }

  @ParameterizedTest
  @CsvSource({
    "always, true, true, false, 1, 0",
    "always, true, true, true, 0, 0",
    "always, true, false, false, 0, 1",
    "sometimes, true, true, false, 0, 1",
    "sometimes, true, true, true, 0, 0",
    "reachability, false, true, true, 1, 0",
    "reachability, false, false, false, 0, 0",
    "reachability, true, true, true, 0, 0"
  })
  void have_assertions_that_fail_or_never_hold(
      String type, boolean mustHit, boolean hit, boolean condition, int findings, int untested) {
    AntithesisAssertions assertions = new AntithesisAssertions(any -> false);
    String line =
        "{'antithesis_assert': {'message': 'm', 'assert_type': '%s', 'must_hit': %s, 'hit': %s, 'condition': %s}}"
            .formatted(type, mustHit, hit, condition);
    assertions.add(new NodeLogs.Line(0, "n1", line.replace('\'', '"')));

    assertEquals(findings, assertions.findings().size());
    assertEquals(untested, assertions.notTested().count());
  }

  private static List<NodeLogs.Line> lines(String text) {
    return text.replace('~', '\n').lines().map(it -> new NodeLogs.Line(0, "n1", it)).toList();
  }

  private static String pythonDeath(String exception) {
    return "Exception in thread Thread-4 (apply):~Traceback (most recent call last):~  File"
        + " \"s.py\", line 3, in apply~"
        + exception
        + "~";
  }

  @ParameterizedTest
  @ValueSource(strings = {"log.ipp", "log.inl", "log.hxx", "v2"})
  void report_undefined_behaviour_in_any_file(String file) {
    SanitizerReports reports = new SanitizerReports();
    lines(file + ":1:24: runtime error: signed integer overflow").forEach(reports::add);
    assertEquals(1, reports.finish().size());
  }

  @Test
  void show_threads_that_died_of_a_bug_but_not_of_a_cut_connection() {
    String log =
        "thread 'worker' panicked at core.rs:9:6:~assertion failed: applied <= committed~"
            + pythonDeath("ConnectionResetError: [Errno 104]")
            + pythonDeath("AssertionError: gap")
            + "Exception in thread \"io\" java.io.UncheckedIOException~\tat"
            + " Link.read(Link.java:1)~Exception in thread \"t-1\" java.lang.NullPointerException~"
            + "\tat Log.trim(Log.java:1)";
    assertEquals(
        List.of(
            "panicked at core.rs:N: assertion failed: applied <= committed",
            "AssertionError: gap, in apply",
            "java.lang.NullPointerException, in Log.trim"),
        new DeadThreads((line, report) -> false)
            .findIn(lines(log)).stream().map(it -> it.signature().describe()).toList());
    assertEquals(List.of(), new DeadThreads((line, report) -> true).findIn(lines(log)));
  }

  @ParameterizedTest
  @CsvSource({
    "n1, 9.6, lost the lock, true",
    "n1, 9.4, lost the lock, false",
    "n2, 9.6, lost the lock, false",
    "n1, 20, panic: index 8, true"
  })
  void belong_to_a_crash_only_just_before_it_or_with_its_text(
      String node, double seconds, String text, boolean belongs) {
    Finding crash =
        Finding.of(RunCheck.NODES, /* isViolation= */ false, List.of("Node failed."))
            .with(
                ErrorReport.ofLogLine(List.of("panic: index 7")),
                "n1",
                OptionalLong.of(10_000_000_000L));

    assertEquals(
        belongs,
        new Crashes(List.of(crash)).include(new NodeLogs.Line((long) (seconds * 1e9), node, text)));
  }

  @Test
  void show_a_thread_that_died_with_a_long_traceback() {
    String frames = "  File \"s.py\", line 9, in walk~".repeat(700);

    assertEquals(
        1,
        new DeadThreads((line, report) -> false)
            .findIn(lines(pythonDeath(frames + "KeyError: 1")))
            .size());
  }

  @Test
  void identify_a_forbidden_line_by_the_stack_after_it() {
    LogLineCheck check =
        new LogLineCheck(
            new LogLineRules(List.of(), List.of(Pattern.compile("Traceback")), List.of()),
            List.of(),
            World.PROCESS);
    assertEquals(
        List.of("ZeroDivisionError, in apply", "IndexError, in apply"),
        check.findings(lines(pythonDeath("ZeroDivisionError") + pythonDeath("IndexError"))).stream()
            .map(it -> it.signature().describe())
            .toList());
  }
}
