package minos.recorded;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import minos.check.Validity;
import minos.model.Access;
import minos.model.Model;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a linearization that also keeps the order of each client's tied operations, which
 * other checkers take as concurrent. It is a depth-first search (Wing and Gong 1993) that never
 * visits a configuration twice.
 */
final class TiedOrderSearch<S> {
  private static final long CONFIGURATION_BYTES = 100;
  private static final int NONE = -1;

  private final Model<S> model;
  private final List<TiedCalls.Entry> calls;
  private final ValueSupply supply;

  /** The calls that have not taken effect yet, in the order of their invocations. */
  private final TreeSet<Integer> waiting = new TreeSet<>();

  private final Map<Integer, S> stateByKey = new HashMap<>();
  private final Map<S, Integer> stateIds = new HashMap<>();
  private final Set<Fingerprint> visited = new HashSet<>();
  private Fingerprint current = new Fingerprint(0, 0);
  private int knownLeft;

  /** Stands for a set of numbers; with 128 bits, two sets never have the same in practice. */
  private record Fingerprint(long high, long low) {
    Fingerprint toggle(long member) {
      return new Fingerprint(high ^ mix(2 * member), low ^ mix(2 * member + 1));
    }

    /** The output function of SplitMix64. */
    private static long mix(long number) {
      long bits = (number + 1) * 0x9e3779b97f4a7c15L;
      bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
      bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
      return bits ^ (bits >>> 31);
    }
  }

  /** A call that has taken effect, with what to restore and what to try if that was wrong. */
  private record Move<S>(
      int call, S before, Fingerprint configurationBefore, Iterator<Integer> alternatives) {}

  TiedOrderSearch(Model<S> model, List<TiedCalls.Entry> calls) {
    this.model = model;
    this.calls = calls;
    this.supply = new ValueSupply();
    for (int call = 0; call < calls.size(); call++) {
      if (!supply.isUseless(call)) {
        waiting.add(call);
        knownLeft += calls.get(call).call().known() ? 1 : 0;
      }
    }
  }

  /** Unknown if the time or the memory runs out. */
  Validity run(BooleanSupplier isTimedOut, long memoryBytes) {
    Deque<Move<S>> path = new ArrayDeque<>();
    Iterator<Integer> candidates = candidates();
    while (knownLeft > 0) {
      if (visited.size() * CONFIGURATION_BYTES > memoryBytes || isTimedOut.getAsBoolean()) {
        return Validity.UNKNOWN;
      }
      if (!candidates.hasNext()) {
        if (path.isEmpty()) {
          return Validity.INVALID;
        }
        Move<S> wrong = path.pop();
        undo(wrong);
        candidates = wrong.alternatives();
        continue;
      }
      int call = candidates.next();
      S before = stateOf(call);
      Optional<S> after = model.step(before, calls.get(call).call());
      if (after.isPresent()) {
        Move<S> move = new Move<>(call, before, current, candidates);
        if (apply(call, before, after.get()) && visited.add(current)) {
          path.push(move);
          candidates = candidates();
        } else {
          undo(move);
        }
      }
    }
    return Validity.VALID;
  }

  /** The calls that may come next, the most urgent first. A read that fits now never harms. */
  private Iterator<Integer> candidates() {
    List<Integer> found = new ArrayList<>();
    int firstDeadline = Integer.MAX_VALUE;
    for (int call : waiting) {
      TiedCalls.Entry entry = calls.get(call);
      if (entry.invoked() > firstDeadline) {
        break;
      }
      firstDeadline = Math.min(firstDeadline, entry.deadline());
      if (entry.previous() != NONE && waiting.contains(entry.previous())) {
        continue;
      }
      if (!entry.onlyReads()) {
        found.add(call);
      } else if (model.step(stateOf(call), entry.call()).isPresent()) {
        return List.of(call).iterator();
      }
    }
    found.sort(Comparator.comparingInt(call -> calls.get(call).deadline()));
    return found.iterator();
  }

