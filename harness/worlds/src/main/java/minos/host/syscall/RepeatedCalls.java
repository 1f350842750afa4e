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
 * Caches each thread's recent writes and syncs by descriptor. While no fault is active, repeated
 * calls skip the {@code /proc} lookups, which dominate the cost of a call. Guarded by the
 * supervisor's lock.
 */
final class RepeatedCalls {
  /** The cache lifetime. Data written up to this long after a cached sync may count as synced. */
  private static final long LIFETIME_NANOS = 100_000_000;

  /**
   * After each clear, this many calls bypass the cache, so low-traffic stores are tracked exactly.
   */
  private static final int UNCACHED_CALLS = 10;

  private final Map<Long, LongConsumer> counters = new HashMap<>();
  private final Set<Path> syncedFiles = new HashSet<>();
  private final Runnable onExpiry;
  private int inspectedCalls;
  private long clearedAtNanos = RealTime.systemNanos();

  /**
   * Creates an empty cache.
   *
   * @param onExpiry runs one lifetime after a cached sync. Without it, unobserved writes could keep
   *     growing the file before the sync is recorded
   */
  RepeatedCalls(Runnable onExpiry) {
    this.onExpiry = onExpiry;
  }

  /** Any call other than a write or a sync may reassign a descriptor or rename a file. */
  boolean isInvalidatedBy(CallListener.Call call) {
    return (call.syscall.effect != Effect.WRITE && call.syscall.effect != Effect.FSYNC)
        || isExpired();
  }

  boolean isExpired() {
    return RealTime.systemNanos() - clearedAtNanos > LIFETIME_NANOS;
  }

  /**
   * Caches a call, if its repeats need no inspection.
   *
   * @param counter receives the number of bytes that each repeat writes
   */
  void cache(CallListener.Call call, FileCall fileCall, LongConsumer counter) {
    if (++inspectedCalls < UNCACHED_CALLS) {
      return;
    }
    Path file = fileCall.file();
    if (fileCall.effect() == Effect.WRITE
        && (call.syscall == SystemCall.WRITE || call.syscall == SystemCall.PWRITE)) {
      counters.put(key(call), counter);
    } else if (call.syscall.effect == Effect.FSYNC
        && HighDescriptors.isFromMinos(call)
        && !file.toString().endsWith(" (deleted)")) {
      // Cache only descriptors that Minos assigned. Others could be reused for a folder, and we
      // must not miss a folder sync.
      counters.put(
          key(call),
          any -> {
            if (syncedFiles.add(file)) {
              CompletableFuture.delayedExecutor(LIFETIME_NANOS, TimeUnit.NANOSECONDS)
                  .execute(onExpiry);
            }
            counter.accept(0);
          });
    }
  }

  /** Lets the call proceed on a cache hit; returns false on a miss. */
  boolean tryPass(CallListener.Call call) {
    LongConsumer counter = counters.get(key(call));
    if (counter != null) {
      counter.accept(call.argument(2));
      call.proceed();
    }
    return counter != null;
  }

  /**
   * Clears the cache, and returns the files that cached calls have synced since it was last
   * cleared.
   */
  Set<Path> clear() {
    Set<Path> files = Set.copyOf(syncedFiles);
    syncedFiles.clear();
    counters.clear();
    inspectedCalls = 0;
    clearedAtNanos = RealTime.systemNanos();
    return files;
  }

  /** Packs descriptor, thread id (22 bits) and syscall number (10 bits). */
  private static long key(CallListener.Call call) {
    return call.argument(0) << 32 | (long) call.threadId << 10 | call.syscall.number;
  }
}
