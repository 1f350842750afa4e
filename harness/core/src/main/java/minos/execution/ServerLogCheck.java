package minos.execution;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import minos.check.Verdict;
import minos.cluster.LogLineState;
import minos.cluster.NodeRole;
import minos.cluster.Roles;
import minos.cluster.ServerLogFormat;
import minos.fault.FamilyTrait;
import minos.fault.FaultRecord;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.StoreFailure;
import minos.results.FileAccessException;
import minos.results.logs.NodeLogs;
import minos.text.KeywordFilter;

/**
 * Checks two properties of Raft in the logs of any store: each term has at most one leader, and the
 * commit index of a running server never decreases.
 */
final class ServerLogCheck {
  static final String NAME = "server logs";

  /** The tolerance when comparing the times of log lines with the times of faults. */
  private static final long TIME_TOLERANCE_NANOS = 2_000_000_000;

  private static final int QUOTED_CHARS_MAX = 200;

  private final ServerLogFormat format;
  private final List<FaultRecord> faults;
  private final boolean maySelfRestart;
  private final Map<Long, NodeLogs.Line> firstLeaderClaimByTerm = new HashMap<>();
  private final Map<String, Commit> lastCommitByNode = new HashMap<>();
  private Optional<Finding> finding = Optional.empty();

  /** A commit index, and the line that states it. */
  private record Commit(long index, NodeLogs.Line line) {}

  /**
   * Creates the check for one run.
   *
   * @param faults the run's faults; after a restart, the commit index may be lower
   * @param maySelfRestart whether servers may also have restarted by themselves
   */
  ServerLogCheck(ServerLogFormat format, List<FaultRecord> faults, boolean maySelfRestart) {
    this.format = format;
    this.faults = faults;
    this.maySelfRestart = maySelfRestart;
  }

  static Outcome addTo(
      Outcome outcome, ServerLogFormat format, NodeLogs logs, List<FaultRecord> faults)
      throws FileAccessException {
    Roles roles = logs.info().test().deployment().roles();
    // Each role (the nodes of one program) counts its own terms, so only one role is checked: the
    // first that serves clients.
    Predicate<String> isInCheckedRole =
        node ->
            !roles.areNamed()
                || roles.all().stream()
                    .filter(NodeRole::servesClients)
                    .findFirst()
                    .orElseThrow()
                    .nodes()
                    .contains(node);
    // If a server failed or the store did not recover, servers may have restarted without a fault.
    boolean maySelfRestart =
        outcome.findings().stream().anyMatch(it -> StoreFailure.forCheck(it.check()).isPresent());
    ServerLogCheck check = new ServerLogCheck(format, faults, maySelfRestart);
    NodeLogs.Selection selection =
        new NodeLogs.Selection(
            KeywordFilter.prefilterFor(format.lines())
                .or(text -> LogLineState.mayHaveJsonField(format, text)),
            line ->
                isInCheckedRole.test(line.node())
                    && !LogLineState.parse(format, line.text()).isEmpty());
    Verdict verdict = check.check(logs.verbatimLogs(selection));
    return check
        .finding()
        .map(it -> outcome.withPerformedChecks(RunCheck.SERVER_LOGS).withFindings(List.of(it)))
        .orElseGet(() -> outcome.withCheckResult(RunCheck.SERVER_LOGS, verdict));
  }

  /** The violation that the check has found. Its time tells shrinking which faults led to it. */
  Optional<Finding> finding() {
    return finding;
  }

