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
 * {@link EtcdStore} for one history: a call of unknown outcome may take effect only where no result
 * of that history rules it out. The verdict is the same, but a search need not try all orders of
 * such calls. If a read has found {@code x=a} of revision 5 at revision 9, the put of {@code a} is
 * revision 5, and nothing changes {@code x} from 6 to 9.
 */
public final class GuidedEtcdStore implements DerivedModel<EtcdStore.State> {
  private final EtcdStore store = new EtcdStore();

  /** The revisions that acknowledged calls have made. */
  private final Set<Long> taken = new HashSet<>();

  private final Map<Long, List<EtcdCalls.Found>> foundByRevision = new HashMap<>();

  /** For each key and each change of it that was read, until when it was the last one. */
  private final Map<String, NavigableMap<Long, Long>> unchanged = new HashMap<>();

  /** The revisions at which each key and value was found. */
  private final Map<Map.Entry<String, Object>, Long> foundAt = new HashMap<>();

  private final Map<Map.Entry<String, Object>, Integer> writers = new HashMap<>();

  /**
   * @param calls all of the history that may have taken effect
   */
  public GuidedEtcdStore(List<Call> calls) {
    for (Call call : calls) {
      if (call.f().equals("txn")) {
        EtcdCalls.puts(call).forEach(put -> writers.merge(put, 1, Integer::sum));
      }
      if (!EtcdCalls.changes(call).isEmpty()) {
        EtcdCalls.revision(call).ifPresent(taken::add);
      }
      // The model does not check what reads of earlier revisions find, so they must not guide it.
      if (call.f().equals("txn")
          || (call.f().equals("range")
              && EtcdCalls.readAt(call).equals(EtcdCalls.revision(call)))) {
        EtcdCalls.found(call).forEach(this::learn);
      }
    }
  }

  private void learn(EtcdCalls.Found found) {
    NavigableMap<Long, Long> ofKey = unchanged.computeIfAbsent(found.key(), any -> new TreeMap<>());
    if (!ofKey.containsKey(found.revision())) {
      foundByRevision.computeIfAbsent(found.revision(), any -> new ArrayList<>()).add(found);
    }
    ofKey.merge(found.revision(), found.until(), Math::max);
    if (found.value() != null) {
      foundAt.put(Map.entry(found.key(), found.value()), found.revision());
    }
  }

  @Override
  public Optional<EtcdStore.State> step(EtcdStore.State state, Call call) {
    Optional<EtcdStore.State> after = store.step(state, call);
    // A call that changes nothing might as well never take effect.
    return call.known()
        ? after
        : after.filter(it ->
            !it.equals(state) && (it.revision() == state.revision() || isPossible(state, it)));
  }

  private boolean isPossible(EtcdStore.State before, EtcdStore.State after) {
    long revision = after.revision();
    return !taken.contains(revision)
        && foundByRevision.getOrDefault(revision, List.of()).stream()
            .allMatch(found -> isLeft(found, after))
        && Stream.concat(before.entries().keySet().stream(), after.entries().keySet().stream())
            .filter(key -> !Objects.equals(before.entries().get(key), after.entries().get(key)))
            .allMatch(key -> mayChange(key, after.entries().get(key), revision));
  }

  private static boolean isLeft(EtcdCalls.Found found, EtcdStore.State state) {
    EtcdStore.Entry entry = state.entries().get(found.key());
    return entry != null
        && entry.revision() == found.revision()
        && (found.value() == null || entry.value().equals(found.value()));
  }

  private boolean mayChange(String key, EtcdStore.@Nullable Entry to, long revision) {
    Map.Entry<Long, Long> earlier =
        unchanged.getOrDefault(key, Collections.emptyNavigableMap()).lowerEntry(revision);
    if (earlier != null && earlier.getValue() >= revision) {
      return false;
    }
    Map.Entry<String, Object> put = to == null ? null : Map.entry(key, to.value());
    return put == null
        || writers.getOrDefault(put, 0) > 1
        || foundAt.getOrDefault(put, revision) == revision;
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
  public Model<?> model() {
    return new EtcdStore();
  }
}
