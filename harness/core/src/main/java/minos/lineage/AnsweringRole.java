package minos.lineage;

import java.util.List;
import java.util.Optional;
import minos.history.Operation;

/** The role in which a node gave its wrong answer. */
enum AnsweringRole {
  LEADER(", as leader"),
  FORMER_LEADER(", as a former leader"),
  FOLLOWER(", as a follower"),
  UNKNOWN("");

  /** How late Minos may notice an election. */
  static final long NOTICE_DELAY_NANOS = 300_000_000;

  final String phrase;

  AnsweringRole(String phrase) {
    this.phrase = phrase;
  }

  static AnsweringRole of(Operation answer, Leaders leaders, RunFacts run) {
    String node = MissingWrite.nodeOf(answer);
    long start = answer.invocation().time();
    long end = MissingWrite.end(answer);
    Leaders.Change election = leaders.electionAt(end).orElse(null);
    if (run.nodes().size() == 1 || !run.nodes().contains(node)) {
      return UNKNOWN;
    }
    if (election == null) {
      // A store may fail before Minos has noticed its first leader.
      List<String> first =
          leaders.electionsBetween(end, end + NOTICE_DELAY_NANOS).stream()
              .map(Leaders.Change::node)
              .toList();
      return first.isEmpty() || first.contains(node) ? UNKNOWN : FOLLOWER;
    }
    Optional<Leaders.Change> own = leaders.lastOf(node, end);
    boolean hasRestarted = own.flatMap(it -> run.crashOf(node, it.nanos(), end)).isPresent();
    if (election.node().equals(node)) {
      return own.equals(Optional.of(election)) && !hasRestarted ? LEADER : UNKNOWN;
    }
    boolean mayLeadUnnoticed =
        leaders.electionsBetween(start, end + NOTICE_DELAY_NANOS).stream()
            .anyMatch(
                it -> it.node().equals(node) && !leaders.resignedBetween(node, end, it.nanos()));
    if (mayLeadUnnoticed) {
      return UNKNOWN;
    }
    if (own.isEmpty() || hasRestarted) {
      return FOLLOWER;
    }
    // A leader that cannot be asked seems to have stepped down, and an inferred one never does.
    long lastHeardNanos =
        own.get().leads()
            ? leaders.electionsBetween(own.get().nanos() - 1, end).stream()
                .filter(it -> !it.node().equals(node))
                .findFirst()
                .orElse(election)
                .nanos()
            : own.get().nanos();
    boolean wasCutOffSince =
        run.faultsDuring(start - NOTICE_DELAY_NANOS, lastHeardNanos)
            .anyMatch(it -> it.unavailableNodes(run.nodes()).contains(node));
    boolean stillClaims =
        leaders.lastOf(node, start).filter(Leaders.Change::leads).isPresent()
            && leaders.changes().stream().anyMatch(it -> !it.leads());
    if (stillClaims || wasCutOffSince) {
      return election.nanos() <= start ? FORMER_LEADER : UNKNOWN;
    }
    return own.get().leads() ? UNKNOWN : FOLLOWER;
  }
}