  /**
   * Checks the logs up to the first violation.
   *
   * @param logs the logs of all servers, each with its lines in the order in which they were
   *     written
   */
  Verdict check(List<List<NodeLogs.Line>> logs) {
    boolean hasMatchedLine = false;
    for (List<NodeLogs.Line> log : logs) {
      lastCommitByNode.clear(); // another log of the same server may begin earlier
      for (NodeLogs.Line line : log) {
        Map<String, String> fields = LogLineState.parse(format, line.text());
        hasMatchedLine |= !fields.isEmpty();
        Optional<String> violation =
            checkSingleLeader(line, fields).or(() -> checkCommitIndex(line, fields));
        if (violation.isPresent()) {
          OptionalLong nanos = hasTime(line) ? OptionalLong.of(line.nanos()) : OptionalLong.empty();
          Finding found =
              Finding.of(RunCheck.SERVER_LOGS, /* isViolation= */ true, List.of(violation.get()));
          finding =
              Optional.of(
                  found.with(
                      found.signature(),
                      Finding.Evidence.at(line.node(), nanos, /* report= */ "")));
          return Verdict.invalid(NAME, violation.get());
        }
      }
    }
    return hasMatchedLine
        ? Verdict.valid(NAME)
        : Verdict.unknown(NAME, "No line of the servers' logs matches 'events'.");
  }

  private Optional<String> checkSingleLeader(NodeLogs.Line line, Map<String, String> fields) {
    Optional<Long> term = LogLineState.longField(fields, ServerLogFormat.TERM);
    String raftRole = fields.getOrDefault(ServerLogFormat.ROLE, "");
    if (term.isEmpty() || !format.leader().matcher(raftRole).find()) {
      return Optional.empty();
    }
    NodeLogs.Line claim = new NodeLogs.Line(line.nanos(), describedNode(line, fields), line.text());
    NodeLogs.Line earlierClaim = firstLeaderClaimByTerm.putIfAbsent(term.get(), claim);
    return earlierClaim == null || earlierClaim.node().equals(claim.node())
        ? Optional.empty()
        : Optional.of(
            "Two servers led in term %d: %s, and %s."
                .formatted(term.get(), quoteLine(earlierClaim), quoteLine(claim)));
  }

  private Optional<String> checkCommitIndex(NodeLogs.Line line, Map<String, String> fields) {
    Optional<Long> index = LogLineState.longField(fields, ServerLogFormat.COMMIT);
    if (index.isEmpty()) {
      return Optional.empty();
    }
    String node = describedNode(line, fields);
    Commit previous = lastCommitByNode.put(node, new Commit(index.get(), line));
    if (previous == null || previous.index() <= index.get()) {
      return Optional.empty();
    }
    if (maySelfRestart || faultMayHaveRestarted(node, previous.line(), line)) {
      return Optional.empty();
    }
    return Optional.of(
        "The commit index of %s decreased from %d to %d: %s, and then %s."
            .formatted(
                node, previous.index(), index.get(), quoteLine(previous.line()), quoteLine(line)));
  }

  /** The node that the line is about: the one it names, or else the one that logged it. */
  private static String describedNode(NodeLogs.Line line, Map<String, String> fields) {
    return fields.getOrDefault(ServerLogFormat.NODE, line.node());
  }

  /** Whether a fault may have restarted the server between two lines. */
  private boolean faultMayHaveRestarted(String node, NodeLogs.Line earlier, NodeLogs.Line later) {
    return faults.stream()
        .filter(fault -> !fault.fault().family().has(FamilyTrait.KEEPS_PROCESSES))
        .filter(fault -> fault.nodes().isEmpty() || fault.nodes().contains(node))
        .anyMatch(fault -> {
          Long healedNanos = fault.healedNanos();
          boolean mayHaveBegun =
              !hasTime(later) || fault.requestedNanos() <= later.nanos() + TIME_TOLERANCE_NANOS;
          return mayHaveBegun
              && (healedNanos == null || healedNanos >= earlier.nanos() - TIME_TOLERANCE_NANOS);
        });
  }

  /** A line without a known time has a sentinel that lies far before the run. */
  private static boolean hasTime(NodeLogs.Line line) {
    return line.nanos() > -Duration.ofDays(1).toNanos();
  }

  static String quoteLine(NodeLogs.Line line) {
    String text = line.text().strip();
    String excerpt =
        text.length() > QUOTED_CHARS_MAX ? text.substring(0, QUOTED_CHARS_MAX) + "…" : text;
    return "%s logged \"%s\"".formatted(line.node(), excerpt)
        + (hasTime(line) ? String.format(Locale.ROOT, " at %.3f s", line.nanos() / 1e9) : "");
  }
}
