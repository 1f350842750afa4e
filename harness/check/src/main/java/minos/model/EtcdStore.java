package minos.model;

import static minos.model.EtcdCalls.list;
import static minos.model.EtcdCalls.map;
import static minos.model.EtcdCalls.number;
import static minos.model.EtcdCalls.part;
import static minos.model.EtcdCalls.result;
import static minos.model.EtcdCalls.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The whole key-value store of etcd, with revisions, transactions and leases. Its operations are
 * those of etcd's API:
 *
 * <ul>
 *   <li>{@code range} of {@code {"key": "x"}} or {@code {"from": "x", "to": "z", "limit": 10}}, and
 *       {@code "at"} for an earlier revision. It returns {@code {"revision": 7, "count": 1,
 *       "found": [[key, value, revision of its last change, number of changes]]}}.
 *   <li>{@code txn} of {@code {"if": [["x", "revision", 3]], "then": [["put", "x", "a", lease],
 *       ["delete", "y"], ["range", {...}]], "else": [...]}}. It returns {@code {"revision": 8,
 *       "succeeded": true, "results": [null, 1, {...}]}}.
 *   <li>{@code grant} and {@code revoke} of a lease, which return the revision.
 * </ul>
 *
 * <p>What a result does not tell, because it is null or missing, is not checked. Of a read at an
 * earlier revision, only the current revision is checked.
 */
public final class EtcdStore implements Model<EtcdStore.State> {

  /**
   * @param revision number of changes, from 1
   * @param entries by key
   */
  public record State(long revision, Map<String, Entry> entries, Set<Long> leases) {}

  /**
   * @param revision of its last change
   * @param version number of changes since it was created
   * @param lease that it ends with; 0 for none
   */
  public record Entry(Object value, long revision, long version, long lease) {}

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public State initial() {
    return new State(1, Map.of(), Set.of());
  }

  @Override
  public Optional<State> step(State state, Call call) {
    return switch (call.f()) {
      case "range" -> range(state, call);
      case "txn" -> transaction(state, call);
      case "grant" -> {
        Set<Long> more = new TreeSet<>(state.leases());
        more.add(number(call.argument()));
        yield changed(new State(state.revision(), state.entries(), more), call, call.result());
      }
      case "revoke" -> changed(revoked(state, number(call.argument())), call, call.result());
      default -> throw new UnknownOperationException(this, "range, txn, grant and revoke", call);
    };
  }

  @Override
  public boolean onlyReads(Call call) {
    return call.f().equals("range")
        || (call.f().equals("txn")
            && List.of("then", "else").stream()
                .flatMap(branch -> list(map(call.argument()).get(branch)).stream())
                .allMatch(step -> list(step).getFirst().equals("range")));
  }

  @Override
  public String describe(State state) {
    List<String> entries = new ArrayList<>();
    state.entries().forEach((key, entry) -> entries.add(key + "=" + entry.value()));
    return "revision " + state.revision() + " {" + String.join(", ", entries) + "}";
  }

  /**
   * Whether a call has this result in this state; that of a read is the one at its {@code "at"}.
   */
  public boolean fitsAt(State state, Call call) {
    return call.f().equals("range")
        ? found(state.entries(), map(call.argument()), result(call))
        : step(state, call).isPresent();
  }

  /**
   * The entries that a read of all keys, which is one of {@code {}}, has returned; empty for other
   * calls.
   */
  public static Optional<Map<String, Entry>> allEntries(Call call) {
    if (!call.f().equals("range") || !map(call.argument()).isEmpty()) {
      return Optional.empty();
    }
    Map<String, Entry> entries = new TreeMap<>();
    for (Object each : list(result(call).get("found"))) {
      List<?> told = list(each);
      entries.put(
          text(part(told, 0)),
          new Entry(
              Objects.requireNonNullElse(part(told, 1), ""),
              number(part(told, 2)),
              number(part(told, 3)),
              0));
    }
    return Optional.of(entries);
  }

  private static Optional<State> changed(State after, Call call, @Nullable Object revision) {
    return !call.known() || isOrUnknown(revision, after.revision())
        ? Optional.of(after)
        : Optional.empty();
  }

  private static Optional<State> range(State state, Call call) {
    Map<?, ?> range = map(call.argument());
    Map<?, ?> result = result(call);
    long at = range.get("at") == null ? state.revision() : number(range.get("at"));
    boolean fits =
        !call.known()
            || (at <= state.revision()
                && isOrUnknown(result.get("revision"), state.revision())
                && (at < state.revision() || found(state.entries(), range, result)));
    return fits ? Optional.of(state) : Optional.empty();
  }

