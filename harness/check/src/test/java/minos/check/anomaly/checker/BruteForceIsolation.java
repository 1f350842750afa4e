package minos.check.anomaly.checker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.Isolation.Level;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * Checks isolation levels by definition: tries all orders of commits, and all outcomes of
 * transactions of unknown outcome, and applies the commit test of the level to each transaction
 * (Crooks et al., "Seeing is believing", 2017). Slow, and independent of dependencies. The tests
 * compare the checkers with it.
 */
public final class BruteForceIsolation {
  private final Isolation isolation;
  private final boolean lists;
  private final @Nullable Object initial;
  private final boolean nilSaysNothing;

  /** Transactions that may have committed, and the writes of others. */
  private final List<TransactionScript.Act> acts;

  private final List<TransactionScript.Act> aborted;
  private final boolean[] committed;

  /** State of each key after each number of commits, and the transaction that committed last. */
  private final List<Map<Object, List<Object>>> states = new ArrayList<>(List.of(Map.of()));

  private final List<Integer> commits = new ArrayList<>();

  public BruteForceIsolation(
      TransactionScript play,
      Isolation isolation,
      @Nullable Object initial,
      boolean nilSaysNothing) {
    this.isolation = isolation;
    this.initial = initial;
    this.nilSaysNothing = nilSaysNothing;
    lists = play.areLists();
    acts = play.acts().stream().filter(act -> act.type() != Op.Type.FAIL).toList();
    aborted = play.acts().stream().filter(act -> act.type() == Op.Type.FAIL).toList();
    committed = new boolean[acts.size()];
  }

  public boolean exist() {
    boolean complete = true;
    for (int at = 0; at < committed.length; at++) {
      complete &= committed[at] || acts.get(at).type() == Op.Type.INFO;
    }
    if (complete && (isolation.level() != Level.READ_UNCOMMITTED || readsShowOneOrder())) {
      return true;
    }
    for (int at = 0; at < committed.length; at++) {
      if (!committed[at] && passes(acts.get(at))) {
        committed[at] = true;
        commits.add(at);
        states.add(after(states.getLast(), acts.get(at)));
        boolean found = exist();
        states.removeLast();
        commits.removeLast();
        committed[at] = false;
        if (found) {
          return true;
        }
      }
    }
    return false;
  }

  /** The commit test of the transaction that commits next. */
  private boolean passes(TransactionScript.Act act) {
    int now = states.size() - 1;
    return switch (isolation.level()) {
      case READ_UNCOMMITTED -> follows(act, now);
      case READ_COMMITTED -> follows(act, now) && readsCommitted(act);
      case CURSOR_STABILITY -> follows(act, now) && readsCommitted(act) && updatesLatest(act);
      case READ_ATOMIC, CAUSAL ->
          follows(act, now) && readsCommitted(act) && appendsLast(act) && seesSome(act);
      case PREFIX ->
          readsCommitted(act)
              && appendsLast(act)
              && IntStream.rangeClosed(0, now)
                  .anyMatch(snapshot -> follows(act, snapshot) && reads(act, snapshot));
      case SNAPSHOT_ISOLATION -> {
        for (int snapshot = 0; snapshot <= now; snapshot++) {
          if (follows(act, snapshot) && reads(act, snapshot) && !conflicts(act, snapshot)) {
            yield true;
          }
        }
        yield false;
      }
      case REPEATABLE_READ, SERIALIZABLE -> follows(act, now) && reads(act, now);
    };
  }

  /** Whether a state contains all transactions that must come before this one. */
  private boolean follows(TransactionScript.Act act, int state) {
    for (int at = 0; at < acts.size(); at++) {
      TransactionScript.Act other = acts.get(at);
      boolean isBefore = other.type() == Op.Type.OK && other.end() < act.begin();
      boolean counts =
          switch (isolation.order()) {
            case NONE -> false;
            case SESSION -> other.process() == act.process();
            case REALTIME -> true;
          };
      if (isBefore && counts && !commits.subList(0, state).contains(at)) {
        return false;
      }
    }
    return true;
  }

