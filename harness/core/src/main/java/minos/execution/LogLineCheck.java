package minos.execution;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.LogLineRules;
import minos.cluster.World;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.FaultType;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.stack.ErrorReport;
import minos.outcome.stack.Signature;
import minos.results.FileAccessException;
import minos.results.logs.NodeLogs;
import minos.text.KeywordFilter;

/**
 * Checks that the server logs contain all required lines and no forbidden line.
 *
 * @param faults the run's faults, some of which excuse a forbidden line
 * @param world where the servers ran
 */
record LogLineCheck(LogLineRules rules, List<FaultRecord> faults, World world) {
  private static final String NAME = LogLineRules.CHECK_NAME;
  private static final int FINDINGS_MAX = 10;

  /** How late Minos may notice a line that has no timestamp. */
  private static final long LOG_DELAY_NANOS = 500_000_000;

  /** How long a busy machine may take from the end of a disk to the proven end of its server. */
  private static final long POWER_LOSS_NANOS = 3_000_000_000L;

  /**
   * The most lines that get a signature, the key that groups lines about the same error. Computing
   * one is slow, and millions of lines may match.
   */
  private static final int SIGNATURE_LINES_MAX = 100_000;

  /** How many equal lines of a node are examined, since each may have another stack trace. */
  private static final int REPEATS_MAX = 200;

  private static final Comparator<Finding> BY_TIME =
      Comparator.comparingLong(it -> it.evidence().nanos().orElse(0));

  Outcome addTo(Outcome outcome, NodeLogs logs) throws FileAccessException {
    if (rules.forbidden().isEmpty() && rules.required().isEmpty()) {
      return outcome;
    }
    ForbiddenLines forbidden = new ForbiddenLines(Crashes.of(outcome));
    if (!rules.forbidden().isEmpty()) {
      forbidden.excerpts.read(logs, KeywordFilter.prefilterFor(rules.forbidden()));
    }
    List<Finding> findings = forbidden.findings();
    return findings.isEmpty()
        ? outcome.withCheckResult(RunCheck.LOG_LINES, check(firstRequiredLines(logs)))
        : outcome.withPerformedChecks(RunCheck.LOG_LINES).withFindings(findings);
  }

  /**
   * One finding for each distinct forbidden line, earliest first, so that the line of a known bug
   * does not hide the others.
   */
  List<Finding> findings(List<NodeLogs.Line> lines) {
    ForbiddenLines forbidden = new ForbiddenLines(new Crashes(List.of()));
    forbidden.excerpts.read(lines);
    return forbidden.findings();
  }

  /** Keeps the earliest forbidden line for each signature. */
  private final class ForbiddenLines {
    private final Map<Signature, Finding> bySignature = new LinkedHashMap<>();
    private final Map<List<Object>, Integer> countsByNodeAndText = new HashMap<>();
    private final LogExcerpts excerpts = new LogExcerpts(this::shouldExamine, this::add);
    private final Crashes crashes;
    private int forbiddenCount;

    ForbiddenLines(Crashes crashes) {
      this.crashes = crashes;
    }

    private boolean shouldExamine(NodeLogs.Line line) {
      if (bySignature.size() >= REPEATS_MAX
          || !isForbidden(line)
          || ++forbiddenCount > SIGNATURE_LINES_MAX) {
        return false;
      }
      List<Object> key = List.of(line.node(), Signature.of(line.text(), /* frames= */ List.of()));
      return countsByNodeAndText.merge(key, 1, Integer::sum) <= REPEATS_MAX;
    }

    private void add(NodeLogs.Line line, List<String> texts) {
      ErrorReport withTrace = ErrorReport.ofLogLine(texts);
      // In a quiet log, the next lines may be the stack trace of a much later crash.
      boolean isForeignTrace = crashes.have(withTrace.signature()) && !crashes.include(line);
      ErrorReport report = isForeignTrace ? ErrorReport.ofLogLine(List.of(line.text())) : withTrace;
      Finding finding =
          Finding.of(RunCheck.LOG_LINES, /* isViolation= */ true, check(List.of(line)).reasons())
              .with(report, line.node(), OptionalLong.of(Math.max(0, line.nanos())));
      bySignature.merge(report.signature(), finding, BinaryOperator.minBy(BY_TIME));
    }

    List<Finding> findings() {
      return bySignature.values().stream().sorted(BY_TIME).limit(FINDINGS_MAX).toList();
    }
  }

