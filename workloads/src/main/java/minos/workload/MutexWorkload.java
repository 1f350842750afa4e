package minos.workload;

import java.util.stream.LongStream;
import minos.check.Checker;
import minos.check.linear.Linearizability;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.model.Mutex;
import minos.run.Workload;

/** Clients acquire and release a few locks; checks that a lock has at most one holder. */
public final class MutexWorkload implements Workload {
  /** Added to a key to get an unused lock. It is larger than any run's lock count. */
  private static final long UNUSED_LOCK_OFFSET = 1_000_000;

  /** The fraction of acquires that go to a fresh lock: one with a new key every second. */
  private static final double FRESH_LOCK_FRACTION = 0.25;

  @Override
  public String name() {
    return "mutex";
  }

  @Override
  public String summary() {
    return "a few locks without tokens: acquire, release";
  }

  @Override
  public Generator generator(Options options) {
    // No fresh locks with one key: the store may have only one lock, whatever key a request names.
    double freshLockFraction = options.keys() == 1 ? 0 : FRESH_LOCK_FRACTION;
    return LockOperationGenerator.of(options, /* readFraction= */ 0, freshLockFraction);
  }

  /** Acquires unused locks in place of final reads, since a mutex cannot be read. */
  @Override
  public Generator finalGenerator(Options options) {
    return Generators.each(
        LongStream.range(options.keys(), 2L * options.keys())
            .mapToObj(MutexWorkload::finalAcquire)
            .toList());
  }

  /** Retries with another unused lock, since the timed-out attempt may have acquired its lock. */
  @Override
  public Invocation nextAttempt(Invocation finalRead) {
    return finalAcquire(UNUSED_LOCK_OFFSET + Long.parseLong(String.valueOf(finalRead.key())));
  }

  private static Invocation finalAcquire(long key) {
    return LockOperationGenerator.lockOperation("acquire", key, /* owner= */ "last");
  }

  /**
   * Returns a checker that accepts a lock without any successful operation. Each final acquire that
   * times out leaves such a lock.
   */
  @Override
  public Checker checker(Options options) {
    return Linearizability.ofRecorded(new Mutex());
  }
}
