package minos.host.syscall;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.ErrorPath;
import minos.cluster.SystemCalls;
import minos.time.RealTime;

/**
 * Waits for a fault's target system call, and blocks the calling thread. Guarded by the lock of the
 * {@link Supervisor}.
 *
 * <p>A call's <em>kind</em> is its name, file pattern and preceding call: {@code fsync *.wal after
 * write}. The target is a call of a fixed kind, the n-th call, or left open. A fault either waits a
 * few seconds for it, or is <em>armed</em>: its trap stays set while later faults proceed. A
 * <em>hit</em> is a call that triggered a trap.
 */
final class CallTrap {
  /**
   * Matches a UUID in a file pattern of version 0.4.0, such as {@code *-a*-*f-*-*}. That version
   * replaced only the UUID's numbers with {@code *}, not the whole UUID.
   */
  private static final Pattern PARTLY_MASKED_UUID = Pattern.compile("\\*(-[*a-f]{1,4}){3}-\\*");

  /** From this many calls on, a fault can afford to let some of a kind pass. */
  private static final int FREQUENT_CALLS = 20;

  private static final long IDLE_NANOS = 1_000_000_000;

  /** Completes when a thread makes the target call. */
  final CompletableFuture<SystemCalls.Hit> triggered = new CompletableFuture<>();

  /** Completes when the thread is held: at the chosen call, or at its next call. */
  final CompletableFuture<Boolean> held = new CompletableFuture<>();

  /** The kinds of calls seen while this trap was set; read without the lock. */
  final Set<String> seenKinds = new ConcurrentSkipListSet<>();

  private final CallPoint target;
  private final SyscallStatistics statistics;
  private final SeenPoints points;
  private final DuePoints duePoints;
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
  private Optional<Call> heldCall = Optional.empty();

  /** Whether the fault still waits for the best call; afterwards, any possible one will do. */
  private volatile boolean isChoosy = true;

  /** An intercepted call, whose thread is blocked. */
  interface Call {
    void proceed();

    /** Whether this very call can get the answer, if calls of its kind can. */
    default boolean allows(CallPoint.Action action) {
      return true;
    }

    /** Whether the answer would leave nothing behind that a later call does not make up for. */
    default boolean isHarmless(CallPoint.Action action) {
      return false;
    }

    /** Fails the call, or makes a part of it. */
    default void answer(CallPoint.Action action) throws IOException {}
  }

  CallTrap(CallPoint target, SyscallStatistics statistics, SeenPoints points) {
    this.target = target;
    this.statistics = statistics;
    this.points = points;
    this.random = new SplittableRandom(target.kind().hashCode());
    this.duePoints = new DuePoints(target, points, statistics);
    this.skipsFirstFile =
        target.timing() == CallPoint.Timing.ARMED
            && statistics.hasManyFiles()
            && random.nextBoolean();
  }

  /**
   * Handles an intercepted call, and returns whether it is now held (blocked).
   *
   * @param kind empty if the call touches no data file, such as a reply to a client
   */
  boolean tryHold(int callerThread, Optional<String> kind, String file, Call call) {
    kind.ifPresent(this::recordCall);
    if (!triggered.isDone()
        && kind.isPresent()
        && isTarget(kind.get())
        && suits(kind.get(), call)) {
      trappedThread = callerThread;
      CallPoint point = target.withKind(kind.get());
      // Random targets avoid the kinds with many hits. Faults at the n-th call often strike a
      // follower that is catching up, so counting their hits would steer random targets away
      // from the calls of a catch-up.
      if (!targetsNthCall()) {
        statistics.recordHit(point.kind());
        ErrorPath.of(point).ifPresent(path -> points.counts().addHits(path, 1));
      }
      triggered.complete(new SystemCalls.Hit(point, file));
      if (target.isAfterCall()) {
        return false; // let this call run, and hold the thread's next call
      }
    }
    if (callerThread != trappedThread) {
      return false;
    }
    heldCall = Optional.of(call);
    held.complete(true);
    return true;
  }

