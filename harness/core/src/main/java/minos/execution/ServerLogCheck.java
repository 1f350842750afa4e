package minos.execution;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import minos.check.Verdict;
import minos.cluster.LogLineState;
import minos.cluster.NodeRole;
import minos.cluster.Roles;
import minos.cluster.ServerLogFormat;
import minos.fault.FamilyTrait;
import minos.fault.FaultRecord;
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

  /** How inexact the times of log lines may be, compared with those of faults. */
  private static final long INEXACT_NANOS = 2_000_000_000;

  private final ServerLogFormat format;
  private final List<FaultRecord> faults;
  private final boolean mayRestart;
  private final Map<Long, NodeLogs.Line> leaders = new HashMap<>();
  private final Map<String, Commit> commits = new HashMap<>();

  /** A commit index, and the line that states it. */
  private record Commit(long index, NodeLogs.Line line) {}

  /**
   * @param faults of the run: after a restart, the commit index may be lower
   * @param mayRestart whether servers may also have restarted by themselves
   */
  ServerLogCheck(ServerLogFormat format, List<FaultRecord> faults, boolean mayRestart) {
    this.format = format;
    this.faults = faults;
    this.mayRestart = mayRestart;
  }

  static Outcome extend(
      Outcome outcome, ServerLogFormat format, NodeLogs logs, List<FaultRecord> faults)
      throws FileAccessException {
    Roles roles = logs.info().test().deployment().roles();
    // Each role counts its own terms.
    Predicate<String> isOfClientRole =
        node ->
            !roles.areNamed()
                || roles.all().stream()
                    .filter(NodeRole::servesClients)
                    .findFirst()
                    .orElseThrow()
                    .nodes()
                    .contains(node);
    ServerLogCheck check =
        new ServerLogCheck(
            format,
            faults,
            outcome.findings().stream()
                .anyMatch(it -> StoreFailure.foundBy(it.check()).isPresent()));
    NodeLogs.Selection wanted =
        new NodeLogs.Selection(
            KeywordFilter.before(format.lines())
                .or(text -> LogLineState.mayHaveField(format, text)),
            line ->
                isOfClientRole.test(line.node())
                    && !LogLineState.of(format, line.text()).isEmpty());
    return outcome.with(RunCheck.SERVER_LOGS, check.check(logs.wholeLogs(wanted)));
  }

  /**
   * @param logs of all servers; each has its lines in the order in which they were written
   */
  Verdict check(List<List<NodeLogs.Line>> logs) {
    boolean isEmpty = true;
    for (List<NodeLogs.Line> log : logs) {
      commits.clear(); // another log of the same server may begin earlier
      for (NodeLogs.Line line : log) {
        Map<String, String> state = LogLineState.of(format, line.text());
        isEmpty &= state.isEmpty();
        Optional<String> violation = twoLeaders(line, state).or(() -> decrease(line, state));
        if (violation.isPresent()) {
          return Verdict.invalid(NAME, violation.get());
        }
      }
    }
    return isEmpty
        ? Verdict.unknown(NAME, "No line of the servers' logs matches 'events'.")
        : Verdict.valid(NAME);
  }

  private Optional<String> twoLeaders(NodeLogs.Line line, Map<String, String> state) {
    Optional<Long> term = LogLineState.number(state, ServerLogFormat.TERM);
    String role = state.getOrDefault(ServerLogFormat.ROLE, "");
    if (term.isEmpty() || !format.leader().matcher(role).find()) {
      return Optional.empty();
    }
    NodeLogs.Line own = new NodeLogs.Line(line.nanos(), node(line, state), line.text());
    NodeLogs.Line other = leaders.putIfAbsent(term.get(), own);
    return other == null || other.node().equals(own.node())
        ? Optional.empty()
        : Optional.of(
            "Two servers led in term %d: %s, and %s."
                .formatted(term.get(), quoted(other), quoted(own)));
  }

  private Optional<String> decrease(NodeLogs.Line line, Map<String, String> state) {
    Optional<Long> index = LogLineState.number(state, ServerLogFormat.COMMIT);
    if (index.isEmpty()) {
      return Optional.empty();
    }
    String node = node(line, state);
    Commit before = commits.put(node, new Commit(index.get(), line));
    return before == null
            || before.index() <= index.get()
            || mayRestart
            || isRestarted(node, before.line().nanos(), line.nanos())
        ? Optional.empty()
        : Optional.of(
            "The commit index of %s decreased from %d to %d: %s, and then %s."
                .formatted(node, before.index(), index.get(), quoted(before.line()), quoted(line)));
  }

  private static String node(NodeLogs.Line line, Map<String, String> state) {
    return state.getOrDefault(ServerLogFormat.NODE, line.node());
  }

  /** Whether a fault may have restarted the server between two lines. */
  private boolean isRestarted(String node, long from, long to) {
    return faults.stream()
        .filter(fault -> !fault.fault().family().has(FamilyTrait.KEEPS_PROCESSES))
        .filter(fault -> fault.nodes().isEmpty() || fault.nodes().contains(node))
        .anyMatch(fault -> {
          Long healed = fault.healedNanos();
          return fault.askedNanos() <= to + INEXACT_NANOS
              && (healed == null || healed >= from - INEXACT_NANOS);
        });
  }

  static String quoted(NodeLogs.Line line) {
    String text = line.text().strip();
    boolean hasTime = line.nanos() > -Duration.ofDays(1).toNanos();
    return "%s logged \"%s\""
            .formatted(line.node(), text.length() > 200 ? text.substring(0, 200) + "…" : text)
        + (hasTime ? String.format(Locale.ROOT, " at %.3f s", line.nanos() / 1e9) : "");
  }
}
