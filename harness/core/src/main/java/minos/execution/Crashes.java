package minos.execution;

import java.util.List;
import java.util.Optional;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.stack.Signature;
import minos.results.logs.NodeLogs;

/**
 * Tells the output of a run's crashes from the other errors in its logs. The former must not count
 * twice, and a quarantine of the crash must not accept the latter.
 */
record Crashes(List<Finding> findings) {
  /** What a server prints this close to its exit is taken for a consequence of the crash. */
  private static final long DYING_NANOS = 500_000_000;

  static Crashes of(Outcome outcome) {
    return new Crashes(outcome.findingsOf(RunCheck.NODES));
  }

  boolean have(Signature signature) {
    return findings.stream().anyMatch(it -> it.signature().equals(signature));
  }

  boolean include(NodeLogs.Line line) {
    Signature text = withoutNumbers(line.text());
    return findings.stream()
        .map(Finding::evidence)
        .filter(crash -> crash.node().equals(Optional.of(line.node())))
        .anyMatch(crash ->
            crash.nanos().stream().anyMatch(exit -> Math.abs(exit - line.nanos()) <= DYING_NANOS)
                || crash.report().lines().map(Crashes::withoutNumbers).anyMatch(text::equals));
  }

  /** Only a node's first crash of each kind has a finding, and later ones differ in numbers. */
  private static Signature withoutNumbers(String text) {
    return Signature.of(text, /* frames= */ List.of());
  }
}
