package minos.check.aggregate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Reimplements Jepsen's checkers as plainly as possible, without regard to speed. Two things
 * differ: if no relevant operation completed, the verdict is unknown; and if Jepsen's checker would
 * throw, the rest is still checked.
 */
final class JepsenRules {
  private static final long NEVER = -1;

  private JepsenRules() {}

  /** The last successful read has every acknowledged element, and none that nobody tried to add. */
  static Validity set(History history) {
    List<Operation> reads = ok(history, "read").toList();
    if (reads.isEmpty()) {
      return Validity.UNKNOWN;
    }
    List<?> last = list(Collections.max(reads, Comparator.comparingLong(JepsenRules::end)));
    boolean lost = ok(history, "add").anyMatch(add -> !last.contains(argument(add)));
    return invalidIf(lost || !arguments(history, "add").containsAll(last));
  }

  /**
   * For each element, what the reads show that ended after its first addition began. Jepsen takes
   * the last one, and so overlooks a loss before it.
   */
  static Validity setFull(History history, boolean linearizable) {
    boolean anyLost = false;
    boolean anyStable = false;
    boolean anyStale = false;
    for (Object element : arguments(history, "add")) {
      List<Operation> adds =
          all(history, "add").filter(add -> element.equals(argument(add))).toList();
      long added = adds.getFirst().invocation().index();
      List<Operation> reads = ok(history, "read").filter(read -> end(read) > added).toList();
      List<Operation> present =
          reads.stream().filter(read -> list(read).contains(element)).toList();
      long known =
          Stream.concat(adds.stream().filter(Operation::isOk), present.stream())
              .mapToLong(JepsenRules::end)
              .filter(end -> end > added)
              .min()
              .orElse(Long.MAX_VALUE);
      long lastPresent = lastBegin(present.stream());
      long lastAbsent = lastBegin(reads.stream().filter(read -> !present.contains(read)));
      anyStable |= lastPresent > lastAbsent;
      anyLost |= lastAbsent > lastPresent && lastAbsent > known;
      anyStale |= lastPresent > lastAbsent && lastAbsent > known;
    }
    if (anyLost || (linearizable && anyStale)) {
      return Validity.INVALID;
    }
    return anyStable ? Validity.VALID : Validity.UNKNOWN;
  }

  private static long lastBegin(Stream<Operation> operations) {
    return operations.mapToLong(operation -> operation.invocation().index()).max().orElse(NEVER);
  }

  /**
   * An enqueue counts from its invocation, even if it fails; a successful dequeue from its
   * completion.
   */
  static Validity queue(History history) {
    List<Object> inside = new ArrayList<>();
    for (Op op : history.ops()) {
      if (op.f().equals("enqueue") && op.type() == Op.Type.INVOKE) {
        inside.add(op.value());
      } else if (op.f().equals("dequeue") && op.type() == Op.Type.OK) {
        if (op.value() != null && !inside.remove(op.value())) {
          return Validity.INVALID;
        }
      }
    }
    boolean tookOut = Stream.of("dequeue", "drain").anyMatch(f -> ok(history, f).count() > 0);
    return tookOut ? Validity.VALID : Validity.UNKNOWN;
  }

  /**
   * Every acknowledged element was dequeued as often; none was dequeued that nobody tried to
   * enqueue.
   */
  static Validity totalQueue(History history) {
    List<Object> out = new ArrayList<>();
    ok(history, "dequeue").map(JepsenRules::result).filter(Objects::nonNull).forEach(out::add);
    ok(history, "drain").forEach(drain -> out.addAll(list(drain)));
    List<Object> lost = new ArrayList<>(ok(history, "enqueue").map(JepsenRules::argument).toList());
    out.forEach(lost::remove);
    if (!arguments(history, "enqueue").containsAll(out)) {
      return Validity.INVALID;
    }
    if (all(history, "drain")
        .anyMatch(drain -> hasEnded(drain) && !drain.isOk() && !drain.isFailed())) {
      return Validity.UNKNOWN;
    }
    boolean any =
        Stream.of("enqueue", "dequeue", "drain").anyMatch(f -> ok(history, f).count() > 0);
    return any ? invalidIf(!lost.isEmpty()) : Validity.UNKNOWN;
  }

