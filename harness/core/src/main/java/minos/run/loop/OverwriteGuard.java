package minos.run.loop;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.NodeSwitchingGenerator;
import minos.run.OpScript;
import minos.run.OperationEffect;
import org.jspecify.annotations.Nullable;

/**
 * Keeps clients from overwriting the evidence of a lost write. A recovering store may accept writes
 * earlier than it serves reads. Clients would then overwrite every register before anyone has read
 * it. So once healing starts, writes to the last written register become reads, until a read
 * succeeds.
 *
 * <p>A write that an error of the disk has hit may stay in the server's memory alone. Its register
 * is read at once, and then guarded likewise.
 */
final class OverwriteGuard {
  /** Operations that replace the state of an object unconditionally. */
  private static final Set<String> OVERWRITES = Set.of("write", "put", "delete");

  /** A client may get the answer to its write before the error counts as injected. */
  private static final long EARLY_ANSWER_NANOS = 100_000_000;

  private final long limitNanos;

  /** For each key, an earlier successful read, to send in place of a write. */
  private final Map<Object, Invocation> readByKey = new HashMap<>();

  private @Nullable Object lastChangedKey;
  private @Nullable Object guardedKey;
  private @Nullable Invocation lastRead;

  /** The key of the last write whose outcome is unknown, and when that write ended. */
  private @Nullable Object lastUnknownKey;

  private long lastUnknownNanos;
  private boolean awaitsFailedWrite;

  /** The key of the write that an error of the disk has hit. */
  private @Nullable Object failedKey;

  private boolean isFailedKeyUnread;

  /** When the healing ended; {@code Long.MAX_VALUE} while it is in progress. */
  private long healedAtNanos;

  /**
   * Creates a guard.
   *
   * @param limitNanos the longest time that a key stays guarded after healing
   */
  OverwriteGuard(long limitNanos) {
    this.limitNanos = limitNanos;
  }

  void onDiskError(long nanos) {
    awaitsFailedWrite = true;
    if (lastUnknownKey != null && nanos - lastUnknownNanos <= EARLY_ANSWER_NANOS) {
      guardFailedWrite();
    }
  }

  void onUnknownWrite(Op invocation, long nanos) {
    lastUnknownKey = invocation.key();
    lastUnknownNanos = nanos;
    if (awaitsFailedWrite) {
      guardFailedWrite();
    }
  }

  private void guardFailedWrite() {
    awaitsFailedWrite = false;
    failedKey = lastUnknownKey;
    isFailedKeyUnread = true;
    healedAtNanos = Long.MAX_VALUE;
  }

  void onHealStart() {
    awaitsFailedWrite = false;
    if (guardedKey == null) {
      guardedKey = lastChangedKey;
    }
    healedAtNanos = Long.MAX_VALUE;
  }

  void onHealEnd(long nanos) {
    healedAtNanos = nanos;
  }

  void onSuccess(Op invocation) {
    Object key = invocation.key();
    OperationEffect effect = OperationEffect.of(invocation.f(), invocation.value());
    if (key == null) {
      return;
    }
    if (effect.mayWrite()) {
      lastChangedKey = key;
    } else {
      lastRead =
          readByKey.computeIfAbsent(
              key, any -> NodeSwitchingGenerator.routeAnywhere(OpScript.invocation(invocation)));
    }
    boolean beganAfterHealing = invocation.time() >= healedAtNanos;
    if (effect.reads() && key.equals(guardedKey) && beganAfterHealing) {
      guardedKey = null;
    }
    if (effect.reads() && key.equals(failedKey) && beganAfterHealing) {
      failedKey = null;
    }
  }

  /** Turns a write of a guarded key into a read; other operations are unchanged. */
  Invocation rewrite(Invocation next, long nanos) {
    // Subtract the limit, since adding it to Long.MAX_VALUE would overflow.
    if (nanos - limitNanos > healedAtNanos) {
      guardedKey = null;
      failedKey = null;
    }
    Invocation read = lastRead;
    if (failedKey != null && read != null) {
      boolean overwrites = failedKey.equals(next.key()) && OVERWRITES.contains(next.f());
      if (overwrites || (isFailedKeyUnread && next.f().equals(read.f()))) {
        isFailedKeyUnread = false;
        return new Invocation(read.f(), failedKey, read.value(), read.extra());
      }
    }
    Object key = guardedKey;
    if (key == null) {
      return next;
    }
    boolean overwritesGuardedKey = key.equals(next.key()) && OVERWRITES.contains(next.f());
    return overwritesGuardedKey ? readByKey.getOrDefault(key, next) : next;
  }
}
