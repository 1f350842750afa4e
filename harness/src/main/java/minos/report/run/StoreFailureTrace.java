package minos.report.run;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import minos.history.Op;
import minos.local.ShellText;
import minos.outcome.Finding;
import minos.report.FaultPeriod;
import minos.report.picture.OperationSpan;
import minos.text.MinosCommandName;
import minos.time.Durations;

/**
 * Where to look if a store failed without a wrong answer: what clients saw does not explain that,
 * but the servers' logs may.
 */
public final class StoreFailureTrace {
  private StoreFailureTrace() {}

  /** The command that shows the servers' logs; empty if there is no such failure. */
  public static Optional<String> command(RunReport run) {
    Duration start = Duration.ofSeconds(Duration.ofNanos(startNanos(run).orElse(0)).toSeconds());
    String from = start.isZero() ? "" : " --from " + Durations.label(start);
    return failure(run)
        .map(failure -> MinosCommandName.get() + " trace " + ShellText.word(run.folder()) + from);
  }

  /**
   * Since when the store has failed, in nanoseconds since the run began; empty if it did not, or if
   * that is unknown.
   */
  static OptionalLong startNanos(RunReport run) {
    return failure(run).map(finding -> startNanos(run, finding)).orElseGet(OptionalLong::empty);
  }

  private static Optional<Finding> failure(RunReport run) {
    return run.outcome().distinctFindings().stream()
        .findFirst()
        .filter(finding ->
            run.outcome().failure().isPresent() || finding.evidence().node().isPresent());
  }

  private static OptionalLong startNanos(RunReport run, Finding finding) {
    if (finding.evidence().nanos().isPresent()) {
      return OptionalLong.of(Math.max(0, finding.evidence().nanos().getAsLong()));
    }
    // Without the time of an exit, the last success at that server comes nearest.
    return finding
        .evidence()
        .node()
        .map(node -> lastOk(run.spans().stream().filter(span -> span.node().equals(node))))
        .orElseGet(() -> OptionalLong.of(lastServed(run)));
  }

  /**
   * The time of the last success, or of the last fault if that began earlier, because a store may
   * serve only some operations again.
   */
  private static long lastServed(RunReport run) {
    long lastOk = lastOk(run.spans().stream()).orElse(0);
    long lastFault =
        run.faultPeriods().stream().mapToLong(FaultPeriod::from).max().orElse(Long.MAX_VALUE);
    return Math.min(lastOk, lastFault);
  }

  private static OptionalLong lastOk(Stream<OperationSpan> spans) {
    return spans.filter(span -> span.outcome() == Op.Type.OK).mapToLong(OperationSpan::to).max();
  }
}