  private void recordCall(String kind) {
    callCount++;
    seenKinds.add(kind);
    wasIdle |= sinceTrapSet.nanos() - lastCallNanos > IDLE_NANOS;
    lastCallNanos = sinceTrapSet.nanos();
  }

  private boolean suits(String kind, Call call) {
    boolean comesAgain = statistics.callCount(kind) >= FREQUENT_CALLS || duePoints.awaitsBusiest();
    // What a busy server wrote before the trap was set counts as synced; see DecodedCallCache.
    boolean losesNothing =
        target.action() == CallPoint.Action.POWER_LOSS && callCount == 1 && !targetsNthCall();
    boolean awaitsWorseCall =
        isChoosy && comesAgain && (losesNothing || call.isHarmless(target.action()));
    return !awaitsWorseCall && call.allows(target.action());
  }

  private boolean isTarget(String kind) {
    if (target.kind().equals(CallPoint.NEXT_WRITE)) {
      return kind.startsWith("write ");
    }
    if (target.kind().equals(CallPoint.REPEATED_WRITE)) {
      return CallPoint.isRepeatedWrite(kind);
    }
    if (targetsNthCall()) {
      return target.kind().equals(CallPoint.NUMBERED_KIND_PREFIX + callCount);
    }
    boolean hasFixedKind = !target.kind().startsWith(CallPoint.ANY_KIND_PREFIX);
    if (hasFixedKind) {
      return target.kind().equals(kind)
          || PARTLY_MASKED_UUID.matcher(target.kind()).replaceAll("*").equals(kind);
    }
    if (!points.allows(kind, target.action())) {
      return false;
    }
    if (target.timing() != CallPoint.Timing.ARMED) {
      return !isChoosy || duePoints.contains(kind);
    }
    if (wasIdle && isArmedDelay()) {
      return true; // this call probably begins an election or a catch-up, which the delay prolongs
    }
    if (skipsFirstFile && isOnFirstFile(kind)) {
      return false;
    }
    int occurrence = callsByKind.merge(kind, 1, Integer::sum);
    return random.nextDouble()
        < statistics.armedPickProbability(kind, this::hitsAt, occurrence, wasIdle);
  }

  /** How often faults have hit a kind. A hit with the answer of this fault counts twice. */
  private int hitsAt(String kind) {
    return Stream.concat(Stream.of(ErrorPath.Answer.values()), ErrorPath.Answer.of(target).stream())
        .mapToInt(answer -> points.counts().hits(new ErrorPath(kind, answer)))
        .sum();
  }

  /** Makes any possible call the target from now on. */
  void stopChoosing() {
    isChoosy = false;
  }

  /** Call this once, when the trap has triggered or is removed. */
  void countMisses() {
    boolean awaitedDuePoints =
        target.kind().startsWith(CallPoint.ANY_KIND_PREFIX)
            && target.timing() != CallPoint.Timing.ARMED;
    Optional<String> hitPoint =
        triggered.isDone() ? Optional.of(triggered.join().point().kind()) : Optional.empty();
    if (awaitedDuePoints && !isChoosy) {
      duePoints.countMisses(hitPoint);
    }
  }

  /**
   * Whether the call is on the first file that this trap saw; half of the armed faults skip that
   * file. A node that rejoins nearly always stores the new term first. That write would get most of
   * the hits, and the catch-up that follows only a few.
   */
  private boolean isOnFirstFile(String kind) {
    String filePattern = ErrorPath.filePatternOf(kind);
    if (firstFilePattern.isEmpty()) {
      firstFilePattern = filePattern;
    }
    return filePattern.equals(firstFilePattern);
  }

  void release() {
    heldCall.ifPresent(Call::proceed);
  }

  Optional<Call> heldCall() {
    return heldCall;
  }

  private boolean targetsNthCall() {
    return target.kind().startsWith(CallPoint.NUMBERED_KIND_PREFIX);
  }

  /** Whether the fault is armed, and only delays the call. */
  private boolean isArmedDelay() {
    return target.timing() == CallPoint.Timing.ARMED && target.action() == CallPoint.Action.GO_ON;
  }
}