  /** A read is between the certain additions before it began and all possible ones. */
  static Validity counter(History history) {
    Validity worst = Validity.UNKNOWN;
    for (Operation read : ok(history, "read").toList()) {
      long least =
          ok(history, "add")
              .filter(add -> end(add) < read.invocation().index())
              .mapToLong(add -> (Long) argument(add))
              .sum();
      long most =
          all(history, "add")
              .filter(add -> !add.isFailed() && add.invocation().index() < end(read))
              .mapToLong(add -> (Long) argument(add))
              .sum();
      long found = (Long) Objects.requireNonNull(result(read));
      if (found < least || found > most) {
        return Validity.INVALID;
      }
      worst = Validity.VALID;
    }
    return worst;
  }

  static Validity uniqueIds(History history) {
    List<@Nullable Object> ids = new ArrayList<>();
    ok(history, "generate").forEach(generate -> ids.add(result(generate)));
    return ids.isEmpty() ? Validity.UNKNOWN : invalidIf(new HashSet<>(ids).size() < ids.size());
  }

  /** Balances exist, are not negative, and sum up to the total. */
  static Validity bank(History history, long total) {
    List<Operation> reads = ok(history, "read").toList();
    for (Operation read : reads) {
      List<Object> balances =
          new ArrayList<>(((Map<?, ?>) Objects.requireNonNull(result(read))).values());
      if (balances.contains(null)
          || balances.stream().anyMatch(balance -> (Long) balance < 0)
          || balances.stream().mapToLong(balance -> (Long) balance).sum() != total) {
        return Validity.INVALID;
      }
    }
    return reads.isEmpty() ? Validity.UNKNOWN : Validity.VALID;
  }

  /** Of two reads of the same keys, one saw all that the other saw. */
  static Validity longFork(History history) {
    List<?> written = all(history, "write").map(write -> list(argument(write)).getFirst()).toList();
    List<Map<Object, Object>> reads = ok(history, "read").map(JepsenRules::found).toList();
    if (Set.copyOf(written).size() < written.size() || reads.isEmpty()) {
      return Validity.UNKNOWN;
    }
    for (Map<Object, Object> one : reads) {
      for (Map<Object, Object> other : reads) {
        boolean same = one.keySet().equals(other.keySet());
        boolean onlyOne = one.keySet().stream().anyMatch(key -> saw(one, key) && !saw(other, key));
        boolean onlyOther =
            one.keySet().stream().anyMatch(key -> saw(other, key) && !saw(one, key));
        if (same && onlyOne && onlyOther) {
          return Validity.INVALID;
        }
      }
    }
    return Validity.VALID;
  }

  private static boolean saw(Map<Object, Object> read, Object key) {
    return read.get(key) != null;
  }

  private static Map<Object, Object> found(Operation read) {
    Map<Object, Object> found = new HashMap<>();
    list(read).forEach(step -> found.put(((List<?>) step).get(1), ((List<?>) step).get(2)));
    return found;
  }

  /** Each kind of operation that ended was ok at least once. */
  static Validity stats(History history) {
    Set<String> ended =
        history.operations().stream()
            .filter(JepsenRules::hasEnded)
            .map(Operation::f)
            .collect(Collectors.toSet());
    return ended.isEmpty()
        ? Validity.UNKNOWN
        : invalidIf(ended.stream().anyMatch(f -> ok(history, f).count() == 0));
  }

  private static Validity invalidIf(boolean wrong) {
    return wrong ? Validity.INVALID : Validity.VALID;
  }

  private static Stream<Operation> all(History history, String f) {
    return history.operations().stream().filter(operation -> operation.f().equals(f));
  }

  private static Stream<Operation> ok(History history, String f) {
    return all(history, f).filter(Operation::isOk);
  }

  private static Set<Object> arguments(History history, String f) {
    return all(history, f).map(JepsenRules::argument).collect(Collectors.toSet());
  }

  private static Object argument(Operation operation) {
    return Objects.requireNonNull(operation.invocation().value());
  }

  private static @Nullable Object result(Operation operation) {
    return operation.completion().orElseThrow().value();
  }

  private static List<?> list(Operation read) {
    return list(Objects.requireNonNull(result(read)));
  }

  private static List<?> list(Object value) {
    return (List<?>) value;
  }

  private static boolean hasEnded(Operation operation) {
    return operation.completion().isPresent();
  }

  private static long end(Operation operation) {
    return operation.completion().map(Op::index).orElse(Long.MAX_VALUE);
  }
}