  /** Whether all reads found the same state, with the transaction's own writes. */
  private boolean reads(TransactionScript.Act act, int state) {
    return reads(act, states.get(state));
  }

  private boolean reads(TransactionScript.Act act, Map<Object, List<Object>> state) {
    Map<Object, List<Object>> mine = state;
    for (List<?> step : act.sequence()) {
      if (isRead(step)) {
        if (says(act, step) && !found(step).equals(held(mine, step.get(1)))) {
          return false;
        }
      } else {
        mine = with(mine, step);
      }
    }
    return true;
  }

  /**
   * Whether each read found a value that was committed at some time before, or one of the
   * transaction's own.
   */
  private boolean readsCommitted(TransactionScript.Act act) {
    List<List<?>> steps = act.sequence();
    for (int at = 0; at < steps.size(); at++) {
      List<?> step = steps.get(at);
      if (!isRead(step) || !says(act, step)) {
        continue;
      }
      List<Map<Object, List<Object>>> possible = new ArrayList<>(states);
      for (List<?> before : steps.subList(0, at)) {
        if (!isRead(before) && before.get(1).equals(step.get(1))) {
          possible.add(with(possible.getLast(), before));
        }
      }
      if (possible.stream().noneMatch(state -> held(state, step.get(1)).equals(found(step)))) {
        return false;
      }
    }
    return true;
  }

  /** Whether each list that the transaction read with its own appends is what its commit leaves. */
  private boolean appendsLast(TransactionScript.Act act) {
    Map<Object, List<Object>> mine = states.getLast();
    Set<Object> appended = new HashSet<>();
    for (List<?> step : lists ? act.sequence() : List.<List<?>>of()) {
      if (!isRead(step)) {
        mine = with(mine, step);
        appended.add(step.get(1));
      } else if (appended.contains(step.get(1))
          && says(act, step)
          && !found(step).equals(held(mine, step.get(1)))) {
        return false;
      }
    }
    return true;
  }

  /** Whether each read before the transaction's first write of a key found the latest value. */
  private boolean updatesLatest(TransactionScript.Act act) {
    return act.sequence().stream()
        .filter(step -> !isRead(step))
        .map(write -> write.get(1))
        .allMatch(key ->
            act.sequence().stream()
                .filter(step -> step.get(1).equals(key))
                .takeWhile(BruteForceIsolation::isRead)
                .allMatch(
                    read -> !says(act, read) || found(read).equals(held(states.getLast(), key))));
  }

  /**
   * Whether the transaction can have seen some of the committed ones, so that it read the state
   * that these make in their order (Cerone et al. 2015), and all later ones can have done so, too.
   */
  private boolean seesSome(TransactionScript.Act act) {
    List<TransactionScript.Act> order =
        Stream.concat(commits.stream().map(acts::get), Stream.of(act)).toList();
    return haveViews(order, new ArrayList<>());
  }

  /**
   * @param views for each of the first transactions of the order, a bit for each one that it sees
   */
  private boolean haveViews(List<TransactionScript.Act> order, List<Integer> views) {
    int next = views.size();
    if (next == order.size()) {
      return true;
    }
    for (int view = 0; view < 1 << next; view++) {
      if (isView(order, views, view)) {
        views.add(view);
        boolean fits = haveViews(order, views);
        views.removeLast();
        if (fits || isolation.level() == Level.READ_ATOMIC) {
          return fits;
        }
      }
    }
    return false;
  }

