package minos.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An {@link EtcdStore} that uses a history's results to limit where indeterminate calls can take
 * effect. The verdict is the same, but the search tries fewer orders.
 *
 * <p>Example: a read at revision 9 sees {@code x=a} with mod revision 5. So the put of {@code a}
 * created revision 5, and revisions 6 to 9 cannot change {@code x}.
 */
public final class GuidedEtcdStore implements DerivedModel<EtcdStore.State> {
  private final EtcdStore store = new EtcdStore();

  /** The revisions that acknowledged calls have created. */
  private final Set<Long> acknowledgedRevisions = new HashSet<>();

  private final Map<Long, List<EtcdCalls.ObservedKey>> observedByModRevision = new HashMap<>();

  /** Per key, maps each mod revision to the last revision at which that value was seen. */
  private final Map<String, NavigableMap<Long, Long>> unchangedUntil = new HashMap<>();

  /** The observed mod revision of each (key, value) pair. */
  private final Map<Map.Entry<String, Object>, Long> observedPutRevisions = new HashMap<>();

  /** How often each (key, value) pair may have been put. */
  private final Map<Map.Entry<String, Object>, Integer> putCounts = new HashMap<>();

  /**
   * Creates the model for one history.
   *
   * @param calls all calls of the history that may have taken effect
   */
  public GuidedEtcdStore(List<Call> calls) {
    for (Call call : calls) {
      if (call.f().equals("txn")) {
        EtcdCalls.possiblePuts(call).forEach(put -> putCounts.merge(put, 1, Integer::sum));
      }
      if (!EtcdCalls.knownChanges(call).isEmpty()) {
        EtcdCalls.revision(call).ifPresent(acknowledgedRevisions::add);
      }
      // Skip reads at earlier revisions: the model does not check their results.
      if (call.f().equals("txn") || isRangeAtCurrentRevision(call)) {
        EtcdCalls.observedKeys(call).forEach(this::recordObservation);
      }
    }
  }

  private static boolean isRangeAtCurrentRevision(Call call) {
    return call.f().equals("range")
        && EtcdCalls.readRevision(call).equals(EtcdCalls.revision(call));
  }

  private void recordObservation(EtcdCalls.ObservedKey observed) {
    NavigableMap<Long, Long> unchangedRanges =
        unchangedUntil.computeIfAbsent(observed.key(), any -> new TreeMap<>());
    if (!unchangedRanges.containsKey(observed.modRevision())) {
      observedByModRevision
          .computeIfAbsent(observed.modRevision(), any -> new ArrayList<>())
          .add(observed);
    }
    unchangedRanges.merge(observed.modRevision(), observed.unchangedUntil(), Math::max);
    if (observed.value() != null) {
      observedPutRevisions.put(Map.entry(observed.key(), observed.value()), observed.modRevision());
    }
  }

  @Override
  public Optional<EtcdStore.State> step(EtcdStore.State state, Call call) {
    Optional<EtcdStore.State> after = store.step(state, call);
    // An indeterminate call that changes nothing can be treated as never executed.
    return call.known()
        ? after
        : after.filter(next -> !next.equals(state) && fitsObservations(state, next));
  }

  /** Whether the history's results allow an indeterminate call to cause this change of state. */
  private boolean fitsObservations(EtcdStore.State before, EtcdStore.State after) {
    long revision = after.revision();
    if (revision == before.revision()) {
      return true; // Only the leases have changed.
    }
    return !acknowledgedRevisions.contains(revision)
        && observedByModRevision.getOrDefault(revision, List.of()).stream()
            .allMatch(observed -> isPresentIn(observed, after))
        && Stream.concat(before.entries().keySet().stream(), after.entries().keySet().stream())
            .filter(key -> !Objects.equals(before.entries().get(key), after.entries().get(key)))
            .allMatch(key -> mayChange(key, after.entries().get(key), revision));
  }

  private static boolean isPresentIn(EtcdCalls.ObservedKey observed, EtcdStore.State state) {
    EtcdStore.Entry entry = state.entries().get(observed.key());
    return entry != null
        && entry.revision() == observed.modRevision()
        && (observed.value() == null || entry.value().equals(observed.value()));
  }

  private boolean mayChange(String key, EtcdStore.@Nullable Entry newEntry, long revision) {
    Map.Entry<Long, Long> previousRange =
        unchangedUntil.getOrDefault(key, Collections.emptyNavigableMap()).lowerEntry(revision);
    boolean olderValueWasStillSeen = previousRange != null && previousRange.getValue() >= revision;
    if (olderValueWasStillSeen) {
      return false;
    }
    if (newEntry == null) {
      return true;
    }
    Map.Entry<String, Object> put = Map.entry(key, newEntry.value());
    boolean hasSeveralWriters = putCounts.getOrDefault(put, 0) > 1;
    // If only one call puts this value, a read of the value shows the revision of that put.
    return hasSeveralWriters || observedPutRevisions.getOrDefault(put, revision) == revision;
  }

  @Override
  public String name() {
    return store.name();
  }

  @Override
  public EtcdStore.State initial() {
    return store.initial();
  }

  @Override
  public boolean onlyReads(Call call) {
    return store.onlyReads(call);
  }

  @Override
  public String describe(EtcdStore.State state) {
    return store.describe(state);
  }

  @Override
  public Model<?> baseModel() {
    return new EtcdStore();
  }
}
