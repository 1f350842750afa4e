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
 * some client learned stands for one time at which the lock was held, and these follow each other
 * in the order of the tokens. A release that names no token can end any of them. The one that
 * returns first is used first, and those of unknown outcome last. If a release must return and the
 * lock cannot be held with the next token, an acquire of unknown outcome had held it. That is the
 * last resort, since such an acquire can also serve later.
 *
 * <p>If reads show that a token is held for some time, nothing else can happen during that time. So
 * calls that return in it must be done before, and calls that begin in it can be done only after.
 */
final class FencedLockSchedule {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  private final FencedLockCalls all;
  private final LockTokens tokens;
  private final Calls calls;
  private final int last;

  /**
   * Whether a token's own release of unknown outcome leaves another release as if it had ended that
   * token's time, too. Then an order may not be correct, but if there is none, nothing explains the
   * calls.
   */
  private final boolean isGenerous;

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
   * Tokens' own releases of unknown outcome that were used, by their place in the order, with the
   * event before which they took effect.
   */
  private final TreeMap<Integer, Integer> replaceable = new TreeMap<>();

  /** Index of the token that the lock has, or had last; -1 before the first. */
  private int current = -1;

  private boolean isHeld;

  private FencedLockSchedule(FencedLockCalls all, LockTokens tokens, int last, boolean isGenerous) {
    this.all = all;
    this.tokens = tokens;
    this.last = last;
    this.isGenerous = isGenerous;
    calls = all.calls();
    releases = new PriorityQueue<>(Comparator.comparingInt(this::returned));
  }

  /**
   * Returns an order that explains the calls; empty if there is none.
   *
   * @param last the rank of the last visible event
   * @param isGenerous whether to find an order rather than none, if it is not sure that there is
   *     one
   */
  static Optional<int[]> order(FencedLockCalls all, int last, boolean isGenerous) {
    return LockTokens.of(all, last)
        .flatMap(tokens -> new FencedLockSchedule(all, tokens, last, isGenerous).order());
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
    switch (all.role()[call]) {
      case ACQUIRE -> {
        if (isUnknown) {
          unknownAcquires.add(call);
          unknownBegun++;
        }
      }
      case RELEASE -> {
        if (all.token()[call] == NONE) {
          (isUnknown ? unknownReleases : releases).add(call);
        }
      }
      case READ -> {
        if (!isUnknown && all.token()[call] == NONE) {
          freeReads.add(call);
          readFree();
        }
      }
    }
  }

  private void readFree() {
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
    int token = all.token()[call];
    if (done.get(call)) {
      return at;
    }
    if (token == NONE) {
      boolean isDone = all.role()[call] == Role.READ ? end(at) : use(call, at);
      return isDone ? at : NONE;
    }
    boolean isRelease = all.role()[call] == Role.RELEASE;
    int to = at;
    if (tokens.place[token] > current) {
      to = Math.max(at, tokens.begun[token]);
      if ((isRelease && to > at) || !finishBefore(at, to) || !advance(tokens.place[token], at)) {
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
    return !isRelease || done.get(call) || (tokens.place[token] == current && end(to)) ? to : NONE;
  }

  /** Whether a call is one of a token that the lock has, or had before. */
  private boolean isCovered(int call) {
    int token = all.token()[call];
    return token != NONE && tokens.place[token] <= current && all.role()[call] != Role.RELEASE;
  }

  /**
   * Uses all releases that return during some time, since the lock is held throughout that time.
   */
  private boolean finishBefore(int at, int to) {
    for (int skipped = at + 1; skipped <= to; skipped++) {
      int call = calls.events()[skipped] >> 1;
      boolean mustBeUsed =
          (calls.events()[skipped] & 1) == 1
              && all.role()[call] == Role.RELEASE
              && all.token()[call] == NONE
              && !done.get(call);
      if (mustBeUsed && (calls.invoked()[call] > at || !use(call, at))) {
        return false;
      }
    }
    return true;
  }

  /** Lets the lock be held with a token, after all smaller ones. */
  private boolean advance(int to, int now) {
    if (tokens.unacquired[to] > unknownBegun) {
      return false;
    }
    while (current < to) {
      if ((isHeld && !end(now)) || (current + 1 < to && !isOver(current + 1, now))) {
        return false;
      }
      if (!acquireNext(now)) {
        return false;
      }
    }
    return true;
  }

  /** Whether all calls that name a token have begun, so that its time may be over. */
  private boolean isOver(int index, int now) {
    return tokens.begun[tokens.held[index]] <= now;
  }

  private boolean acquireNext(int now) {
    int call = tokens.acquire[tokens.held[current + 1]];
    if (call != NONE ? calls.invoked()[call] > now : unknownAcquires.isEmpty() && !isGenerous) {
      return false;
    }
    if (call != NONE) {
      perform(call);
    } else if (!isGenerous) {
      perform(unknownAcquires.remove());
    }
    current++;
    isHeld = true;
    return true;
  }

  /** Frees the lock if it is held; false if there is no release for that. */
  private boolean end(int now) {
    if (!isHeld) {
      return true;
    }
    if (endByOwn(now)) {
      return true;
    }
    while (!releases.isEmpty() && done.get(releases.peek())) {
      releases.remove();
    }
    Integer other = releases.isEmpty() ? unknownReleases.poll() : releases.remove();
    if (other != null) {
      endBy(other);
    }
    return other != null;
  }

  /** Frees the lock by the release that names its token; false if there is none. */
  private boolean endByOwn(int now) {
    int own = tokens.release[tokens.held[current]];
    boolean hasBegun = own != NONE && calls.invoked()[own] <= now;
    if (hasBegun) {
      if (isUnknown(own)) {
        replaceable.put(order.size() + tokens.reads.get(tokens.held[current]).size(), now);
      }
      endBy(own);
    }
    return hasBegun;
  }

  private void endBy(int call) {
    order.addAll(tokens.reads.get(tokens.held[current]));
    perform(call);
    isHeld = false;
    readFree();
  }

  /** Uses a release that is about to return and names no token. */
  private boolean use(int call, int now) {
    boolean mayPay = true;
    while (isHeld || (canFollow(now, mayPay) && acquireNext(now))) {
      mayPay &= tokens.acquire[tokens.held[current]] != NONE;
      if (!endByOwn(now)) {
        endBy(call);
        return true;
      }
    }
    Map.@Nullable Entry<Integer, Integer> other = replaced(call);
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
   * Whether the lock can be held with the next token now, and free again, without using more
   * acquires of unknown outcome than if the release ended the time of a token that nobody knows.
   */
  private boolean canFollow(int now, boolean mayPay) {
    if (current + 1 == tokens.heldCount || !isOver(current + 1, now)) {
      return false;
    }
    int token = tokens.held[current + 1];
    boolean endsItself = tokens.release[token] != NONE && !isUnknown(tokens.release[token]);
    return isGenerous || tokens.acquire[token] != NONE || (mayPay && !endsItself);
  }

  /** The first release that this one can replace; null if there is none. */
  private Map.@Nullable Entry<Integer, Integer> replaced(int call) {
    for (Map.Entry<Integer, Integer> entry : replaceable.entrySet()) {
      if (isGenerous || entry.getValue() > calls.invoked()[call]) {
        return entry;
      }
    }
    return null;
  }
}
