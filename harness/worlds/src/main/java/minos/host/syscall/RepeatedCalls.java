package minos.host.syscall;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import minos.host.syscall.SystemCall.Effect;
import minos.time.RealTime;

/**
 * The writes and syncs that a thread has just made on a descriptor. While no fault is active, their
 * repeats go on without a look at {@code /proc}, which takes most of the time of a call. Used under
 * the lock of its supervisor.
 */
final class RepeatedCalls {
  /** What was written for this long after a sync that passed may count as synced, too. */
  private static final long LIFETIME_NANOS = 100_000_000;

  /**
   * So many calls are looked at in each lifetime, so that a power loss of a slow store is exact.
   */
  private static final int EXACT_CALLS = 10;

  private final Map<Long, LongConsumer> counters = new HashMap<>();
  private final Set<Path> synced = new HashSet<>();
  private final Runnable expiry;
  private int exactCalls;
  private long forgottenNanos = RealTime.systemNanos();

  /**
   * @param expiry runs a lifetime after a sync has passed: no further call may come, while unseen
   *     writes make the file grow
   */
  RepeatedCalls(Runnable expiry) {
    this.expiry = expiry;
  }

  /**
   * Any other call than a write or a sync may give a descriptor another file, or a file another
   * name.
   */
  boolean areOutdatedBy(CallListener.Call call) {
    return (call.which.effect != Effect.WRITE && call.which.effect != Effect.FSYNC) || areExpired();
  }

  boolean areExpired() {
    return RealTime.systemNanos() - forgottenNanos > LIFETIME_NANOS;
  }

  /**
   * @param counter gets the bytes that each repeat writes
   */
  void remember(CallListener.Call call, FileCall onFile, LongConsumer counter) {
    if (++exactCalls < EXACT_CALLS) {
      return;
    }
    Path file = onFile.file();
    if (onFile.effect() == Effect.WRITE
        && (call.which == SystemCall.WRITE || call.which == SystemCall.PWRITE)) {
      counters.put(key(call), counter);
    } else if (call.which.effect == Effect.FSYNC
        && HighDescriptors.isFromMinos(call)
        && !file.toString().endsWith(" (deleted)")) {
      // Another descriptor may become a folder's unseen, whose sync must not be missed.
      counters.put(
          key(call),
          any -> {
            if (synced.add(file)) {
              CompletableFuture.delayedExecutor(LIFETIME_NANOS, TimeUnit.NANOSECONDS)
                  .execute(expiry);
            }
            counter.accept(0);
          });
    }
  }

  /** Lets a call go on if it is a repeat, and returns whether it is. */
  boolean passes(CallListener.Call call) {
    LongConsumer counter = counters.get(key(call));
    if (counter != null) {
      counter.accept(call.argument(2));
      call.proceed();
    }
    return counter != null;
  }

  /** Returns the files whose syncs have passed since the last time. */
  Set<Path> forget() {
    Set<Path> files = Set.copyOf(synced);
    synced.clear();
    counters.clear();
    exactCalls = 0;
    forgottenNanos = RealTime.systemNanos();
    return files;
  }

  /** The id of a thread has at most 22 bits, and the number of a call 10. */
  private static long key(CallListener.Call call) {
    return call.argument(0) << 32 | (long) call.thread << 10 | call.which.number;
  }
}
