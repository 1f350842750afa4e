package minos.run.loop;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.NodeSwitches;
import minos.run.OpScript;
import minos.run.OperationEffect;
import org.jspecify.annotations.Nullable;

/**
 * Keeps clients from overwriting the evidence of a lost write. A recovering store may accept writes
 * before reads, so every register would be overwritten unread. Once healing starts, writes to the
 * last written register are replaced by reads until one succeeds.
 */
final class OverwriteGuard {
  /** Operations that replace the state of an object unconditionally. */
  private static final Set<String> OVERWRITES = Set.of("write", "put", "delete");

  private final long limitNanos;
  private final Map<Object, Invocation> readByKey = new HashMap<>();
  private @Nullable Object lastChangedKey;
  private @Nullable Object guardedKey;

  /** When the healing ended; {@code Long.MAX_VALUE} while it is in progress. */
  private long healedNanos;

  /**
   * Creates a guard.
   *
   * @param limitNanos the longest time that a key stays guarded after healing
   */
  OverwriteGuard(long limitNanos) {
    this.limitNanos = limitNanos;
  }

  void onHealStart() {
    guardedKey = guardedKey == null ? lastChangedKey : guardedKey;
    healedNanos = Long.MAX_VALUE;
  }

  void onHealEnd(long nanos) {
    healedNanos = nanos;
  }

  void onSuccess(Op invocation) {
    Object key = invocation.key();
    OperationEffect effect = OperationEffect.of(invocation.f(), invocation.value());
    if (key == null) {
      return;
    }
    if (effect.changes()) {
      lastChangedKey = key;
    } else {
      readByKey.computeIfAbsent(
          key, any -> NodeSwitches.routeAnywhere(OpScript.invocation(invocation)));
    }
    if (effect.reads() && key.equals(guardedKey) && invocation.time() >= healedNanos) {
      guardedKey = null;
    }
  }

  /** Returns the operation to start in place of the given one; usually the same operation. */
  Invocation replace(Invocation next, long nanos) {
    Object key = guardedKey;
    if (key != null && nanos - limitNanos > healedNanos) {
      guardedKey = null;
      return next;
    }
    return key != null && key.equals(next.key()) && OVERWRITES.contains(next.f())
        ? readByKey.getOrDefault(key, next)
        : next;
  }
}
