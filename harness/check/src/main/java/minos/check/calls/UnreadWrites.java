package minos.check.calls;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.check.calls.CallsByObject.SearchInput;
import minos.model.Access;
import minos.model.CellModel;
import org.jspecify.annotations.Nullable;

/**
 * Leaves out the calls of unknown outcome whose values no call has found. They need not have taken
 * effect, so an order without them is an order of all calls. A search would try each of them in
 * every place.
 */
public final class UnreadWrites {
  private record Content(Object cell, @Nullable Object value) {}

  private UnreadWrites() {}

  /** The other calls; empty if there is no such write. */
  public static Optional<SearchInput> leaveOut(SearchInput input, CellModel model) {
    Calls calls = input.calls();
    List<Map<Object, Access>> accessesByCall = new ArrayList<>();
    Set<Content> found = new HashSet<>();
    for (int op : calls.op()) {
      accessesByCall.add(model.cellAccesses(CallsByObject.toModelCall(calls.columns(), op)));
      accessesByCall
          .getLast()
          .forEach((cell, access) -> {
            if (access.finds()) {
              found.add(new Content(cell, access.found()));
            }
          });
    }
    BitSet kept = new BitSet();
    calls
        .where(call -> !calls.isCrashed(call) || mayBeRead(accessesByCall.get(call), found))
        .forEach(kept::set);
    return kept.cardinality() == calls.size()
        ? Optional.empty()
        : Optional.of(
            new SearchInput(calls.subset(kept).withEventsRenumbered(), input.transitions()));
  }

  private static boolean mayBeRead(Map<Object, Access> accesses, Set<Content> found) {
    return accesses.entrySet().stream()
        .anyMatch(it ->
            it.getValue().left() instanceof CellModel.Appended
                || found.contains(new Content(it.getKey(), it.getValue().left())));
  }
}
