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
 * Checks the history while the run is in progress. In virtual time it checks synchronously, which
 * keeps the result deterministic. In real time it has its own thread, so that clients never wait
 * for it.
 */
final class LiveChecker implements Consumer<Op>, AutoCloseable {
  private static final MinosLog LOG = MinosLog.of(LiveChecker.class);
  private static final String CHECKER_NAME = "linearizable";
  private static final int QUEUE_CAPACITY = 1 << 17;
  private static final int OPS_PER_PROGRESS_UPDATE = 1024;

  /**
   * How long the thread sleeps once the queue is empty. Waking it for each operation would cost
   * more than the check itself.
   */
  private static final Duration BATCH_INTERVAL = Duration.ofMillis(20);

  private final LinearizabilityMonitor monitor;
  private final Duration drainTimeout;
  private final Consumer<LinearizabilityViolation> onViolation;

  /** The operations that wait for the thread; an empty element marks the end of the history. */
  private final BlockingQueue<Optional<Op>> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);

  /** Empty if the check is synchronous. */
  private final Optional<Thread> thread;

  private volatile LinearizabilityMonitor.Progress progress = LinearizabilityMonitor.Progress.NONE;

  private volatile Optional<LinearizabilityViolation> violation = Optional.empty();

  /** Why the live check stopped early; empty if it did not. */
  private volatile Optional<String> abortReason = Optional.empty();

  private Optional<Verdict> verdict = Optional.empty();

  /**
   * Starts the live check.
   *
   * @param isSynchronous whether to check each operation on the caller's thread
   * @param drainTimeout how long {@link #close} waits for the thread to check the remaining
   *     operations
   * @param onViolation receives the first violation, maybe on another thread
   */
  LiveChecker(
      LinearizabilityMonitor monitor,
      boolean isSynchronous,
      Duration drainTimeout,
      Consumer<LinearizabilityViolation> onViolation) {
    this.monitor = monitor;
    this.drainTimeout = drainTimeout;
    this.onViolation = onViolation;
    thread =
        isSynchronous
            ? Optional.empty()
            : Optional.of(
                Thread.ofPlatform().daemon().name("live check").start(this::consumeQueue));
  }

  @Override
  public void accept(Op op) {
    if (abortReason.isPresent()) {
      return;
    }
    if (thread.isEmpty()) {
      checkOp(op);
    } else if (!queue.offer(Optional.of(op))) {
      abort("The live check could not keep up with the run.");
    }
  }

  LinearizabilityMonitor.Progress progress() {
    return progress;
  }

  /** Checks an op. If the checker throws, the run continues; its history is checked afterward. */
  private void checkOp(Op op) {
    try {
      Optional<LinearizabilityViolation> newViolation = monitor.accept(op);
      if (newViolation.isPresent()) {
        violation = newViolation;
        onViolation.accept(newViolation.get());
      }
      if (queue.isEmpty() || op.index() % OPS_PER_PROGRESS_UPDATE == 0) {
        progress = monitor.progress();
      }
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      LOG.error("the live check failed; the run continues without it", e);
      abort("The live check failed: " + e + ".");
    }
  }

  private void consumeQueue() {
    try {
      for (Optional<Op> op = queue.take(); op.isPresent(); op = queue.take()) {
        if (abortReason.isEmpty()) {
          checkOp(op.get());
        }
        if (queue.isEmpty()) {
          Polling.pause(BATCH_INTERVAL);
        }
      }
    } catch (InterruptedException e) {
      abort("The live check was interrupted.");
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
        awaitThread(thread.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      abort("The live check was interrupted.");
    }
    verdict =
        Optional.of(
            ComposedChecker.verdictOrUnknown(
                CHECKER_NAME,
                () -> abortReason.map(this::abortedVerdict).orElseGet(monitor::close)));
  }

  /** Waits for the thread to finish, and stops it when time is up. */
  private void awaitThread(Thread checkerThread) throws InterruptedException {
    boolean isEndQueued = queue.offer(Optional.empty());
    boolean hasFinished = isEndQueued && checkerThread.join(drainTimeout);
    if (!hasFinished) {
      abort(
          "The live check did not finish within %d s after the run."
              .formatted(drainTimeout.toSeconds()));
      monitor.stop();
      checkerThread.interrupt();
    }
  }

  /** Keeps the first reason, since a thread stopped after a timeout also reports an interrupt. */
  private synchronized void abort(String why) {
    abortReason = abortReason.or(() -> Optional.of(why));
  }

  private Verdict abortedVerdict(String why) {
    return violation
        .map(found -> Verdicts.invalid(CHECKER_NAME, found.reason()))
        .orElseGet(() -> Verdict.unknown(CHECKER_NAME, why));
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
   * @param why the reasons, as whole sentences
   */
  Verdict fallbackVerdict(List<String> why) {
    return appendReasons(
        verdict(),
        Stream.concat(
            Stream.of(
                "This is the result of the live check; the recorded history could not be checked"
                    + " again."),
            why.stream()));
  }

  private static Verdict appendReasons(Verdict verdict, Stream<String> extraReasons) {
    List<String> reasons = Reasons.concat(verdict.reasons(), extraReasons.toList());
    return new Verdict(verdict.validity(), verdict.checker(), reasons, verdict.parts());
  }

  /**
   * Merges the live verdict into the recorded history's verdict. A live violation overrides
   * "unknown"; a live "valid" only adds a note to "unknown". A live violation in a history that is
   * found valid makes the verdict unknown.
   */
  Verdict combinedWith(Verdict recorded) {
    boolean hasViolation = violation.isPresent();
    return switch (recorded.validity()) {
      case INVALID -> recorded;
      case UNKNOWN ->
          switch (verdict().validity()) {
            case INVALID -> fallbackVerdict(recorded.reasons());
            case VALID ->
                appendReasons(recorded, Stream.of("The live check found no contradiction."));
            case UNKNOWN -> recorded;
          };
      case VALID ->
          hasViolation
              ? Verdict.unknown(
                  recorded.checker(),
                  "Two checks disagree, which is a bug in Minos: the recorded history is valid, but"
                      + " the live check found: "
                      + violation.orElseThrow().sentence())
              : recorded;
    };
  }
}
