package minos.model;

import static minos.model.EtcdCalls.asList;
import static minos.model.EtcdCalls.asLong;
import static minos.model.EtcdCalls.asMap;
import static minos.model.EtcdCalls.asString;
import static minos.model.EtcdCalls.elementAt;
import static minos.model.EtcdCalls.result;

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
 * Models etcd's whole key-value store, with revisions, transactions and leases. The operations
 * follow etcd's API:
 *
 * <ul>
 *   <li>{@code range} takes {@code {"key": "x"}} or {@code {"from": "x", "to": "z", "limit": 10}},
 *       plus {@code "at"} for an earlier revision. It returns {@code {"revision": 7, "count": 1,
 *       "found": [[key, value, mod revision, version]]}}.
 *   <li>{@code txn} takes {@code {"if": [["x", "revision", 3]], "then": [["put", "x", "a", lease],
 *       ["delete", "y"], ["range", {...}]], "else": [...]}}. It returns {@code {"revision": 8,
 *       "succeeded": true, "results": [null, 1, {...}]}}.
 *   <li>{@code grant} and {@code revoke} take a lease and return the revision.
 * </ul>
 *
 * <p>Null or missing result fields are not checked. A read at an earlier revision has only its
 * {@code "revision"} field checked.
 */
public final class EtcdStore implements Model<EtcdStore.State> {
  private static final long NO_LEASE = 0;

  // The positions within each entry that a range returns as "found".
  private static final int KEY = 0;
  private static final int VALUE = 1;
  private static final int MOD_REVISION = 2;
  private static final int VERSION = 3;

  /**
   * The state of the store.
   *
   * @param revision starts at 1 and counts the changes
   * @param entries the entry of each key
   */
  public record State(long revision, Map<String, Entry> entries, Set<Long> leases) {}

  /**
   * The value and metadata of a key.
   *
   * @param revision the store's revision at the key's last change; etcd's mod revision
   * @param version the number of changes since the key was created
   * @param lease the attached lease; 0 for none
   */
  public record Entry(Object value, long revision, long version, long lease) {}

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public State initial() {
    return new State(/* revision= */ 1, /* entries= */ Map.of(), /* leases= */ Set.of());
  }

  @Override
  public Optional<State> step(State state, Call call) {
    return switch (call.f()) {
      case "range" -> stepRange(state, call);
      case "txn" -> stepTxn(state, call);
      case "grant" -> {
        Set<Long> leases = new TreeSet<>(state.leases());
        leases.add(asLong(call.argument()));
        yield stateIfRevisionMatches(
            new State(state.revision(), state.entries(), leases), call, call.result());
      }
      case "revoke" ->
          stateIfRevisionMatches(revokeLease(state, asLong(call.argument())), call, call.result());
      default -> throw new UnknownOperationException(this, "range, txn, grant and revoke", call);
    };
  }

  @Override
  public boolean onlyReads(Call call) {
    return call.f().equals("range")
        || (call.f().equals("txn")
            && List.of("then", "else").stream()
                .flatMap(branch -> asList(asMap(call.argument()).get(branch)).stream())
                .allMatch(step -> asList(step).getFirst().equals("range")));
  }

  @Override
  public String describe(State state) {
    List<String> entries = new ArrayList<>();
    state.entries().forEach((key, entry) -> entries.add(key + "=" + entry.value()));
    return "revision " + state.revision() + " {" + String.join(", ", entries) + "}";
  }

  /**
   * Whether the call's result matches this state. For a read of an earlier revision, pass the state
   * at that revision.
   */
  public boolean resultMatches(State state, Call call) {
    return call.f().equals("range")
        ? rangeMatches(state.entries(), asMap(call.argument()), result(call))
        : step(state, call).isPresent();
  }

  /**
   * The entries returned by a read of all keys (a {@code range} of {@code {}}); empty for other
   * calls.
   */
  public static Optional<Map<String, Entry>> allEntries(Call call) {
    if (!call.f().equals("range") || !asMap(call.argument()).isEmpty()) {
      return Optional.empty();
    }
    Map<String, Entry> entries = new TreeMap<>();
    for (Object each : asList(result(call).get("found"))) {
      List<?> reported = asList(each);
      entries.put(
          asString(elementAt(reported, KEY)),
          new Entry(
              Objects.requireNonNullElse(elementAt(reported, VALUE), ""),
              asLong(elementAt(reported, MOD_REVISION)),
              asLong(elementAt(reported, VERSION)),
              NO_LEASE));
    }
    return Optional.of(entries);
  }

  private static Optional<State> stateIfRevisionMatches(
      State after, Call call, @Nullable Object revision) {
    return !call.known() || matchesIfReported(revision, after.revision())
        ? Optional.of(after)
        : Optional.empty();
  }

  private static Optional<State> stepRange(State state, Call call) {
    Map<?, ?> range = asMap(call.argument());
    Map<?, ?> result = result(call);
    long readRevision = range.get("at") == null ? state.revision() : asLong(range.get("at"));
    if (!call.known()) {
      return Optional.of(state);
    }
    boolean readsEarlierRevision = readRevision < state.revision();
    boolean isLegal =
        readRevision <= state.revision()
            && matchesIfReported(result.get("revision"), state.revision())
            && (readsEarlierRevision || rangeMatches(state.entries(), range, result));
    return isLegal ? Optional.of(state) : Optional.empty();
  }

