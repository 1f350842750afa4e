package minos.run.loop;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.NodeSwitchingGenerator;
import minos.run.OperationEffect;

/**
 * After each election, makes clients reread "suspect" objects, which were written around recent
 * faults. A node that lost such a write may reveal it only later, as leader. Used on the run's
 * event loop.
 */
final class Rereads {
  /** How many changes before and after each fault are suspect. */
  private static final int CHANGES_AROUND_FAULT = 3;

  private static final int NEWEST_SUSPECTS_TO_READ = CHANGES_AROUND_FAULT;
  private static final int SUSPECTS_MAX = 40;
  private static final int PENDING_READS_MAX = 4;

  /** A write that was rejected this quickly never reached the store's log. */
  private static final long FAST_REJECT_NANOS = 50_000_000;

  private final SequencedSet<Object> recentlyChanged = new LinkedHashSet<>();
  private final SequencedSet<Object> suspects = new LinkedHashSet<>();

  /** The suspects that nobody has read under this leader, the newest first. */
  private SequencedSet<Object> unread = new LinkedHashSet<>();

  private final Set<Object> keysBeingRead = new HashSet<>();
  private Optional<String> formerLeader = Optional.empty();

  /** The latest completed read, which is copied to read other keys. */
  private Optional<Invocation> readTemplate = Optional.empty();

  private long electedAtNanos;
  private int changesSinceFault;
  private long readCount;

  /** Called when a fault has begun or ended; makes the most recently changed objects suspect. */
  void afterFault() {
    recentlyChanged.forEach(this::addSuspect);
    recentlyChanged.clear();
    changesSinceFault = 0;
  }

  /**
   * Called when the leader may have changed.
   *
   * @param former the previous leader; empty if unknown
   */
  void afterElection(long nanos, Optional<String> former) {
    formerLeader = former;
    afterFault();
    unread = new LinkedHashSet<>(suspects.reversed());
    keysBeingRead.clear();
    electedAtNanos = nanos;
  }

  /** Redirects every second read to one of the newest unread suspects, if any. */
  Invocation redirectIfDue(Invocation next) {
    if (!isRead(next) || unread.isEmpty()) {
      return next;
    }
    readCount++;
    if (readCount % 2 != 0) {
      return next;
    }
    long redirectCount = readCount / 2;
    long position = redirectCount % Math.min(unread.size(), NEWEST_SUSPECTS_TO_READ);
    return withKey(next, unread.stream().skip(position).findFirst().orElseThrow());
  }

  /**
   * Records a completion, and may return a read to start at once. That read bypasses the rate
   * limit, to finish before the next fault.
   */
  Optional<Invocation> recordAndNextRead(
      Invocation invocation, Op.Type outcome, long startNanos, long nanos) {
    Object key = invocation.key();
    if (key == null) {
      return Optional.empty();
    }
    if (!isRead(invocation)) {
      recordChange(key, outcome, nanos - startNanos);
      return outcome == Op.Type.OK ? readAtFormerLeader(key) : Optional.empty();
    }
    readTemplate = Optional.of(NodeSwitchingGenerator.routeAnywhere(invocation));
    keysBeingRead.remove(key);
    if (outcome != Op.Type.OK || startNanos < electedAtNanos) {
      return Optional.empty();
    }
    unread.remove(key);
    if (keysBeingRead.size() >= PENDING_READS_MAX) {
      return Optional.empty();
    }
    Optional<Object> next =
        unread.stream().filter(each -> !keysBeingRead.contains(each)).findFirst();
    next.ifPresent(keysBeingRead::add);
    return next.map(each -> withKey(invocation, each));
  }

  /**
   * Reads a newly written key at the old leader. A paused leader gets this read on resuming, before
   * it learns of its successor. The reads already waiting there prove nothing: they began before
   * the write, and may return the old value.
   */
  private Optional<Invocation> readAtFormerLeader(Object key) {
    Optional<String> node = formerLeader;
    if (changesSinceFault >= CHANGES_AROUND_FAULT) {
      formerLeader = Optional.empty(); // This is the last such read until the next election.
    }
    return node.flatMap(former ->
        readTemplate.map(read -> NodeSwitchingGenerator.routeTo(former, withKey(read, key))));
  }

  private void recordChange(Object key, Op.Type outcome, long latencyNanos) {
    if (outcome == Op.Type.OK) {
      addBounded(recentlyChanged, key, CHANGES_AROUND_FAULT);
      changesSinceFault++;
      if (changesSinceFault <= CHANGES_AROUND_FAULT) {
        addSuspect(key);
      }
    } else if (latencyNanos > FAST_REJECT_NANOS) {
      addSuspect(key);
    }
  }

  private void addSuspect(Object key) {
    addBounded(suspects, key, SUSPECTS_MAX);
    unread.addFirst(key);
    unread.retainAll(suspects);
  }

  private static void addBounded(SequencedSet<Object> keys, Object key, int sizeMax) {
    keys.addLast(key);
    if (keys.size() > sizeMax) {
      keys.removeFirst();
    }
  }

  private static boolean isRead(Invocation invocation) {
    return invocation.key() != null
        && !OperationEffect.of(invocation.f(), invocation.value()).mayWrite();
  }

  private static Invocation withKey(Invocation read, Object key) {
    return new Invocation(read.f(), key, read.value(), read.extra());
  }
}
