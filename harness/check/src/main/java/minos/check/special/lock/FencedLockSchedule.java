package minos.check.special.lock;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import minos.check.calls.Calls;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.lock.FencedLockAlgorithm.Role;
import org.jspecify.annotations.Nullable;

/**
 * Linearizes the calls on a lock with fencing tokens, ignoring all events after {@code lastRank}.
 *
 * <p>Each observed token identifies one hold (an acquire-release period), and holds occur in token
 * order. The algorithm scans the events and changes the lock only when a call must return. Events
 * are identified by their position, or rank, as in {@code at} and {@code now}.
 *
 * <p>A release that passes no token can end any hold. These releases are used in return order,
 * crashed releases last. A call counts as crashed if it has not returned by the last event. If a
 * returning release fits no known hold, it is paired with a crashed acquire. This is a last resort,
 * since that acquire may be needed later.
 *
 * <p>Reads may prove that a token is held throughout an interval. Other calls that return in the
 * interval must take effect before it. Calls that begin in it take effect after it.
 */
final class FencedLockSchedule {
  private static final int NO_CALL = SpecializedAlgorithm.NO_CALL;
  private static final int NO_TOKEN = NO_CALL;
  private static final int FAILED = -1;

  private final FencedLockAlgorithm lock;
  private final LockTokens tokens;
  private final Calls calls;
  private final int lastRank;

  /**
   * Whether a tokenless release may replace a crashed release with a token regardless of timing,
   * and known holds use up no crashed acquires. This may accept invalid histories, but never
   * rejects valid ones.
   */
  private final boolean isRelaxed;

  private final BitSet linearized = new BitSet();
  private final List<Integer> order = new ArrayList<>();

  /** Open calls that found the lock free. */
  private final List<Integer> unlockedReads = new ArrayList<>();

  /** Open tokenless releases, in return order. */
  private final PriorityQueue<Integer> tokenlessReleases;

  private final ArrayDeque<Integer> crashedTokenlessReleases = new ArrayDeque<>();
  private final ArrayDeque<Integer> crashedAcquires = new ArrayDeque<>();

  /** How many crashed acquires have begun, including those already linearized. */
  private int crashedAcquireCount;

  /**
   * The crashed releases with a token that were used to end a hold; a tokenless release can take
   * the place of one later. Maps the position of each in {@link #order} to the event at which it
   * was used.
   */
  private final TreeMap<Integer, Integer> replaceableReleases = new TreeMap<>();

  /** The index of the current or most recent hold; -1 before the first. */
  private int currentHold = -1;

  private boolean isHeld;

  private FencedLockSchedule(
      FencedLockAlgorithm lock, LockTokens tokens, int lastRank, boolean isRelaxed) {
    this.lock = lock;
    this.tokens = tokens;
    this.lastRank = lastRank;
    this.isRelaxed = isRelaxed;
    calls = lock.calls();
    tokenlessReleases = new PriorityQueue<>(Comparator.comparingInt(this::returned));
  }

  /**
   * Returns a linearization; empty if there is none.
   *
   * @param lastRank the position of the last event to consider
   * @param isRelaxed whether to return a possibly wrong order in inconclusive cases
   */
  static Optional<int[]> order(FencedLockAlgorithm lock, int lastRank, boolean isRelaxed) {
    return LockTokens.of(lock, lastRank)
        .flatMap(tokens -> new FencedLockSchedule(lock, tokens, lastRank, isRelaxed).order());
  }

  private Optional<int[]> order() {
    for (int at = 0; at <= lastRank; at++) {
      int call = calls.callAt(at);
      if (calls.isInvocationAt(at)) {
        onInvoke(call);
      } else {
        int lastProcessed = onReturn(call, at);
        if (lastProcessed == FAILED) {
          return Optional.empty();
        }
        at = lastProcessed;
      }
    }
    if (isHeld) {
      order.addAll(tokens.reads.get(currentToken()));
    }
    return Optional.of(order.stream().mapToInt(call -> call).toArray());
  }

  private int currentToken() {
    return tokens.tokenByHold[currentHold];
  }

  private int returned(int call) {
    return calls.returned()[call] <= lastRank ? calls.returned()[call] : Calls.NEVER;
  }

  private boolean isCrashed(int call) {
    return returned(call) == Calls.NEVER;
  }

