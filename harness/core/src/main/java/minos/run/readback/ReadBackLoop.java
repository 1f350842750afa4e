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
 * Reads objects back after the healing, in rounds, and repeats reads until a check accepts their
 * answers or gives up. Its clients decide whether the reads are part of the history. Used on the
 * run's event loop.
 */
public final class ReadBackLoop {
  /** What to do after an answer. */
  public enum Decision {
    CONTINUE,
    /** Repeats the read after a pause, and after the other reads of its round. */
    RETRY,
    /** Drops the rest of the round. */
    GIVE_UP
  }

  /**
   * @param isRetry whether to pause before it
   */
  public record Round(Generator reads, boolean isRetry) {}

  /** Chooses the reads, and examines their answers. */
  public interface Check {
    Decision ended(Invocation read, Completion answer);

    /** Called when all earlier reads have ended; empty ends the loop. */
    default Optional<Round> nextRound() {
      return Optional.empty();
    }

    /** Called right before a read is sent; may add fields to it. */
    default Invocation begin(Invocation read) {
      return read;
    }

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
   * @param clock the one that the generators go by
   */
  public ReadBackLoop(
      Check check, ClientPool clients, Time time, LongSupplier clock, long retryNanos) {
    this.check = check;
    this.clients = clients;
    this.clock = clock;
    this.retryNanos = retryNanos;
    this.queue = new GeneratorQueue(clients, time, clock, this::send);
  }

  /** Reports each pause, in nanoseconds. */
  public void onPause(LongConsumer listener) {
    queue.onPause(listener);
  }

  public void start(Generator firstRound) {
    queue.start(firstRound);
  }

  /** Starts the next round if all earlier reads have ended. */
  public void advance() {
    while (!isDone && queue.isEmpty() && clients.open() == 0) {
      check.nextRound().ifPresentOrElse(this::add, () -> isDone = true);
    }
  }

  private void add(Round round) {
    queue.add(
        Generators.from(clock.getAsLong() + (round.isRetry() ? retryNanos : 0), round.reads()));
  }

  private void send(Invocation generated) {
    Invocation read = check.begin(generated);
    clients.begin(
        read,
        answer -> {
          queue.followUp(read, answer, this::decide);
          decide(read, answer);
        });
  }

  private void decide(Invocation read, Completion answer) {
    switch (check.ended(read, answer)) {
      case CONTINUE -> {}
      case RETRY -> add(new Round(Generators.once(check.nextAttempt(read)), true));
      case GIVE_UP -> queue.clear();
    }
  }

  /** Drops the reads of this round that have not begun, and returns them. */
  public List<Generator> giveUp() {
    List<Generator> left = queue.left();
    queue.clear();
    return left;
  }

  public boolean isDone() {
    return isDone;
  }
}
