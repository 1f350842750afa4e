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
 * Points to the server logs if a store failed without a consistency violation, as in a crash. The
 * history cannot explain such a failure, but the logs may.
 */
public final class StoreFailureTrace {
  private StoreFailureTrace() {}

  /** The command that shows the servers' logs; empty if there is no such failure. */
  public static Optional<String> showLogsCommand(RunReport run) {
    long startSeconds = Duration.ofNanos(startNanos(run).orElse(0)).toSeconds();
    String fromOption =
        startSeconds == 0 ? "" : " --from " + Durations.label(Duration.ofSeconds(startSeconds));
    return failure(run)
        .map(failure ->
            MinosCommandName.get() + " trace " + ShellText.quote(run.folder()) + fromOption);
  }

  /**
   * When the store began to fail, in nanoseconds since the run began; empty if it did not fail, or
   * if the time is unknown.
   */
  static OptionalLong startNanos(RunReport run) {
    return failure(run).map(finding -> startNanos(run, finding)).orElseGet(OptionalLong::empty);
  }

  /** The run's first finding, if the store failed or the finding names a node. */
  private static Optional<Finding> failure(RunReport run) {
    return run.outcome().distinctFindings().stream()
        .findFirst()
        .filter(finding ->
            run.outcome().storeFailure().isPresent() || finding.evidence().node().isPresent());
  }

  private static OptionalLong startNanos(RunReport run, Finding finding) {
    if (finding.evidence().nanos().isPresent()) {
      return OptionalLong.of(Math.max(0, finding.evidence().nanos().getAsLong()));
    }
    // The finding has no time. If it names a node, the last success there is the best estimate.
    return finding
        .evidence()
        .node()
        .map(node -> lastOkNanos(run.spans().stream().filter(span -> span.node().equals(node))))
        .orElseGet(() -> OptionalLong.of(lastHealthyNanos(run)));
  }

  /**
   * The last success or the start of the last fault, whichever is earlier. A success after that
   * fault does not prove health, because a store may recover for only some operations.
   */
  private static long lastHealthyNanos(RunReport run) {
    long lastOk = lastOkNanos(run.spans().stream()).orElse(0);
    long lastFault =
        run.faultPeriods().stream().mapToLong(FaultPeriod::from).max().orElse(Long.MAX_VALUE);
    return Math.min(lastOk, lastFault);
  }

  private static OptionalLong lastOkNanos(Stream<OperationSpan> spans) {
    return spans
        .filter(span -> span.outcome() == Op.Type.OK)
        .mapToLong(OperationSpan::latestEffectNanos)
        .max();
  }
}