  private boolean isView(List<TransactionScript.Act> order, List<Integer> views, int view) {
    TransactionScript.Act act = order.get(views.size());
    Map<Object, List<Object>> state = Map.of();
    for (int at = 0; at < views.size(); at++) {
      boolean isSeen = (view >> at & 1) == 1;
      boolean isOwn =
          isolation.order() == Isolation.Order.SESSION && order.get(at).process() == act.process();
      if (isSeen ? isolation.level() == Level.CAUSAL && (views.get(at) & ~view) != 0 : isOwn) {
        return false;
      }
      state = isSeen ? after(state, order.get(at)) : state;
      // Equal elements must not hide that a list has lost some from its middle.
      for (List<?> step : lists && isSeen ? order.get(at).sequence() : List.<List<?>>of()) {
        boolean isReadLater =
            act.sequence().stream()
                .anyMatch(
                    read -> isRead(read) && says(act, read) && read.get(1).equals(step.get(1)));
        if (!isRead(step)
            && isReadLater
            && !held(state, step.get(1)).equals(held(states.get(at + 1), step.get(1)))) {
          return false;
        }
      }
    }
    return reads(act, state);
  }

  /** Whether another transaction wrote the same key after a state. */
  private boolean conflicts(TransactionScript.Act act, int state) {
    return commits.subList(state, commits.size()).stream()
        .flatMap(other -> acts.get(other).sequence().stream())
        .filter(step -> !isRead(step))
        .anyMatch(theirs ->
            act.sequence().stream()
                .anyMatch(mine -> !isRead(mine) && mine.get(1).equals(theirs.get(1))));
  }

  /**
   * Read uncommitted only forbids cycles of writes (Adya's G0): the committed appends in each read
   * are the first ones in the order of commits.
   */
  private boolean readsShowOneOrder() {
    for (TransactionScript.Act act : acts) {
      for (List<?> step : act.sequence()) {
        if (act.type() == Op.Type.OK && isRead(step) && says(act, step)) {
          List<Object> dirty = new ArrayList<>();
          Stream.concat(
                  aborted.stream(),
                  acts.stream().filter(one -> !lists || !committed[acts.indexOf(one)]))
              .flatMap(one -> one.sequence().stream())
              .filter(one -> !isRead(one) && one.get(1).equals(step.get(1)))
              .forEach(one -> dirty.add(one.get(2)));
          boolean fits =
              lists
                  ? shows(found(step), held(states.getLast(), step.get(1)), dirty)
                  : found(step).equals(first()) || dirty.contains(step.get(2));
          if (!fits) {
            return false;
          }
        }
      }
    }
    return true;
  }

  private static boolean shows(List<Object> read, List<Object> order, List<Object> dirty) {
    if (read.isEmpty()) {
      return true;
    }
    List<Object> rest = read.subList(1, read.size());
    if (!order.isEmpty()
        && order.getFirst().equals(read.getFirst())
        && shows(rest, order.subList(1, order.size()), dirty)) {
      return true;
    }
    List<Object> less = new ArrayList<>(dirty);
    return less.remove(read.getFirst()) && shows(rest, order, less);
  }

  private static boolean isRead(List<?> step) {
    return step.get(0).equals("r");
  }

  private boolean says(TransactionScript.Act act, List<?> read) {
    return act.type() == Op.Type.OK && (read.get(2) != null || !nilSaysNothing);
  }

  private List<Object> found(List<?> read) {
    if (!lists) {
      return Collections.singletonList(read.get(2));
    }
    return read.get(2) == null ? List.of() : List.copyOf((List<?>) read.get(2));
  }

  private List<Object> first() {
    return lists ? List.of() : Collections.singletonList(initial);
  }

  private List<Object> held(Map<Object, List<Object>> state, Object key) {
    return Objects.requireNonNull(state.getOrDefault(key, first()));
  }

  private Map<Object, List<Object>> with(Map<Object, List<Object>> state, List<?> write) {
    List<Object> value = new ArrayList<>(lists ? held(state, write.get(1)) : List.of());
    value.add(write.get(2));
    Map<Object, List<Object>> after = new HashMap<>(state);
    after.put(write.get(1), value);
    return after;
  }

  private Map<Object, List<Object>> after(
      Map<Object, List<Object>> state, TransactionScript.Act act) {
    Map<Object, List<Object>> after = state;
    for (List<?> step : act.sequence()) {
      after = isRead(step) ? after : with(after, step);
    }
    return after;
  }
}
