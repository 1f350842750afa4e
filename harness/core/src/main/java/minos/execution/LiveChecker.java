package minos.execution;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minos.check.ComposedChecker;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.online.LinearizabilityMonitor;
import minos.check.online.LinearizabilityViolation;
import minos.check.proof.Reasons;
import minos.history.Op;
import minos.log.MinosLog;
import minos.time.Polling;

/**
 * Checks the history of a run during the run. In virtual time it checks synchronously, so that a
 * seed always gives the same result at the same operation; in real time it has its own thread, so
 * that clients never wait for it.
 */
final class LiveChecker implements Consumer<Op>, AutoCloseable {
  private static final MinosLog LOG = MinosLog.of(LiveChecker.class);
  private static final String NAME = "linearizable";
  private static final int WAITING_MAX = 1 << 17;
  private static final int OPS_BETWEEN_NOTES = 1024;

  /** Waking the thread for each operation would cost more than checking it. */
  private static final Duration BATCH = Duration.ofMillis(20);

  private final LinearizabilityMonitor monitor;
  private final Duration rest;
  private final Consumer<LinearizabilityViolation> onViolation;
  private final BlockingQueue<Optional<Op>> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
  private final Optional<Thread> thread;
  private volatile LinearizabilityMonitor.Progress progress = LinearizabilityMonitor.Progress.NONE;

  private volatile Optional<LinearizabilityViolation> violation = Optional.empty();

  /** Why the live check stopped early; empty if it did not. */
  private volatile Optional<String> ended = Optional.empty();

  private Optional<Verdict> verdict = Optional.empty();

  /**
   * @param atOnce whether to check each operation synchronously
   * @param rest time limit after the last operation, if not synchronous
   * @param onViolation receives the first violation, maybe on another thread
   */
  LiveChecker(
      LinearizabilityMonitor monitor,
      boolean atOnce,
      Duration rest,
      Consumer<LinearizabilityViolation> onViolation) {
    this.monitor = monitor;
    this.rest = rest;
    this.onViolation = onViolation;
    thread =
        atOnce
            ? Optional.empty()
            : Optional.of(Thread.ofPlatform().daemon().name("live check").start(this::follow));
  }

  @Override
  public void accept(Op op) {
    if (ended.isPresent()) {
      return;
    }
    if (thread.isEmpty()) {
      take(op);
    } else if (!waiting.offer(Optional.of(op))) {
      end("The live check could not keep up with the run.");
    }
  }

  LinearizabilityMonitor.Progress progress() {
    return progress;
  }

  /** Checks an op; a failure does not end the run, whose history is checked again afterwards. */
  private void take(Op op) {
    try {
      Optional<LinearizabilityViolation> found = monitor.take(op);
      if (found.isPresent()) {
        violation = found;
        onViolation.accept(found.get());
      }
      if (waiting.isEmpty() || op.index() % OPS_BETWEEN_NOTES == 0) {
        progress = monitor.progress();
      }
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      LOG.error("the live check failed; the run continues without it", e);
      end("The live check failed: " + e + ".");
    }
  }

  private void follow() {
    try {
      for (Optional<Op> op = waiting.take(); op.isPresent(); op = waiting.take()) {
        if (ended.isEmpty()) {
          take(op.get());
        }
        if (waiting.isEmpty()) {
          Polling.pause(BATCH);
        }
      }
    } catch (InterruptedException e) {
      end("The live check was interrupted.");
    }
  }

  /** Checks the remaining operations; no more may follow. */
  @Override
  public void close() {
    if (verdict.isPresent()) {
      return;
    }
    try {
      if (thread.isPresent()) {
        await(thread.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      end("The live check was interrupted.");
    }
    verdict =
        Optional.of(
            ComposedChecker.guarded(
                NAME, () -> ended.map(this::unfinished).orElseGet(monitor::close)));
  }

  /** Waits for the thread to finish, and stops it when time is up. */
  private void await(Thread checking) throws InterruptedException {
    if (!waiting.offer(Optional.empty()) || !checking.join(rest)) {
      end("The live check did not finish within %d s after the run.".formatted(rest.toSeconds()));
      monitor.stop();
      checking.interrupt();
    }
  }

  /** Keeps the first reason: a thread that is stopped for being late reports an interrupt, too. */
  private synchronized void end(String why) {
    ended = ended.or(() -> Optional.of(why));
  }

  private Verdict unfinished(String why) {
    return violation
        .map(found -> Verdicts.invalid(NAME, found.reason()))
        .orElseGet(() -> Verdict.unknown(NAME, why));
  }

  /** The verdict on the whole run; only after {@link #close}. */
  Verdict verdict() {
    return verdict.orElseThrow();
  }

  Optional<LinearizabilityViolation> violation() {
    return violation;
  }

  /**
   * The verdict to use if the recorded history cannot be checked.
   *
   * @param why in whole sentences
   */
  Verdict withoutRecheck(List<String> why) {
    return with(
        verdict(),
        Stream.concat(
            Stream.of(
                "This is the result of the live check; the recorded history could not be checked"
                    + " again."),
            why.stream()));
  }

  private static Verdict with(Verdict verdict, Stream<String> more) {
    List<String> reasons = Reasons.concat(verdict.reasons(), more.toList());
    return new Verdict(verdict.validity(), verdict.checker(), reasons, verdict.parts());
  }

  /**
   * Combines the verdict on the recorded history with that of the live check. A violation found
   * live counts if the recorded history could not be decided; a valid live check is only mentioned
   * then.
   */
  Verdict combinedWith(Verdict recorded) {
    boolean isRefuted = violation.isPresent();
    return switch (recorded.validity()) {
      case INVALID -> recorded;
      case UNKNOWN ->
          switch (verdict().validity()) {
            case INVALID -> withoutRecheck(recorded.reasons());
            case VALID -> with(recorded, Stream.of("The live check found no contradiction."));
            case UNKNOWN -> recorded;
          };
      case VALID ->
          isRefuted
              ? Verdict.unknown(
                  recorded.checker(),
                  "Two checks disagree, which is a bug in Minos: the recorded history is valid, but"
                      + " the live check found: "
                      + violation.orElseThrow().sentence())
              : recorded;
    };
  }
}