  /** Whether a read of the range in these entries would return this result. */
  private static boolean found(Map<String, Entry> entries, Map<?, ?> range, Map<?, ?> result) {
    Object key = range.get("key");
    List<Map.Entry<String, Entry>> there = new ArrayList<>();
    for (Map.Entry<String, Entry> entry : entries.entrySet()) {
      boolean isInside =
          key == null ? isBetween(entry.getKey(), range) : entry.getKey().equals(key);
      if (isInside) {
        there.add(entry);
      }
    }
    if (!isOrUnknown(result.get("count"), there.size())) {
      return false;
    }
    if (result.get("found") == null) {
      return true;
    }
    long limit = range.get("limit") == null ? there.size() : number(range.get("limit"));
    List<?> found = list(result.get("found"));
    return found.size() == Math.min(limit, there.size())
        && IntStream.range(0, found.size())
            .allMatch(i -> isEntry(list(found.get(i)), there.get(i)));
  }

  private static boolean isBetween(String key, Map<?, ?> range) {
    return (range.get("from") == null || key.compareTo(text(range.get("from"))) >= 0)
        && (range.get("to") == null || key.compareTo(text(range.get("to"))) < 0);
  }

  private static boolean isEntry(List<?> told, Map.Entry<String, Entry> actual) {
    Entry entry = actual.getValue();
    Object value = part(told, 1);
    return actual.getKey().equals(part(told, 0))
        && (value == null || entry.value().equals(value))
        && isOrUnknown(part(told, 2), entry.revision())
        && isOrUnknown(part(told, 3), entry.version());
  }

  private static Optional<State> transaction(State state, Call call) {
    Map<?, ?> transaction = map(call.argument());
    boolean succeeds =
        list(transaction.get("if")).stream().allMatch(condition -> holds(state, list(condition)));
    Map<?, ?> result = result(call);
    if (result.get("succeeded") instanceof Boolean told && told != succeeds) {
      return Optional.empty();
    }
    List<?> steps = list(transaction.get(succeeds ? "then" : "else"));
    List<?> results = list(result.get("results"));
    TreeMap<String, Entry> entries = new TreeMap<>(state.entries());
    long next = state.revision() + 1;
    boolean changes = false;
    for (int i = 0; i < steps.size(); i++) {
      List<?> step = list(steps.get(i));
      Object told = part(results, i);
      switch (String.valueOf(step.getFirst())) {
        case "put" -> {
          long lease = step.size() < 4 ? 0 : number(step.get(3));
          if (lease == 0 || state.leases().contains(lease)) {
            put(entries, text(step.get(1)), Objects.requireNonNull(step.get(2)), next, lease);
            changes = true;
          }
        }
        case "delete" -> {
          boolean wasThere = entries.remove(text(step.get(1))) != null;
          changes |= wasThere;
          if (!isOrUnknown(told, wasThere ? 1 : 0)) {
            return Optional.empty();
          }
        }
        case "range" -> {
          if (told != null && !found(entries, map(step.get(1)), map(told))) {
            return Optional.empty();
          }
        }
        default -> throw new IllegalArgumentException("unknown step of a txn: " + step);
      }
    }
    State after = changes ? new State(next, entries, state.leases()) : state;
    return changed(after, call, result.get("revision"));
  }

  private static void put(
      Map<String, Entry> entries, String key, Object value, long revision, long lease) {
    Entry before = entries.get(key);
    entries.put(key, new Entry(value, revision, before == null ? 1 : before.version() + 1, lease));
  }

  /**
   * Whether a condition such as {@code ["x", "revision", 3]} holds; keys that are missing have 0.
   */
  private static boolean holds(State state, List<?> condition) {
    Entry entry = state.entries().get(text(condition.get(0)));
    long actual =
        switch (text(condition.get(1))) {
          case "revision" -> entry == null ? 0 : entry.revision();
          case "version" -> entry == null ? 0 : entry.version();
          default -> throw new IllegalArgumentException("unknown condition: " + condition);
        };
    return actual == number(condition.get(2));
  }

  /** Ends a lease and removes its keys. */
  private static State revoked(State state, long lease) {
    if (!state.leases().contains(lease)) {
      return state;
    }
    TreeMap<String, Entry> entries = new TreeMap<>(state.entries());
    boolean changes = entries.values().removeIf(entry -> entry.lease() == lease);
    Set<Long> leases = new TreeSet<>(state.leases());
    leases.remove(lease);
    return new State(state.revision() + (changes ? 1 : 0), entries, leases);
  }

  private static boolean isOrUnknown(@Nullable Object told, long actual) {
    return told == null || number(told) == actual;
  }
}
