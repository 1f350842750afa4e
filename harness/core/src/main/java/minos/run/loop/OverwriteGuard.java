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
 * Keeps clients from hiding what a fault has lost. A store that accepts writes before it answers
 * reads would have all its registers overwritten by the first read. So from the moment a fault is
 * healed, the register that changed last is only read, until a read succeeds.
 */
final class OverwriteGuard {
  /** Changes that replace the state of an object whatever it is. */
  private static final Set<String> OVERWRITES = Set.of("write", "put", "delete");

  private final long limitNanos;
  private final Map<Object, Invocation> reads = new HashMap<>();
  private @Nullable Object lastChanged;
  private @Nullable Object guarded;

  /** When the healing ended; in the future while it goes on. */
  private long healedNanos;

  /**
   * @param limitNanos how long after a healing the guard lasts at most
   */
  OverwriteGuard(long limitNanos) {
    this.limitNanos = limitNanos;
  }

  void healingBegan() {
    guarded = guarded == null ? lastChanged : guarded;
    healedNanos = Long.MAX_VALUE;
  }

  void healingEnded(long nanos) {
    healedNanos = nanos;
  }

  void succeeded(Op invocation) {
    Object key = invocation.key();
    OperationEffect effect = OperationEffect.of(invocation.f(), invocation.value());
    if (key == null) {
      return;
    }
    if (effect.changes()) {
      lastChanged = key;
    } else {
      reads.computeIfAbsent(key, any -> NodeSwitches.anywhere(OpScript.invocation(invocation)));
    }
    if (effect.reads() && key.equals(guarded) && invocation.time() >= healedNanos) {
      guarded = null;
    }
  }

  /** The operation to start instead of this one; usually the same. */
  Invocation replace(Invocation next, long nanos) {
    Object key = guarded;
    if (key != null && nanos - limitNanos > healedNanos) {
      guarded = null;
      return next;
    }
    return key != null && key.equals(next.key()) && OVERWRITES.contains(next.f())
        ? reads.getOrDefault(key, next)
        : next;
  }
}
