package minos.run.loop;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.NodeSwitches;
import minos.run.OperationEffect;

/**
 * Makes clients read again, under each new leader, the objects that were changed around the latest
 * faults. That is where stores lose changes, but a node that has lost one may show it only when it
 * leads, seconds later. Used on the run's event loop.
 */
final class Rereads {
  /** How many changes before and after each fault are suspect. */
  private static final int AROUND = 3;

  private static final int SUSPECTS_MAX = 40;
  private static final int OPEN_MAX = 4;

  /** A change that was refused this quickly has not been near the store's log. */
  private static final long REFUSAL_NANOS = 50_000_000;

  private final SequencedSet<Object> latest = new LinkedHashSet<>();
  private final SequencedSet<Object> suspects = new LinkedHashSet<>();

  /** The suspects that nobody has read under this leader, the newest first. */
  private SequencedSet<Object> unread = new LinkedHashSet<>();

  private final Set<Object> open = new HashSet<>();
  private Optional<String> deposed = Optional.empty();
  private Optional<Invocation> anyRead = Optional.empty();
  private long leadsSinceNanos;
  private int changesSinceFault;
  private long reads;

  /** Called when a fault has begun or ended. */
  void afterFault() {
    latest.forEach(this::suspect);
    latest.clear();
    changesSinceFault = 0;
  }

  /**
   * Called when another node may answer from now on.
   *
   * @param former the node that led before; empty if that is unknown
   */
  void afterElection(long nanos, Optional<String> former) {
    deposed = former;
    afterFault();
    unread = new LinkedHashSet<>(suspects.reversed());
    open.clear();
    leadsSinceNanos = nanos;
  }

  /**
   * The operation to start instead of this one. While no node answers, every other read asks for
   * one of the newest suspects.
   */
  Invocation replace(Invocation next) {
    if (!isRead(next) || unread.isEmpty() || reads++ % 2 == 0) {
      return next;
    }
    return of(
        next,
        unread.stream()
            .skip(reads / 2 % Math.min(unread.size(), AROUND))
            .findFirst()
            .orElseThrow());
  }

  /**
   * Returns a read to start at once, whatever the rate: the store answers now, and the next fault
   * may come at any moment.
   */
  Optional<Invocation> ended(Invocation invocation, Op.Type outcome, long beganNanos, long nanos) {
    Object key = invocation.key();
    if (key == null) {
      return Optional.empty();
    }
    if (!isRead(invocation)) {
      changed(key, outcome, nanos - beganNanos);
      return outcome == Op.Type.OK ? readAtDeposed(key) : Optional.empty();
    }
    anyRead = Optional.of(NodeSwitches.anywhere(invocation));
    open.remove(key);
    if (outcome != Op.Type.OK || beganNanos < leadsSinceNanos) {
      return Optional.empty();
    }
    unread.remove(key);
    Optional<Object> next =
        unread.stream().filter(each -> open.size() < OPEN_MAX && !open.contains(each)).findFirst();
    next.ifPresent(open::add);
    return next.map(each -> of(invocation, each));
  }

  /**
   * A former leader that is paused finds this read when it wakes up, before it hears of its
   * successor. Reads that it got earlier may rightly return old values.
   */
  private Optional<Invocation> readAtDeposed(Object key) {
    Optional<String> node = deposed;
    if (changesSinceFault >= AROUND) {
      deposed = Optional.empty();
    }
    return node.flatMap(former -> anyRead.map(read -> NodeSwitches.at(former, of(read, key))));
  }

  private void changed(Object key, Op.Type outcome, long tookNanos) {
    if (outcome == Op.Type.OK) {
      add(latest, key, AROUND);
    }
    if (outcome == Op.Type.OK ? changesSinceFault++ < AROUND : tookNanos > REFUSAL_NANOS) {
      suspect(key);
    }
  }

  private void suspect(Object key) {
    add(suspects, key, SUSPECTS_MAX);
    unread.addFirst(key);
    unread.retainAll(suspects);
  }

  private static void add(SequencedSet<Object> keys, Object key, int most) {
    keys.addLast(key);
    if (keys.size() > most) {
      keys.removeFirst();
    }
  }

  private static boolean isRead(Invocation invocation) {
    return invocation.key() != null
        && !OperationEffect.of(invocation.f(), invocation.value()).changes();
  }

  private static Invocation of(Invocation read, Object key) {
    return new Invocation(read.f(), key, read.value(), read.extra());
  }
}
