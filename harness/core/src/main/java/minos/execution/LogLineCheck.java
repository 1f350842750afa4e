package minos.execution;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.LogLines;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.history.History;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.RunVerdicts;
import minos.results.logs.ClockOffsetCorrection;
import minos.results.logs.NodeLogMerger;
import minos.text.KeywordFilter;

/**
 * Checks that the logs of the servers have the lines that they must have, and none that they must
 * not.
 *
 * @param faults of the run
 */
record LogLineCheck(LogLines rules, List<FaultRecord> faults) {
  private static final String NAME = LogLines.CHECK;

  /** Adds the verdict on the lines to the verdict on the run. */
  Verdict extend(Verdict ofRun, RunFolder folder, RunInfo info, History history)
      throws FileAccessException {
    List<Pattern> all =
        Stream.concat(rules.forbidden().stream(), rules.required().stream()).toList();
    if (all.isEmpty()) {
      return ofRun;
    }
    List<List<NodeLogMerger.Line>> logs =
        NodeLogMerger.wholeLogs(
            folder,
            info,
            ClockOffsetCorrection.of(history),
            new NodeLogMerger.Selection(KeywordFilter.before(all), decisiveLines()));
    return RunVerdicts.and(ofRun, check(logs.stream().flatMap(List::stream).toList()));
  }

  /** Keeps only the lines that may change the verdict, since millions may match. */
  private Predicate<NodeLogMerger.Line> decisiveLines() {
    List<Pattern> missing = new ArrayList<>(rules.required());
    AtomicLong earliest = new AtomicLong(Long.MAX_VALUE);
    return line -> {
      boolean isRequired = missing.removeIf(pattern -> has(line, pattern));
      boolean isEarliest = line.nanos() < earliest.get() && isForbidden(line);
      if (isEarliest) {
        earliest.set(line.nanos());
      }
      return isRequired || isEarliest;
    };
  }

  private boolean isForbidden(NodeLogMerger.Line line) {
    return rules.forbidden().stream().anyMatch(pattern -> has(line, pattern)) && !isExcused(line);
  }

  Verdict check(List<NodeLogMerger.Line> lines) {
    Optional<NodeLogMerger.Line> forbidden =
        lines.stream()
            .filter(this::isForbidden)
            .min(Comparator.comparingLong(NodeLogMerger.Line::nanos));
    if (forbidden.isPresent()) {
      return Verdict.invalid(
          NAME,
          "'logs-must-not' forbids this line: " + ServerLogCheck.quoted(forbidden.get()) + ".");
    }
    List<String> missing =
        rules.required().stream()
            .filter(pattern -> lines.stream().noneMatch(line -> has(line, pattern)))
            .map(pattern ->
                "No server logged a line with '%s', which 'logs-must' demands; use a longer --time or other faults."
                    .formatted(pattern))
            .toList();
    return missing.isEmpty()
        ? Verdict.valid(NAME)
        : new Verdict(Validity.UNKNOWN, NAME, missing, List.of());
  }

  private static boolean has(NodeLogMerger.Line line, Pattern pattern) {
    return pattern.matcher(line.text()).find();
  }

  /** A server is right to panic once its files were damaged, or its disk has failed. */
  private boolean isExcused(NodeLogMerger.Line line) {
    return faults.stream()
        .filter(fault ->
            fault.fault().family() == Fault.Family.DISK
                && fault.fault().type() != BuiltInFaultType.DISK_SLOW)
        .anyMatch(
            fault -> fault.nodes().contains(line.node()) && fault.askedNanos() <= line.nanos());
  }
}