  /** Whether running the range query on these entries gives this result. */
  private static boolean rangeMatches(
      Map<String, Entry> entries, Map<?, ?> range, Map<?, ?> result) {
    Object key = range.get("key");
    List<Map.Entry<String, Entry>> entriesInRange = new ArrayList<>();
    for (Map.Entry<String, Entry> entry : entries.entrySet()) {
      boolean isInside =
          key == null ? isInRange(entry.getKey(), range) : entry.getKey().equals(key);
      if (isInside) {
        entriesInRange.add(entry);
      }
    }
    if (!matchesIfReported(result.get("count"), entriesInRange.size())) {
      return false;
    }
    if (result.get("found") == null) {
      return true;
    }
    // As in etcd, a limit of 0 means none.
    boolean hasLimit = range.get("limit") != null && asLong(range.get("limit")) > 0;
    long limit = hasLimit ? asLong(range.get("limit")) : entriesInRange.size();
    List<?> found = asList(result.get("found"));
    return found.size() == Math.min(limit, entriesInRange.size())
        && IntStream.range(0, found.size())
            .allMatch(i -> entryMatches(asList(found.get(i)), entriesInRange.get(i)));
  }

  private static boolean isInRange(String key, Map<?, ?> range) {
    return (range.get("from") == null || key.compareTo(asString(range.get("from"))) >= 0)
        && (range.get("to") == null || key.compareTo(asString(range.get("to"))) < 0);
  }

  /** Whether a reported {@code [key, value, mod revision, version]} matches the actual entry. */
  private static boolean entryMatches(List<?> reported, Map.Entry<String, Entry> actual) {
    Entry entry = actual.getValue();
    Object value = elementAt(reported, VALUE);
    return actual.getKey().equals(elementAt(reported, KEY))
        && (value == null || entry.value().equals(value))
        && matchesIfReported(elementAt(reported, MOD_REVISION), entry.revision())
        && matchesIfReported(elementAt(reported, VERSION), entry.version());
  }

  private static Optional<State> stepTxn(State state, Call call) {
    Map<?, ?> transaction = asMap(call.argument());
    boolean conditionsHold =
        asList(transaction.get("if")).stream()
            .allMatch(condition -> conditionHolds(state, asList(condition)));
    Map<?, ?> result = result(call);
    if (result.get("succeeded") instanceof Boolean reported && reported != conditionsHold) {
      return Optional.empty();
    }
    List<?> steps = asList(transaction.get(conditionsHold ? "then" : "else"));
    List<?> results = asList(result.get("results"));
    // Without "succeeded", only the forms of the results may show that the other branch was taken.
    if (!haveFormsOf(steps, results)
        && result.get("succeeded") == null
        && haveFormsOf(asList(transaction.get(conditionsHold ? "else" : "then")), results)) {
      return Optional.empty();
    }
    TreeMap<String, Entry> entries = new TreeMap<>(state.entries());
    long nextRevision = state.revision() + 1;
    boolean hasChanged = false;
    for (int i = 0; i < steps.size(); i++) {
      List<?> step = asList(steps.get(i));
      Object stepResult = elementAt(results, i);
      switch (String.valueOf(step.getFirst())) {
        case "put" -> {
          // The step is ["put", key, value] or ["put", key, value, lease].
          long lease = step.size() < 4 ? NO_LEASE : asLong(step.get(3));
          if (lease == NO_LEASE || state.leases().contains(lease)) {
            put(
                entries,
                asString(step.get(1)),
                Objects.requireNonNull(step.get(2)),
                nextRevision,
                lease);
            hasChanged = true;
          }
        }
        case "delete" -> {
          boolean existed = entries.remove(asString(step.get(1))) != null;
          hasChanged |= existed;
          int deletedCount = existed ? 1 : 0;
          if (!matchesIfReported(stepResult, deletedCount)) {
            return Optional.empty();
          }
        }
        case "range" -> {
          if (stepResult != null && !rangeMatches(entries, asMap(step.get(1)), asMap(stepResult))) {
            return Optional.empty();
          }
        }
        default -> throw new IllegalArgumentException("unknown step of a txn: " + step);
      }
    }
    State after = hasChanged ? new State(nextRevision, entries, state.leases()) : state;
    return stateIfRevisionMatches(after, call, result.get("revision"));
  }

  /** A range returns an object, and a delete a number. */
  private static boolean haveFormsOf(List<?> steps, List<?> results) {
    for (int i = 0; i < Math.min(steps.size(), results.size()); i++) {
      Object kind = asList(steps.get(i)).getFirst();
      Object result = results.get(i);
      if (result != null
          && !"put".equals(kind)
          && "range".equals(kind) != (result instanceof Map)) {
        return false;
      }
    }
    return true;
  }

  private static void put(
      Map<String, Entry> entries, String key, Object value, long revision, long lease) {
    Entry before = entries.get(key);
    long version = before == null ? 1 : before.version() + 1;
    entries.put(key, new Entry(value, revision, version, lease));
  }

  /**
   * Whether a condition such as {@code ["x", "revision", 3]} holds; a missing key compares as 0.
   */
  private static boolean conditionHolds(State state, List<?> condition) {
    Entry entry = state.entries().get(asString(condition.get(0)));
    long actual =
        switch (asString(condition.get(1))) {
          case "revision" -> entry == null ? 0 : entry.revision();
          case "version" -> entry == null ? 0 : entry.version();
          default -> throw new IllegalArgumentException("unknown condition: " + condition);
        };
    return actual == asLong(condition.get(2));
  }

  /** Ends a lease and removes its keys. */
  private static State revokeLease(State state, long lease) {
    if (!state.leases().contains(lease)) {
      return state;
    }
    TreeMap<String, Entry> entries = new TreeMap<>(state.entries());
    boolean hasChanged = entries.values().removeIf(entry -> entry.lease() == lease);
    Set<Long> leases = new TreeSet<>(state.leases());
    leases.remove(lease);
    return new State(state.revision() + (hasChanged ? 1 : 0), entries, leases);
  }

  private static boolean matchesIfReported(@Nullable Object reported, long actual) {
    return reported == null || asLong(reported) == actual;
  }
}
