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
import minos.check.special.lock.FencedLockAlgorithm.FencedLockCalls;
import minos.check.special.lock.FencedLockAlgorithm.FencedLockCalls.Role;
import org.jspecify.annotations.Nullable;

/**
 * Finds an order of the calls on a lock with fencing tokens, up to an event.
 *
 * <p>Goes through the events and changes the lock only when a call must return. Each token that
 * some client learned represents one hold of the lock, and the holds follow each other in the order
 * of their tokens. A release that names no token can end any hold. Such releases are used in the
 * order of their returns, and those of unknown outcome last. If a release must return and the lock
 * cannot be held with the next token, an acquire of unknown outcome had held it. That is the last
 * resort, since such an acquire can also serve later.
 *
 * <p>If reads show that a token is held throughout an interval, nothing else can happen in it. So
 * calls that return in the interval must take effect before it, and calls that begin in it only
 * after it.
 */
final class FencedLockSchedule {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  private final FencedLockCalls lockCalls;
  private final LockTokens tokens;
  private final Calls calls;
  private final int last;

  /**
   * Whether the rules are relaxed: any release without a token may replace a token's own release of
   * unknown outcome. An order may then be wrong, but if there is none, nothing explains the calls.
   */
  private final boolean isRelaxed;

  private final BitSet done = new BitSet();
  private final List<Integer> order = new ArrayList<>();

  /** Open calls that found the lock free. */
  private final List<Integer> freeReads = new ArrayList<>();

  /** Open releases that name no token; the first to return comes first. */
  private final PriorityQueue<Integer> releases;

  private final ArrayDeque<Integer> unknownReleases = new ArrayDeque<>();
  private final ArrayDeque<Integer> unknownAcquires = new ArrayDeque<>();

  /** How many acquires of unknown outcome have begun. */
  private int unknownBegun;

  /**
   * The used releases of unknown outcome that name their token: maps each one's position in the
   * order to the event before which it took effect.
   */
  private final TreeMap<Integer, Integer> replaceable = new TreeMap<>();

  /** Index of the token that the lock has, or had last; -1 before the first. */
  private int current = -1;

  private boolean isHeld;

  private FencedLockSchedule(
      FencedLockCalls lockCalls, LockTokens tokens, int last, boolean isRelaxed) {
    this.lockCalls = lockCalls;
    this.tokens = tokens;
    this.last = last;
    this.isRelaxed = isRelaxed;
    calls = lockCalls.calls();
    releases = new PriorityQueue<>(Comparator.comparingInt(this::returned));
  }

  /**
   * Returns an order that explains the calls; empty if there is none.
   *
   * @param last the rank of the last visible event
   * @param isRelaxed whether to return an order in doubtful cases, although it may be wrong
   */
  static Optional<int[]> order(FencedLockCalls lockCalls, int last, boolean isRelaxed) {
    return LockTokens.of(lockCalls, last)
        .flatMap(tokens -> new FencedLockSchedule(lockCalls, tokens, last, isRelaxed).order());
  }

  private Optional<int[]> order() {
    for (int at = 0; at <= last; at++) {
      int call = calls.events()[at] >> 1;
      if ((calls.events()[at] & 1) == 0) {
        begin(call);
      } else {
        at = finish(call, at);
        if (at == NONE) {
          return Optional.empty();
        }
      }
    }
    if (isHeld) {
      order.addAll(tokens.reads.get(tokens.held[current]));
    }
    return Optional.of(order.stream().mapToInt(call -> call).toArray());
  }

  private int returned(int call) {
    return calls.returned()[call] <= last ? calls.returned()[call] : Calls.NEVER;
  }

  private boolean isUnknown(int call) {
    return returned(call) == Calls.NEVER;
  }

  private void begin(int call) {
    boolean isUnknown = isUnknown(call);
    switch (lockCalls.role()[call]) {
      case ACQUIRE -> {
        if (isUnknown) {
          unknownAcquires.add(call);
          unknownBegun++;
        }
      }
      case RELEASE -> {
        if (lockCalls.token()[call] == NONE) {
          (isUnknown ? unknownReleases : releases).add(call);
        }
      }
      case READ -> {
        if (!isUnknown && lockCalls.token()[call] == NONE) {
          freeReads.add(call);
          performFreeReads();
        }
      }
    }
  }

  private void performFreeReads() {
    if (!isHeld) {
      freeReads.forEach(this::perform);
      freeReads.clear();
    }
  }

  private void perform(int call) {
    done.set(call);
    order.add(call);
  }

  /**
   * Makes sure that a call is done when it returns.
   *
   * @return the event up to which all is done; {@link #NONE} if the call cannot be done
   */
  private int finish(int call, int at) {
    int token = lockCalls.token()[call];
    if (done.get(call)) {
      return at;
    }
    if (token == NONE) {
      boolean isDone =
          lockCalls.role()[call] == Role.READ ? tryRelease(at) : useTokenlessRelease(call, at);
      return isDone ? at : NONE;
    }
    boolean isRelease = lockCalls.role()[call] == Role.RELEASE;
    int to = at;
    if (tokens.heldIndex[token] > current) {
      to = Math.max(at, tokens.lastInvocation[token]);
      if ((isRelease && to > at)
          || !finishBefore(at, to)
          || !advance(tokens.heldIndex[token], at)) {
        return NONE;
      }
      for (int skipped = at + 1; skipped <= to; skipped++) {
        int other = calls.events()[skipped] >> 1;
        if ((calls.events()[skipped] & 1) == 0) {
          begin(other);
        } else if (!done.get(other) && !isCovered(other)) {
          return NONE;
        }
      }
    }
    return !isRelease || done.get(call) || (tokens.heldIndex[token] == current && tryRelease(to))
        ? to
        : NONE;
  }