  private void onInvoke(int call) {
    boolean isCrashed = isCrashed(call);
    switch (lock.role()[call]) {
      case ACQUIRE -> {
        if (isCrashed) {
          crashedAcquires.add(call);
          crashedAcquireCount++;
        }
      }
      case RELEASE -> {
        if (lock.token()[call] == NO_TOKEN) {
          (isCrashed ? crashedTokenlessReleases : tokenlessReleases).add(call);
        }
      }
      case READ -> {
        if (!isCrashed && lock.token()[call] == NO_TOKEN) {
          unlockedReads.add(call);
          applyUnlockedReads();
        }
      }
    }
  }

  private void applyUnlockedReads() {
    if (!isHeld) {
      unlockedReads.forEach(this::linearize);
      unlockedReads.clear();
    }
  }

  private void linearize(int call) {
    linearized.set(call);
    order.add(call);
  }

  /**
   * Linearizes a returning call if needed.
   *
   * @return the last event processed; {@link #FAILED} if the call cannot be linearized
   */
  private int onReturn(int call, int at) {
    int token = lock.token()[call];
    if (linearized.get(call)) {
      return at;
    }
    if (token == NO_TOKEN) { // A read that found the lock free, or a tokenless release.
      boolean isDone =
          lock.role()[call] == Role.READ ? tryRelease(at) : tryTokenlessRelease(call, at);
      return isDone ? at : FAILED;
    }
    boolean isRelease = lock.role()[call] == Role.RELEASE;
    int heldUntil = at;
    if (tokens.holdByToken[token] > currentHold) {
      // The token's hold must begin now, and last until the last call with that token has begun.
      heldUntil = Math.max(at, tokens.lastInvocation[token]);
      boolean endsHoldTooEarly = isRelease && heldUntil > at;
      if (endsHoldTooEarly
          || !tryReleasesEarly(at, heldUntil)
          || !tryAdvanceToHold(tokens.holdByToken[token], at)
          || !tryProcessWhileHeld(at + 1, heldUntil)) {
        return FAILED;
      }
    }
    if (!isRelease || linearized.get(call)) {
      return heldUntil;
    }
    return tokens.holdByToken[token] == currentHold && tryRelease(heldUntil) ? heldUntil : FAILED;
  }

  /**
   * Processes the events in {@code [from, to]}; false if a return there needs the lock to change.
   */
  private boolean tryProcessWhileHeld(int from, int to) {
    for (int at = from; at <= to; at++) {
      int call = calls.callAt(at);
      if (calls.isInvocationAt(at)) {
        onInvoke(call);
      } else if (!linearized.get(call) && !belongsToStartedHold(call)) {
        return false;
      }
    }
    return true;
  }

  /** Whether a call is an acquire or read of the current token or an earlier one. */
  private boolean belongsToStartedHold(int call) {
    int token = lock.token()[call];
    return token != NO_TOKEN
        && tokens.holdByToken[token] <= currentHold
        && lock.role()[call] != Role.RELEASE;
  }

  /**
   * The lock will be held throughout {@code (at, to]}, so tokenless releases that return there must
   * take effect now; false if one cannot.
   */
  private boolean tryReleasesEarly(int at, int to) {
    for (int later = at + 1; later <= to; later++) {
      int call = calls.callAt(later);
      boolean isDueTokenlessRelease =
          calls.isReturnAt(later)
              && lock.role()[call] == Role.RELEASE
              && lock.token()[call] == NO_TOKEN
              && !linearized.get(call);
      if (isDueTokenlessRelease && (calls.invoked()[call] > at || !tryTokenlessRelease(call, at))) {
        return false;
      }
    }
    return true;
  }

  /** Completes all earlier holds and starts the target hold; false if that is impossible. */
  private boolean tryAdvanceToHold(int targetHold, int now) {
    int crashedAcquiresNeeded = tokens.crashedAcquiresNeededByHold[targetHold];
    if (crashedAcquiresNeeded > crashedAcquireCount) {
      return false;
    }
    while (currentHold < targetHold) {
      if (!tryRelease(now)) {
        return false;
      }
      boolean nextHoldMustEnd = currentHold + 1 < targetHold;
      if (nextHoldMustEnd && !mayHoldEnd(currentHold + 1, now)) {
        return false;
      }
      if (!tryAcquireNext(now)) {
        return false;
      }
    }
    return true;
  }

