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
 */
final class OverwriteGuard {
  /** Operations that replace the state of an object unconditionally. */
  private static final Set<String> OVERWRITES = Set.of("write", "put", "delete");

  private final long limitNanos;

  /** For each key, an earlier successful read, to send in place of a write. */
  private final Map<Object, Invocation> readByKey = new HashMap<>();

  private @Nullable Object lastChangedKey;
  private @Nullable Object guardedKey;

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

  void onHealStart() {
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
      readByKey.computeIfAbsent(
          key, any -> NodeSwitchingGenerator.routeAnywhere(OpScript.invocation(invocation)));
    }
    boolean beganAfterHealing = invocation.time() >= healedAtNanos;
    if (effect.reads() && key.equals(guardedKey) && beganAfterHealing) {
      guardedKey = null;
    }
  }

  /** Turns a write of the guarded key into a read; other operations are unchanged. */
  Invocation rewrite(Invocation next, long nanos) {
    Object key = guardedKey;
    if (key == null) {
      return next;
    }
    // Subtract the limit, since adding it to Long.MAX_VALUE would overflow.
    boolean hasGuardExpired = nanos - limitNanos > healedAtNanos;
    if (hasGuardExpired) {
      guardedKey = null;
      return next;
    }
    boolean overwritesGuardedKey = key.equals(next.key()) && OVERWRITES.contains(next.f());
    return overwritesGuardedKey ? readByKey.getOrDefault(key, next) : next;
  }
}
