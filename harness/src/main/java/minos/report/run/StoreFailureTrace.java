package minos.report.run;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import minos.check.StoreFailure;
import minos.history.Op;
import minos.local.ShellText;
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
    return StoreFailure.in(run.verdict())
        .map(failure -> MinosCommandName.get() + " trace " + ShellText.word(run.folder()) + from);
  }

  /**
   * Since when the store has failed, in nanoseconds since the run began; empty if it did not, or if
   * that is unknown.
   */
  static OptionalLong startNanos(RunReport run) {
    return StoreFailure.in(run.verdict())
        .map(failure ->
            switch (failure) {
              case DID_NOT_RECOVER -> OptionalLong.of(lastServed(run));
              case SERVER_FAILED -> lastAnswerOfFailedServer(run);
            })
        .orElseGet(OptionalLong::empty);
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

  /**
   * The time of the last success at the server that failed, since nobody records when it did; empty
   * if it never served a client.
   */
  private static OptionalLong lastAnswerOfFailedServer(RunReport run) {
    return StoreFailure.SERVER_FAILED.reasonIn(run.verdict()).stream()
        .flatMap(reason -> Arrays.stream(reason.split("\\W+")))
        .filter(run.test().nodeNames()::contains)
        .findFirst()
        .map(node -> lastOk(run.spans().stream().filter(span -> span.node().equals(node))))
        .orElseGet(OptionalLong::empty);
  }

  private static OptionalLong lastOk(Stream<OperationSpan> spans) {
    return spans.filter(span -> span.outcome() == Op.Type.OK).mapToLong(OperationSpan::to).max();
  }
}
