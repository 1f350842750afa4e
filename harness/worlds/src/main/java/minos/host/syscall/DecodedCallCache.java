package minos.host.syscall;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minos.host.syscall.SystemCall.Effect;
import minos.time.RealTime;

/**
 * Caches the decoded form of recently intercepted write and sync system calls, by thread and file
 * descriptor. While no fault is active, repeated calls skip the {@code /proc} lookups, which
 * dominate the cost of intercepting one. Guarded by the lock of the {@link Supervisor}.
 */
final class DecodedCallCache {
  /**
   * The cache lifetime. A cached sync is recorded only when the cache is cleared, so data written
   * up to this long after the sync may count as synced.
   */
  private static final long LIFETIME_NANOS = 100_000_000;

  /**
   * After each clear, this many calls bypass the cache, so low-traffic stores are tracked exactly.
   */
  private static final int UNCACHED_CALLS = 10;

  private final Map<Long, Consumer<CallListener.Call>> handlersByCall = new HashMap<>();
  private final Set<Path> syncedFiles = new HashSet<>();
  private final Runnable onExpiry;
  private int inspectedCalls;
  private long clearedAtNanos = RealTime.systemNanos();

  /**
   * Creates an empty cache.
   *
   * @param onExpiry must clear an expired cache and record its syncs. It runs one lifetime after a
   *     cached sync, in case no further call arrives: writes that Minos does not intercept would
   *     otherwise keep growing the file, and count as synced
   */
  DecodedCallCache(Runnable onExpiry) {
    this.onExpiry = onExpiry;
  }

  /**
   * Any call other than a write or a sync invalidates the cache: it may reassign a descriptor or
   * rename a file.
   */
  boolean isInvalidatedBy(CallListener.Call call) {
    boolean isWriteOrSync =
        call.syscall.effect == Effect.WRITE || call.syscall.effect == Effect.FSYNC;
    return !isWriteOrSync || isExpired();
  }

  boolean isExpired() {
    return RealTime.systemNanos() - clearedAtNanos > LIFETIME_NANOS;
  }

  /**
   * Caches a call, if its repeats need no inspection.
   *
   * @param onRepeat receives each repeat
   */
  void cache(CallListener.Call call, FileCall fileCall, Consumer<CallListener.Call> onRepeat) {
    inspectedCalls++;
    if (inspectedCalls < UNCACHED_CALLS) {
      return;
    }
    Path file = fileCall.file();
    boolean hasByteCountArgument =
        call.syscall == SystemCall.WRITE || call.syscall == SystemCall.PWRITE;
    boolean isWriteWithoutSync = fileCall.effect() == Effect.WRITE;
    if (isWriteWithoutSync && hasByteCountArgument) {
      handlersByCall.put(key(call), onRepeat);
    } else if (call.syscall.effect == Effect.FSYNC
        && HighDescriptors.wasAssignedByMinos(call)
        && !fileCall.isOnDeletedFile()) {
      // Cache syncs only on descriptors whose number Minos chose at the open. The server could
      // reuse any other number for a folder, and Minos must not miss the sync of a folder.
      handlersByCall.put(
          key(call),
          repeat -> {
            boolean isFirstCachedSync = syncedFiles.add(file);
            if (isFirstCachedSync) {
              CompletableFuture.delayedExecutor(LIFETIME_NANOS, TimeUnit.NANOSECONDS)
                  .execute(onExpiry);
            }
            onRepeat.accept(repeat);
          });
    }
  }

  /** Lets the call proceed on a cache hit; returns false on a miss. */
  boolean proceedIfCached(CallListener.Call call) {
    Consumer<CallListener.Call> onRepeat = handlersByCall.get(key(call));
    if (onRepeat == null) {
      return false;
    }
    onRepeat.accept(call);
    call.proceed();
    return true;
  }

  /**
   * Clears the cache, and returns the files that cached calls have synced since it was last
   * cleared.
   */
  Set<Path> clear() {
    Set<Path> files = Set.copyOf(syncedFiles);
    syncedFiles.clear();
    handlersByCall.clear();
    inspectedCalls = 0;
    clearedAtNanos = RealTime.systemNanos();
    return files;
  }

  /** Packs descriptor, thread id (22 bits) and syscall number (10 bits). */
  private static long key(CallListener.Call call) {
    long descriptor = call.argument(0);
    return (descriptor << 32) | ((long) call.threadId << 10) | call.syscall.number;
  }
}