  /** Whether all calls with this hold's token have begun, so that the hold may end. */
  private boolean mayHoldEnd(int hold, int now) {
    return tokens.lastInvocation[tokens.tokenByHold[hold]] <= now;
  }

  private boolean tryAcquireNext(int now) {
    int call = tokens.acquire[tokens.tokenByHold[currentHold + 1]];
    // A token that no completed acquire returned must have gone to a crashed acquire.
    boolean canAcquire =
        call == NO_CALL ? (isRelaxed || !crashedAcquires.isEmpty()) : calls.invoked()[call] <= now;
    if (!canAcquire) {
      return false;
    }
    if (call != NO_CALL) {
      linearize(call);
    } else if (!isRelaxed) {
      linearize(crashedAcquires.remove());
    }
    currentHold++;
    isHeld = true;
    return true;
  }

  /** Frees the lock if it is held; false if no release is available. */
  private boolean tryRelease(int now) {
    if (!isHeld) {
      return true;
    }
    if (tryReleaseByToken(now)) {
      return true;
    }
    while (!tokenlessReleases.isEmpty() && linearized.get(tokenlessReleases.peek())) {
      tokenlessReleases.remove();
    }
    Integer release =
        tokenlessReleases.isEmpty() ? crashedTokenlessReleases.poll() : tokenlessReleases.remove();
    if (release != null) {
      releaseWith(release);
    }
    return release != null;
  }

  /** Frees the lock with a release that carries the current token; false if there is none. */
  private boolean tryReleaseByToken(int now) {
    int tokenRelease = tokens.release[currentToken()];
    boolean hasBegun = tokenRelease != NO_CALL && calls.invoked()[tokenRelease] <= now;
    if (hasBegun) {
      if (isCrashed(tokenRelease)) {
        int positionAfterReads = order.size() + tokens.reads.get(currentToken()).size();
        replaceableReleases.put(positionAfterReads, now);
      }
      releaseWith(tokenRelease);
    }
    return hasBegun;
  }

  private void releaseWith(int call) {
    order.addAll(tokens.reads.get(currentToken()));
    linearize(call);
    isHeld = false;
    applyUnlockedReads();
  }

  /** Linearizes a returning tokenless release; false if that is impossible. */
  private boolean tryTokenlessRelease(int call, int now) {
    // Go through the holds that can end now, until one has no release of its own.
    boolean mayUseCrashedAcquire = true;
    while (isHeld || (canCompleteNextHold(now, mayUseCrashedAcquire) && tryAcquireNext(now))) {
      if (tokens.acquire[currentToken()] == NO_CALL) {
        mayUseCrashedAcquire = false;
      }
      if (!tryReleaseByToken(now)) {
        releaseWith(call);
        return true;
      }
    }
    // No known hold is left. Replace a crashed release, or else end a crashed acquire's hold.
    Map.@Nullable Entry<Integer, Integer> replaced = firstReplaceable(call);
    if (replaced != null) {
      order.set(replaced.getKey(), call);
      replaceableReleases.remove(replaced.getKey());
    } else if (crashedAcquires.isEmpty()) {
      return false;
    } else {
      linearize(crashedAcquires.remove());
      linearize(call);
    }
    linearized.set(call);
    return true;
  }

  /**
   * Whether the next known hold can start and end now. Also false if pairing the returning
   * tokenless release with a hold that nobody observed would use up fewer crashed acquires.
   */
  private boolean canCompleteNextHold(int now, boolean mayUseCrashedAcquire) {
    if (currentHold + 1 == tokens.holdCount || !mayHoldEnd(currentHold + 1, now)) {
      return false;
    }
    int token = tokens.tokenByHold[currentHold + 1];
    boolean hasOwnRelease = tokens.release[token] != NO_CALL && !isCrashed(tokens.release[token]);
    return isRelaxed
        || tokens.acquire[token] != NO_CALL
        || (mayUseCrashedAcquire && !hasOwnRelease);
  }

  /** The first crashed release that the given release can replace; null if none. */
  private Map.@Nullable Entry<Integer, Integer> firstReplaceable(int call) {
    for (Map.Entry<Integer, Integer> entry : replaceableReleases.entrySet()) {
      int usedAt = entry.getValue();
      if (isRelaxed || usedAt > calls.invoked()[call]) {
        return entry;
      }
    }
    return null;
  }
}
