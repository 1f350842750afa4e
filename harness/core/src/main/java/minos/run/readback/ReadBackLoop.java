package minos.run.readback;

import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import minos.cluster.Client.Completion;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.run.ClientPool;
import minos.run.GeneratorQueue;
import minos.time.Time;

/**
 * Reads the store's objects back, in rounds, after all faults are healed. Retries each read until a
 * check accepts the answer or gives up. The client pool decides whether reads enter the history.
 * Used on the run's event loop.
 */
public final class ReadBackLoop {
  /** What to do after an answer. */
  public enum Decision {
    CONTINUE,
    /** Retries the read at the end of the round, after a pause. */
    RETRY,
    /** Drops the rest of the round. */
    GIVE_UP
  }

  /**
   * A batch of reads.
   *
   * @param isRetry whether to pause before the round
   */
  public record Round(Generator reads, boolean isRetry) {}

  /** Chooses the reads, and examines their answers. */
  public interface Check {
    Decision onAnswer(Invocation read, Completion answer);

    /**
     * Returns the next round, or empty to end the loop. Called when all earlier reads have ended.
     */
    default Optional<Round> nextRound() {
      return Optional.empty();
    }

    /** Called right before a read is sent; may add fields to it. */
    default Invocation beforeSend(Invocation read) {
      return read;
    }

    /** The read to send after {@link Decision#RETRY}. */
    default Invocation nextAttempt(Invocation failed) {
      return failed;
    }
  }

  private final Check check;
  private final ClientPool clients;
  private final LongSupplier clock;
  private final long retryNanos;
  private final GeneratorQueue queue;
  private boolean isDone;

  /**
   * Creates a loop without starting it.
   *
   * @param clock the clock that the generators use
   * @param retryNanos how long to pause before a retry
   */
  public ReadBackLoop(
      Check check, ClientPool clients, Time time, LongSupplier clock, long retryNanos) {
    this.check = check;
    this.clients = clients;
    this.clock = clock;
    this.retryNanos = retryNanos;
    this.queue = new GeneratorQueue(clients, time, clock, this::send);
  }

  /** Reports each pause between reads, including those before retries, in nanoseconds. */
  public void onPause(LongConsumer listener) {
    queue.onPause(listener);
  }

  public void start(Generator firstRound) {
    queue.start(firstRound);
  }

  /** Starts the next round if all earlier reads have ended. */
  public void advance() {
    while (!isDone && queue.isEmpty() && clients.pendingCount() == 0) {
      check.nextRound().ifPresentOrElse(this::add, () -> isDone = true);
    }
  }

  private void add(Round round) {
    long startNanos = clock.getAsLong() + (round.isRetry() ? retryNanos : 0);
    queue.add(Generators.from(startNanos, round.reads()));
  }

  private void send(Invocation generated) {
    Invocation read = check.beforeSend(generated);
    clients.begin(
        read,
        answer -> {
          queue.startFollowUps(read, answer, this::handleAnswer);
          handleAnswer(read, answer);
        });
  }

  private void handleAnswer(Invocation read, Completion answer) {
    switch (check.onAnswer(read, answer)) {
      case CONTINUE -> {}
      case RETRY -> add(new Round(Generators.once(check.nextAttempt(read)), /* isRetry= */ true));
      case GIVE_UP -> queue.clear();
    }
  }

  /** Drops the reads of this round that have not begun, and returns them. */
  public List<Generator> dropRemaining() {
    List<Generator> remaining = queue.remaining();
    queue.clear();
    return remaining;
  }

  public boolean isDone() {
    return isDone;
  }
}