  private S stateOf(int call) {
    return stateByKey.computeIfAbsent(calls.get(call).key(), unused -> model.initial());
  }

  /** Returns false if some waiting call can no longer get its result. */
  private boolean apply(int call, S before, S after) {
    int key = calls.get(call).key();
    waiting.remove(call);
    knownLeft -= calls.get(call).call().known() ? 1 : 0;
    stateByKey.put(key, after);
    current = current.toggle(call).toggle(stateNumber(key, before)).toggle(stateNumber(key, after));
    return supply.apply(call);
  }

  private void undo(Move<S> move) {
    waiting.add(move.call());
    knownLeft += calls.get(move.call()).call().known() ? 1 : 0;
    stateByKey.put(calls.get(move.call()).key(), move.before());
    current = move.configurationBefore();
    supply.undo(move.call());
  }

  /** A number for the state of an object that differs from those of all calls. */
  private long stateNumber(int key, S state) {
    return ((key + 1L) << 32) | stateIds.computeIfAbsent(state, unused -> stateIds.size());
  }

  /**
   * Tells the search at once if it overwrites a value that a waiting call must find, and that no
   * waiting call writes again. It knows nothing unless the objects are registers.
   */
  private final class ValueSupply {
    private final List<Access> accesses = new ArrayList<>();
    private final Map<Value, Users> counts = new HashMap<>();

    /** For each key, the values that were written so far, the latest first. */
    private final Map<Integer, Deque<Users>> writtenByKey = new HashMap<>();

    private boolean areAllAccesses = true;

    private record Value(int key, @Nullable Object value) {}

    private static final class Users {
      int waitingFinders;
      int waitingWriters;
      boolean mayBeFound;
    }

    ValueSupply() {
      boolean areRegisters = true;
      for (TiedCalls.Entry entry : calls) {
        Optional<Access> access = model.access(entry.call());
        areAllAccesses &= access.isPresent();
        areRegisters &= access.isPresent() || entry.onlyReads();
        accesses.add(access.orElse(Access.NONE));
      }
      if (!areRegisters) {
        Collections.fill(accesses, Access.NONE);
      }
      for (int call = 0; call < calls.size(); call++) {
        count(call, 1);
      }
    }

    /** Whether the call has an unknown outcome, and writes a value that nobody finds. */
    boolean isUseless(int call) {
      Access access = accesses.get(call);
      return areAllAccesses
          && !calls.get(call).call().known()
          && !usersOf(call, access.left()).mayBeFound;
    }

    /** Records that the call has taken effect; returns false if it overwrote a value too early. */
    boolean apply(int call) {
      count(call, -1);
      if (!accesses.get(call).leaves()) {
        return true;
      }
      Users overwritten = written(call).peek();
      Users left = usersOf(call, accesses.get(call).left());
      written(call).push(left);
      return overwritten == null
          || overwritten.equals(left)
          || overwritten.waitingFinders == 0
          || overwritten.waitingWriters > 0;
    }

    void undo(int call) {
      count(call, 1);
      if (accesses.get(call).leaves()) {
        written(call).pop();
      }
    }

    private void count(int call, int change) {
      Access access = accesses.get(call);
      if (access.finds()) {
        Users found = usersOf(call, access.found());
        found.mayBeFound = true;
        found.waitingFinders += calls.get(call).call().known() ? change : 0;
      }
      if (access.leaves()) {
        usersOf(call, access.left()).waitingWriters += change;
      }
    }

    private Users usersOf(int call, @Nullable Object value) {
      return counts.computeIfAbsent(new Value(calls.get(call).key(), value), unused -> new Users());
    }

    private Deque<Users> written(int call) {
      return writtenByKey.computeIfAbsent(calls.get(call).key(), unused -> new ArrayDeque<>());
    }
  }
}
