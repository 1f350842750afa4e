package minos.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A {@link VersionedRegister} that uses a history's results to limit where updates of unknown
 * outcome can take effect. Otherwise a search fills a gap in the versions with any of them, and
 * learns only much later that a read needs that one. An order for this model is also one for the
 * register, but not always the reverse.
 */
public final class GuidedVersionedRegister implements DerivedModel<VersionedRegister.State> {
  private final VersionedRegister register = new VersionedRegister();
  private final Set<Long> acknowledgedVersions = new HashSet<>();
  private final Map<Long, @Nullable Object> readValueByVersion = new HashMap<>();

  /** For each value, how many updates of unknown outcome may have written it. */
  private final Map<@Nullable Object, Integer> unknownWriteCounts = new HashMap<>();

  /** The values that were read at a version that no acknowledged update created. */
  private final Set<@Nullable Object> neededValues = new HashSet<>();

  /**
   * Creates the model for one history.
   *
   * @param calls all calls of the history that may have taken effect
   */
  public GuidedVersionedRegister(List<Call> calls) {
    for (Call call : calls) {
      if (!call.known()) {
        register.cellAccesses(call).values().stream()
            .map(Access::left)
            .forEach(value -> unknownWriteCounts.merge(value, 1, Integer::sum));
      } else if (call.result() instanceof List<?> pair
          && pair.size() == 2
          && pair.getFirst() instanceof Long version) {
        if (register.onlyReads(call)) {
          readValueByVersion.put(version, pair.getLast());
        } else {
          acknowledgedVersions.add(version);
        }
      }
    }
    readValueByVersion.forEach((version, value) -> {
      if (!acknowledgedVersions.contains(version)) {
        neededValues.add(value);
      }
    });
  }

  @Override
  public Optional<VersionedRegister.State> step(VersionedRegister.State state, Call call) {
    return register
        .step(state, call)
        .filter(next -> call.known() || next.equals(state) || mayBeUnacknowledged(next));
  }

  private boolean mayBeUnacknowledged(VersionedRegister.State next) {
    Object value = next.value().orElse(null);
    if (acknowledgedVersions.contains(next.version())) {
      return false;
    }
    return readValueByVersion.containsKey(next.version())
        ? Objects.equals(value, readValueByVersion.get(next.version()))
        : !neededValues.contains(value) || unknownWriteCounts.getOrDefault(value, 0) > 1;
  }

  @Override
  public Model<?> baseModel() {
    return register;
  }

  @Override
  public String name() {
    return register.name();
  }

  @Override
  public VersionedRegister.State initial() {
    return register.initial();
  }

  @Override
  public boolean onlyReads(Call call) {
    return register.onlyReads(call);
  }
}
