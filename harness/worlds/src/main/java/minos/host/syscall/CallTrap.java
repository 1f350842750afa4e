package minos.host.syscall;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import minos.cluster.CallPoint;
import minos.cluster.SystemCalls;
import minos.time.RealTime;

/**
 * Waits for a fault's target system call, and blocks the calling thread. Guarded by the lock of the
 * {@link Supervisor}.
 *
 * <p>A call's <em>kind</em> is its name, file pattern and preceding call: {@code fsync *.wal after
 * write}. The target is a call of a fixed kind, the n-th call, or a random call. A fault either
 * waits a few seconds for it, or is <em>armed</em>: its trap stays set while later faults proceed.
 * A <em>hit</em> is a call that triggered a trap.
 */
final class CallTrap {
  /**
   * The calls that can fail with ENOSPC. Syncs are left to {@code disk-fail}, since a failed sync
   * may also lose data.
   */
  private static final Pattern NEEDS_SPACE =
      Pattern.compile("(write|allocate|create|rename|link) ");

  /**
   * Matches a UUID in a file pattern of version 0.4.0, such as {@code *-a*-*f-*-*}. That version
   * replaced only the UUID's numbers with {@code *}, not the whole UUID.
   */
  private static final Pattern PARTLY_MASKED_UUID = Pattern.compile("\\*(-[*a-f]{1,4}){3}-\\*");

  private static final long IDLE_NANOS = 1_000_000_000;

  /** Completes when a thread makes the target call. */
  final CompletableFuture<SystemCalls.Hit> triggered = new CompletableFuture<>();

  /** Completes when the thread is held: at the chosen call, or at its next call. */
  final CompletableFuture<Boolean> held = new CompletableFuture<>();

  /** The kinds of calls seen while this trap was set; read without the lock. */
  final Set<String> seenKinds = new ConcurrentSkipListSet<>();

  private final CallPoint target;
  private final SyscallStatistics statistics;
  private final RealTime sinceTrapSet = new RealTime();
  private final SplittableRandom random;
  private final Map<String, Integer> callsByKind = new HashMap<>();

  private final boolean skipsFirstFile; // see isOnFirstFile

  private String firstFilePattern = "";
  private int callCount;
  private long lastCallNanos;

  /** Whether the server has ever gone {@link #IDLE_NANOS} without a call while the trap was set. */
  private boolean wasIdle;

  private int trappedThread;
  private Runnable resumeCall = () -> {};
  private Runnable failCall = () -> {};

  CallTrap(CallPoint target, SyscallStatistics statistics) {
    this.target = target;
    this.statistics = statistics;
    this.random = new SplittableRandom(target.kind().hashCode());
    this.skipsFirstFile =
        target.timing() == CallPoint.Timing.ARMED
            && statistics.hasManyFiles()
            && random.nextBoolean();
  }

  /**
   * Handles an intercepted call, and returns whether it is now held (blocked).
   *
   * @param kind empty if the call touches no data file, such as a reply to a client
   * @param proceed lets the call run
   * @param fail fails the call instead
   */
  boolean tryHold(
      int callerThread, Optional<String> kind, String file, Runnable proceed, Runnable fail) {
    kind.ifPresent(this::recordCall);
    if (!triggered.isDone() && kind.isPresent() && shouldTrigger(kind.get())) {
      trappedThread = callerThread;
      CallPoint point = target.withKind(kind.get());
      // Random targets avoid the kinds with many hits. Faults at the n-th call often strike a
      // follower that is catching up, so counting their hits would steer random targets away
      // from the calls of a catch-up.
      if (!targetsNthCall()) {
        statistics.recordHit(point);
      }
      triggered.complete(new SystemCalls.Hit(point, file));
      if (target.isAfterCall()) {
        return false; // let this call run, and hold the thread's next call
      }
    }
    if (callerThread != trappedThread) {
      return false;
    }
    resumeCall = proceed;
    failCall = fail;
    held.complete(true);
    return true;
  }

  private void recordCall(String kind) {
    callCount++;
    seenKinds.add(kind);
    wasIdle |= sinceTrapSet.nanos() - lastCallNanos > IDLE_NANOS;
    lastCallNanos = sinceTrapSet.nanos();
  }

  private boolean shouldTrigger(String kind) {
    if (target.kind().equals(CallPoint.NEXT_WRITE)) {
      return kind.startsWith("write ");
    }
    if (target.kind().equals(CallPoint.REPEATED_WRITE)) {
      return kind.startsWith("write ") && kind.endsWith(" after write");
    }
    if (targetsNthCall()) {
      return target.kind().equals(CallPoint.NUMBERED_KIND_PREFIX + callCount);
    }
    boolean hasFixedKind = !target.kind().startsWith(CallPoint.ANY_KIND_PREFIX);
    if (hasFixedKind) {
      return target.kind().equals(kind)
          || PARTLY_MASKED_UUID.matcher(target.kind()).replaceAll("*").equals(kind);
    }
    if (wasIdle && isArmedDelay()) {
      return true; // this call probably begins an election or a catch-up, which the delay prolongs
    }
    if (skipsFirstFile && isOnFirstFile(kind)) {
      return false;
    }
    if (target.action() == CallPoint.Action.FAIL && !NEEDS_SPACE.matcher(kind).lookingAt()) {
      return false;
    }
    double probability = pickProbability(kind);
    return random.nextDouble() < probability;
  }

  private double pickProbability(String kind) {
    if (target.timing() == CallPoint.Timing.ARMED) {
      int occurrence = callsByKind.merge(kind, 1, Integer::sum);
      return statistics.armedPickProbability(kind, target, occurrence, wasIdle);
    }
    double waitedSeconds = sinceTrapSet.nanos() / 1e9;
    return statistics.waitingPickProbability(kind, target, waitedSeconds);
  }

  /**
   * Whether the call is on the first file that this trap saw; half of the armed faults skip that
   * file. A node that rejoins nearly always stores the new term first. That write would get most of
   * the hits, and the catch-up that follows only a few.
   */
  private boolean isOnFirstFile(String kind) {
    String filePattern = SyscallStatistics.patternOf(kind);
    if (firstFilePattern.isEmpty()) {
      firstFilePattern = filePattern;
    }
    return filePattern.equals(firstFilePattern);
  }

  void release() {
    resumeCall.run();
  }

  void fail() {
    failCall.run();
  }

  private boolean targetsNthCall() {
    return target.kind().startsWith(CallPoint.NUMBERED_KIND_PREFIX);
  }

  /** Whether the fault is armed, and only delays the call. */
  private boolean isArmedDelay() {
    return target.timing() == CallPoint.Timing.ARMED && target.action() == CallPoint.Action.GO_ON;
  }
}