  /** Whether a call is an acquire or read of the current token or an earlier one. */
  private boolean isCovered(int call) {
    int token = lockCalls.token()[call];
    return token != NONE
        && tokens.heldIndex[token] <= current
        && lockCalls.role()[call] != Role.RELEASE;
  }

  /**
   * Uses all releases that return during some time, since the lock is held throughout that time.
   */
  private boolean finishBefore(int at, int to) {
    for (int skipped = at + 1; skipped <= to; skipped++) {
      int call = calls.events()[skipped] >> 1;
      boolean mustBeUsed =
          (calls.events()[skipped] & 1) == 1
              && lockCalls.role()[call] == Role.RELEASE
              && lockCalls.token()[call] == NONE
              && !done.get(call);
      if (mustBeUsed && (calls.invoked()[call] > at || !useTokenlessRelease(call, at))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Advances the lock through all smaller tokens until it is held with the given token; false if
   * that is impossible.
   */
  private boolean advance(int to, int now) {
    if (tokens.unacquired[to] > unknownBegun) {
      return false;
    }
    while (current < to) {
      if ((isHeld && !tryRelease(now)) || (current + 1 < to && !mayHoldEnd(current + 1, now))) {
        return false;
      }
      if (!acquireNext(now)) {
        return false;
      }
    }
    return true;
  }

  /** Whether all calls that name a token have begun, so that its hold may end. */
  private boolean mayHoldEnd(int index, int now) {
    return tokens.lastInvocation[tokens.held[index]] <= now;
  }

  private boolean acquireNext(int now) {
    int call = tokens.acquire[tokens.held[current + 1]];
    if (call != NONE ? calls.invoked()[call] > now : unknownAcquires.isEmpty() && !isRelaxed) {
      return false;
    }
    if (call != NONE) {
      perform(call);
    } else if (!isRelaxed) {
      perform(unknownAcquires.remove());
    }
    current++;
    isHeld = true;
    return true;
  }

  /** Frees the lock if it is held; false if there is no release for that. */
  private boolean tryRelease(int now) {
    if (!isHeld) {
      return true;
    }
    if (tryReleaseByToken(now)) {
      return true;
    }
    while (!releases.isEmpty() && done.get(releases.peek())) {
      releases.remove();
    }
    Integer other = releases.isEmpty() ? unknownReleases.poll() : releases.remove();
    if (other != null) {
      releaseWith(other);
    }
    return other != null;
  }

  /** Frees the lock by the release that names its token; false if there is none. */
  private boolean tryReleaseByToken(int now) {
    int tokenRelease = tokens.release[tokens.held[current]];
    boolean hasBegun = tokenRelease != NONE && calls.invoked()[tokenRelease] <= now;
    if (hasBegun) {
      if (isUnknown(tokenRelease)) {
        replaceable.put(order.size() + tokens.reads.get(tokens.held[current]).size(), now);
      }
      releaseWith(tokenRelease);
    }
    return hasBegun;
  }

  private void releaseWith(int call) {
    order.addAll(tokens.reads.get(tokens.held[current]));
    perform(call);
    isHeld = false;
    performFreeReads();
  }

  /** Uses a release that is about to return and names no token. */
  private boolean useTokenlessRelease(int call, int now) {
    boolean mayUseUnknownAcquire = true;
    while (isHeld || (canPassNextToken(now, mayUseUnknownAcquire) && acquireNext(now))) {
      mayUseUnknownAcquire &= tokens.acquire[tokens.held[current]] != NONE;
      if (!tryReleaseByToken(now)) {
        releaseWith(call);
        return true;
      }
    }
    Map.@Nullable Entry<Integer, Integer> other = firstReplaceable(call);
    if (other != null) {
      order.set(other.getKey(), call);
      replaceable.remove(other.getKey());
    } else if (unknownAcquires.isEmpty()) {
      return false;
    } else {
      perform(unknownAcquires.remove());
      perform(call);
    }
    done.set(call);
    return true;
  }

  /**
   * Whether the lock can be acquired with the next token and released now. That must not need more
   * acquires of unknown outcome than releasing a hold with an unknown token would.
   */
  private boolean canPassNextToken(int now, boolean mayUseUnknownAcquire) {
    if (current + 1 == tokens.heldCount || !mayHoldEnd(current + 1, now)) {
      return false;
    }
    int token = tokens.held[current + 1];
    boolean hasOwnRelease = tokens.release[token] != NONE && !isUnknown(tokens.release[token]);
    return isRelaxed || tokens.acquire[token] != NONE || (mayUseUnknownAcquire && !hasOwnRelease);
  }

  /** The first release that this one can replace; null if there is none. */
  private Map.@Nullable Entry<Integer, Integer> firstReplaceable(int call) {
    for (Map.Entry<Integer, Integer> entry : replaceable.entrySet()) {
      if (isRelaxed || entry.getValue() > calls.invoked()[call]) {
        return entry;
      }
    }
    return null;
  }
}