  /** The first match of each required pattern; millions of lines may match. */
  private List<NodeLogs.Line> firstRequiredLines(NodeLogs logs) throws FileAccessException {
    if (rules.required().isEmpty()) {
      return List.of();
    }
    List<Pattern> unmatched = new ArrayList<>(rules.required());
    var selection =
        new NodeLogs.Selection(
            KeywordFilter.prefilterFor(rules.required()),
            line -> unmatched.removeIf(pattern -> matches(line, pattern)));
    return logs.verbatimLogs(selection).stream().flatMap(List::stream).toList();
  }

  /** Whether one of the lines in a text is forbidden. */
  boolean forbids(String text) {
    return rules.forbidden().stream()
        .anyMatch(pattern -> text.lines().anyMatch(pattern.asPredicate()));
  }

  private boolean isForbidden(NodeLogs.Line line) {
    return rules.forbidden().stream().anyMatch(pattern -> matches(line, pattern))
        && !isExcusedByFault(line);
  }

  private Optional<NodeLogs.Line> firstForbidden(List<NodeLogs.Line> lines) {
    return lines.stream()
        .filter(this::isForbidden)
        .min(Comparator.comparingLong(NodeLogs.Line::nanos));
  }

  Verdict check(List<NodeLogs.Line> lines) {
    Optional<NodeLogs.Line> forbidden = firstForbidden(lines);
    if (forbidden.isPresent()) {
      return Verdict.invalid(
          NAME,
          "'logs-must-not' forbids this line: " + ServerLogCheck.quoteLine(forbidden.get()) + ".");
    }
    List<String> missing =
        rules.required().stream()
            .filter(pattern -> lines.stream().noneMatch(line -> matches(line, pattern)))
            .map(pattern ->
                "No server logged a line with '%s', which 'logs-must' demands; use a longer --time or other faults."
                    .formatted(pattern))
            .toList();
    return missing.isEmpty()
        ? Verdict.valid(NAME)
        : new Verdict(Validity.UNKNOWN, NAME, missing, /* parts= */ List.of());
  }

  private static boolean matches(NodeLogs.Line line, Pattern pattern) {
    return pattern.matcher(line.text()).find();
  }

  /** A server may legitimately panic after file corruption or a disk failure. */
  boolean isExcusedByFault(NodeLogs.Line line) {
    return faults.stream()
        .filter(
            fault -> fault.nodes().contains(line.node()) && fault.requestedNanos() <= line.nanos())
        .anyMatch(fault -> mayCausePanicAt(fault, line.nanos()) || hasOutlivedDisk(fault, line));
  }

  /** In a container or over ssh, a power loss ends the disk first, and its calls then get EIO. */
  private boolean hasOutlivedDisk(FaultRecord record, NodeLogs.Line line) {
    Long endNanos = record.injectedNanos();
    FaultType type = record.fault().type();
    return !world.hasVirtualTime()
        && !world.relaysMessages()
        && (type.losesPowerImmediately() || type == BuiltInFaultType.POWER_LOSS_AT_CALL)
        && endNanos != null
        && line.nanos() >= endNanos - POWER_LOSS_NANOS
        && line.nanos() <= endNanos + LOG_DELAY_NANOS;
  }

  /** Threads often fail while their server shuts down around them. */
  boolean isDuringStop(NodeLogs.Line line) {
    return faults.stream()
        .filter(
            it -> it.fault().type() == BuiltInFaultType.STOP && it.nodes().contains(line.node()))
        .anyMatch(it ->
            it.requestedNanos() <= line.nanos()
                && line.nanos() - LOG_DELAY_NANOS
                    <= Objects.requireNonNullElse(it.injectedNanos(), Long.MAX_VALUE));
  }

  /** A failed system call excuses a panic only until the restart that heals it. */
  private static boolean mayCausePanicAt(FaultRecord record, long nanos) {
    Fault fault = record.fault();
    if (fault.type() == BuiltInFaultType.ERROR_AT_CALL) {
      long healedNanos = Objects.requireNonNullElse(record.healedNanos(), Long.MAX_VALUE);
      return nanos - LOG_DELAY_NANOS <= healedNanos;
    }
    return fault.family() == Fault.Family.DISK && fault.type() != BuiltInFaultType.DISK_SLOW;
  }
}
