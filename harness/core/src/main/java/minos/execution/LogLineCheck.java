package minos.execution;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.LogLineRules;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.stack.Signature;
import minos.results.FileAccessException;
import minos.results.logs.NodeLogs;
import minos.text.KeywordFilter;

/**
 * Checks that the server logs contain all required lines and no forbidden line.
 *
 * @param faults the run's faults, some of which excuse a forbidden line
 */
record LogLineCheck(LogLineRules rules, List<FaultRecord> faults) {
  private static final String NAME = LogLineRules.CHECK_NAME;
  private static final int FINDINGS_MAX = 10;

  /** How late Minos may notice a line that has no timestamp. */
  private static final long LOG_DELAY_NANOS = 500_000_000;

  /**
   * The most lines that get a signature, the key that groups lines about the same error. Computing
   * one is slow, and millions of lines may match.
   */
  private static final int SIGNATURE_LINES_MAX = 100_000;

  Outcome addTo(Outcome outcome, NodeLogs logs) throws FileAccessException {
    List<Pattern> patterns =
        Stream.concat(rules.forbidden().stream(), rules.required().stream()).toList();
    if (patterns.isEmpty()) {
      return outcome;
    }
    var selection =
        new NodeLogs.Selection(KeywordFilter.prefilterFor(patterns), relevantLineFilter());
    List<NodeLogs.Line> lines =
        logs.verbatimLogs(selection).stream().flatMap(List::stream).toList();
    List<Finding> findings = findings(lines);
    return findings.isEmpty()
        ? outcome.withCheckResult(RunCheck.LOG_LINES, check(lines))
        : outcome.withPerformedChecks(RunCheck.LOG_LINES).withFindings(findings);
  }

  /**
   * One finding for each distinct forbidden line, earliest first, so that the line of a known bug
   * does not hide the others.
   */
  List<Finding> findings(List<NodeLogs.Line> lines) {
    Map<Signature, NodeLogs.Line> firstBySignature = new LinkedHashMap<>();
    lines.stream()
        .filter(this::isForbidden)
        .sorted(Comparator.comparingLong(NodeLogs.Line::nanos))
        .forEach(line -> firstBySignature.putIfAbsent(signature(line), line));
    return firstBySignature.values().stream()
        .limit(FINDINGS_MAX)
        .map(line ->
            Finding.of(RunCheck.LOG_LINES, /* isViolation= */ true, check(List.of(line)).reasons())
                .with(
                    signature(line),
                    Finding.Evidence.at(
                        line.node(), OptionalLong.of(Math.max(0, line.nanos())), /* report= */ "")))
        .toList();
  }

  private static Signature signature(NodeLogs.Line line) {
    return Signature.of(line.text(), /* frames= */ List.of());
  }

  /**
   * A stateful filter that keeps only the lines that may change the verdict, since millions may
   * match: the first match of each required pattern, the earliest forbidden line so far, and
   * forbidden lines with a new signature.
   */
  private Predicate<NodeLogs.Line> relevantLineFilter() {
    List<Pattern> unmatchedRequired = new ArrayList<>(rules.required());
    AtomicLong earliestNanos = new AtomicLong(Long.MAX_VALUE);
    Set<Signature> seenSignatures = new HashSet<>();
    AtomicLong examinedCount = new AtomicLong();
    return line -> {
      boolean isFirstRequiredMatch = unmatchedRequired.removeIf(pattern -> matches(line, pattern));
      boolean isEarliestForbidden = line.nanos() < earliestNanos.get() && isForbidden(line);
      if (isEarliestForbidden) {
        earliestNanos.set(line.nanos());
      }
      boolean mayComputeSignature =
          seenSignatures.size() < FINDINGS_MAX
              && examinedCount.incrementAndGet() <= SIGNATURE_LINES_MAX;
      boolean isNewSignature =
          mayComputeSignature && isForbidden(line) && seenSignatures.add(signature(line));
      return isFirstRequiredMatch || isEarliestForbidden || isNewSignature;
    };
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
        .anyMatch(fault -> mayCausePanicAt(fault, line.nanos()));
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
