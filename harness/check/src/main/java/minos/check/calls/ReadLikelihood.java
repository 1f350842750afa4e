package minos.check.calls;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import minos.model.Call;

/**
 * Learns which calls of a user's model tend to leave the state unchanged. It groups calls by name,
 * and calls with a boolean result also by that result, since a transfer that returns {@code false}
 * usually acts as a read.
 */
final class ReadLikelihood {
  /** One step that leaves the state unchanged outweighs this many steps that change it. */
  private static final int CHANGES_PER_READ = 8;

  /** Indexed by kind: calls that the model cannot tell apart have the same kind. */
  private final int[] groupOfKind;

  /** Per group: {@code changing steps - CHANGES_PER_READ * unchanged steps}. */
  private final long[] excessChanges;

  ReadLikelihood(List<Call> kinds) {
    Map<String, Integer> groups = new HashMap<>();
    groupOfKind = new int[kinds.size()];
    for (int kind = 0; kind < groupOfKind.length; kind++) {
      Call call = kinds.get(kind);
      String group = call.result() instanceof Boolean result ? call.f() + " " + result : call.f();
      groups.putIfAbsent(group, groups.size());
      groupOfKind[kind] = Objects.requireNonNull(groups.get(group));
    }
    excessChanges = new long[groups.size()];
  }

  void recordLegalStep(int kind, boolean changedState) {
    excessChanges[groupOfKind[kind]] += changedState ? 1 : -CHANGES_PER_READ;
  }

  /** Calls count as reads at first, as if one step had already left the state unchanged. */
  boolean isLikelyRead(int kind) {
    return excessChanges[groupOfKind[kind]] < CHANGES_PER_READ;
  }
}
