package minos.check.weaker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import minos.check.proof.Reason;
import minos.history.Columns;
import org.jspecify.annotations.Nullable;

/**
 * Finds a read that goes back behind what its client has already seen of an object. A session is a
 * process while it stays at one node. It reports only what is certain: a register goes back if its
 * older value was written before the write of the newer one began.
 */
final class SessionOrder {
  private static final Set<String> WRITES = Set.of("write", "put");

  private final Columns history;
  private final IntPredicate isRead;

  /** When the changes that may have left a value in a register began and ended. */
  private final Map<State, Span> sources = new HashMap<>();

  /** The counters that some client has tried to lower. */
  private final Set<Integer> lowered = new HashSet<>();

  private final Set<Integer> counters = new HashSet<>();

  private record State(int key, @Nullable Object value) {}

  /** By the numbers of events. */
  private record Span(int firstBegin, int lastEnd) {
    /** The initial value is there before anything begins. */
    static final Span INITIAL = new Span(-1, -1);

    Span and(Span other) {
      return new Span(Math.min(firstBegin, other.firstBegin), Math.max(lastEnd, other.lastEnd));
    }
  }

  /** A node, and the operations of a process there, by their object. */
  private record Session(String node, Map<Integer, List<Integer>> seen) {}

  SessionOrder(Columns history, IntPredicate isRead) {
    this.history = history;
    this.isRead = isRead;
    for (int op = 0; op < history.size(); op++) {
      int key = history.key(op);
      sources.putIfAbsent(new State(key, null), Span.INITIAL);
      if (f(op).equals("add")) {
        counters.add(key);
        if (argument(op) instanceof Long amount && amount < 0) {
          lowered.add(key);
        }
      } else if (!history.isFailed(op) && setsRegister(op)) {
        int end = history.isOk(op) ? history.completed(op) : Integer.MAX_VALUE;
        sources.merge(new State(key, state(op)), new Span(history.invoked(op), end), Span::and);
      }
    }
  }

  /** The first, as a sentence. */
  Optional<Reason> violation() {
    Map<Integer, Session> sessions = new HashMap<>();
    for (int op = 0; op < history.size(); op++) {
      if (!history.isOk(op)) {
        continue;
      }
      String node = String.valueOf(history.furtherFields(history.completed(op)).get("node"));
      Session session =
          sessions.merge(
              history.process(op),
              new Session(node, new HashMap<>()),
              (old, next) -> old.node.equals(node) ? old : next);
      List<Integer> seen = session.seen.computeIfAbsent(history.key(op), any -> new ArrayList<>());
      if (isRead.test(op)) {
        for (int before : seen) {
          if (goesBack(before, op)) {
            return Optional.of(sentence(before, op));
          }
        }
        seen.clear();
      }
      seen.add(op);
    }
    return Optional.empty();
  }

  private boolean goesBack(int before, int read) {
    int key = history.key(read);
    Object found = state(read);
    if (found instanceof List<?> elements) {
      return isRead.test(before)
          ? state(before) instanceof List<?> known && !new HashSet<>(elements).containsAll(known)
          : Set.of("add", "append").contains(f(before)) && !elements.contains(argument(before));
    }
    if (counters.contains(key)) {
      return !lowered.contains(key)
          && isRead.test(before)
          && state(before) instanceof Long known
          && found instanceof Long now
          && now < known;
    }
    Span older = sources.get(new State(key, found));
    Span newer = sources.get(new State(key, state(before)));
    return older != null
        && newer != null
        && (isRead.test(before) || setsRegister(before))
        && older.lastEnd < (isRead.test(before) ? newer.firstBegin : history.invoked(before));
  }

  private boolean setsRegister(int op) {
    return WRITES.contains(f(op)) || f(op).equals("cas") || f(op).equals("delete");
  }

  /** What a read has found, or a change of a register has left. */
  private @Nullable Object state(int op) {
    if (isRead.test(op)) {
      return history.values().get(history.result(op));
    }
    return f(op).equals("cas") && argument(op) instanceof List<?> pair
        ? pair.getLast()
        : WRITES.contains(f(op)) ? argument(op) : null;
  }

  private @Nullable Object argument(int op) {
    return history.values().get(history.argument(op));
  }

  private String f(int op) {
    return history.fAt(history.f(op));
  }

  private Reason sentence(int before, int read) {
    Object key = history.keyAt(history.key(read));
    return Reason.of("A client went back%s: %s found %s, although %s had %s %s.")
        .formatted(
            key == null ? "" : " at key " + key,
            describe(read),
            state(read),
            describe(before),
            isRead.test(before) ? "found" : "the newer value",
            isRead.test(before) || setsRegister(before) ? state(before) : argument(before));
  }

  private Reason describe(int op) {
    return Reason.naming(history.operation(op), f(op), "");
  }
}
