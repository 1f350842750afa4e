package minos.execution;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import minos.cluster.ServerExit;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.stack.ErrorReport;
import minos.outcome.stack.Signature;
import minos.results.FileAccessException;
import minos.results.logs.NodeLogs;
import minos.text.KeywordFilter;

/** Finds the threads that died of a panic or a failed assertion while their server lived on. */
final class DeadThreads {
  private static final KeywordFilter KEYWORDS =
      new KeywordFilter(
          "panicked at",
          "panic serving",
          "Exception in thread",
          "Exception occurred",
          "Exception ignored in thread",
          "exception was never");

  /** Rust, and Go's HTTP server. A panic of Rust's main thread ends the process. */
  private static final Predicate<String> PANIC =
      Pattern.compile("^thread '(?!main')[^']*' (\\(\\d+\\) )?panicked at |http2?: panic serving ")
          .asPredicate();

  /** Java and Python, whose threads also end harmlessly, as when a fault cuts their connection. */
  private static final Predicate<String> UNCAUGHT_EXCEPTION =
      Pattern.compile(
              "^Exception in thread (?!\"main\")|^Exception occurred during processing of"
                  + " request|Task exception was never retrieved|^Exception ignored in thread"
                  + " started")
          .asPredicate();

  /** Failed assertions, and the exceptions that would be panics in Go or Rust. */
  private static final Predicate<String> PROGRAMMING_ERROR =
      Pattern.compile(
              "(Assertion|Index|Key|Type|ZeroDivision|Name|UnboundLocal|Attribute|Recursion)Error|StackOverflowError|changed"
                  + " size during iteration"
                  + "|(NullPointer|IndexOutOfBounds|NegativeArraySize|Arithmetic|ClassCast)Exception"
                  + "|ConcurrentModificationException")
          .asPredicate();

  private static final int FINDINGS_MAX = 10;

  private final BiPredicate<NodeLogs.Line, ErrorReport> isExcused;
  private final Map<Signature, Finding> findings = new LinkedHashMap<>();
  private final LogExcerpts excerpts =
      new LogExcerpts(
          line -> findings.size() < FINDINGS_MAX && PANIC.or(UNCAUGHT_EXCEPTION).test(line.text()),
          this::add);
  private boolean hasPanicked;

  /**
   * Takes a test of a report and its first line, for deaths that are expected or reported
   * elsewhere.
   */
  DeadThreads(BiPredicate<NodeLogs.Line, ErrorReport> isExcused) {
    this.isExcused = isExcused;
  }

  /** A server that never serves because a thread has died is as good as crashed. */
  static List<ServerExit> atStart(NodeLogs logs) throws FileAccessException {
    return new DeadThreads((line, report) -> false)
        .findIn(logs).stream()
            .map(it ->
                new ServerExit(
                    it.evidence().node().orElseThrow(),
                    it.summary(),
                    "lost a thread",
                    /* exitTimeNanos= */ OptionalLong.empty(),
                    it.evidence().report(),
                    /* coreDumpStack= */ ""))
            .toList();
  }

  List<Finding> findIn(NodeLogs logs) throws FileAccessException {
    excerpts.read(logs, KEYWORDS);
    return List.copyOf(findings.values());
  }

  List<Finding> findIn(List<NodeLogs.Line> lines) {
    excerpts.read(lines);
    return List.copyOf(findings.values());
  }

  private void add(NodeLogs.Line first, List<String> lines) {
    boolean isPanic = PANIC.test(first.text());
    // Parsing is slow, and a run may cut thousands of connections.
    if (!isPanic && lines.stream().noneMatch(PROGRAMMING_ERROR)) {
      return;
    }
    // Python's asyncio describes the task in a line of its own.
    ErrorReport report =
        ErrorReport.ofLogLine(lines.stream().filter(line -> !line.startsWith("future: ")).toList());
    String reason = report.signature().reason();
    boolean followsOtherPanic = reason.contains("PoisonError") && hasPanicked;
    hasPanicked |= isPanic;
    if ((isPanic || PROGRAMMING_ERROR.test(reason))
        && !followsOtherPanic
        && !isExcused.test(first, report)) {
      String sentence =
          "A thread of %s has died: %s.".formatted(first.node(), report.signature().describe());
      findings.putIfAbsent(
          report.signature(),
          Finding.of(RunCheck.LOG_REPORTS, /* isViolation= */ true, List.of(sentence))
              .with(
                  report.signature(),
                  Finding.Evidence.at(
                      first.node(), OptionalLong.of(Math.max(0, first.nanos())), report.text())));
    }
  }
}
