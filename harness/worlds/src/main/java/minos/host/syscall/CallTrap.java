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

/** A fault that waits for its system call. Used under the lock of its supervisor. */
final class CallTrap {
  /**
   * The calls that can fail for lack of space. A failed sync may also lose data, which {@code
   * disk-fail} tests.
   */
  private static final Pattern NEEDS_SPACE =
      Pattern.compile("(write|allocate|create|rename|link) ");

  /** Completes when a thread has arrived at the call. */
  final CompletableFuture<SystemCalls.Hit> triggered = new CompletableFuture<>();

  /** Completes when the thread is held: at the chosen call, or at its next call. */
  final CompletableFuture<Boolean> held = new CompletableFuture<>();

  /** The kinds of calls seen while this trap was set; read without the lock. */
  final Set<String> seenKinds = new ConcurrentSkipListSet<>();

  private final CallPoint wanted;
  private final CallKinds kinds;
  private final RealTime clock = new RealTime();
  private final SplittableRandom random;
  private final Map<String, Integer> passedCalls = new HashMap<>();
  private int thread;
  private Runnable resumeCall = () -> {};
  private Runnable failCall = () -> {};

  CallTrap(CallPoint wanted, CallKinds kinds) {
    this.wanted = wanted;
    this.kinds = kinds;
    this.random = new SplittableRandom(wanted.kind().hashCode());
  }

  /**
   * Returns whether it holds a call.
   *
   * @param kind empty if the call is on no file of the data folder, such as a reply to a client
   * @param proceed lets the call take place
   * @param fail ends the call with an error instead
   */
  boolean tryHold(int caller, Optional<String> kind, String file, Runnable proceed, Runnable fail) {
    kind.ifPresent(seenKinds::add);
    if (!triggered.isDone() && kind.filter(this::shouldTrigger).isPresent()) {
      thread = caller;
      CallPoint point = wanted.withKind(kind.get());
      kinds.recordHit(point);
      triggered.complete(new SystemCalls.Hit(point, file));
      if (wanted.isAfter()) {
        return false;
      }
    }
    if (caller != thread) {
      return false;
    }
    resumeCall = proceed;
    failCall = fail;
    held.complete(true);
    return true;
  }

  private boolean shouldTrigger(String kind) {
    if (!wanted.kind().startsWith(CallPoint.ANY)) {
      return wanted.kind().equals(kind);
    }
    if (wanted.then() == CallPoint.Then.FAIL && !NEEDS_SPACE.matcher(kind).lookingAt()) {
      return false;
    }
    double probability =
        wanted.when() == CallPoint.When.ARMED
            ? kinds.armedChance(kind, wanted, passedCalls.merge(kind, 1, Integer::sum))
            : kinds.pickProbability(kind, wanted, clock.nanos() / 1e9);
    return random.nextDouble() < probability;
  }

  void release() {
    resumeCall.run();
  }

  void fail() {
    failCall.run();
  }
}
