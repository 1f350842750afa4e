package minos.check.aggregate;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operations that added each element, and explains the error if a read returned an
 * element that nobody can have added by then.
 */
final class AddOperationFinder {
  private final ObjectHistory part;
  private final Map<Object, Integer> firstTried = new LinkedHashMap<>();
  private final Map<Object, Integer> firstDone = new HashMap<>();

  /** The elements with an addition that did not fail. */
  private final Set<Object> possible = new HashSet<>();

  AddOperationFinder(ObjectHistory part) {
    this.part = part;
  }

  void add(int operation) {
    Object element = part.element(operation);
    firstTried.putIfAbsent(element, operation);
    if (!part.isFailed(operation)) {
      possible.add(element);
    }
    if (part.isOk(operation)) {
      firstDone.merge(element, operation, part::earlierEnd);
    }
  }

  boolean wasTried(Object element) {
    return firstTried.containsKey(element);
  }

  /** For each acknowledged element, in the order of the attempts, the addition that ended first. */
  Map<Object, Integer> acknowledged() {
    Map<Object, Integer> acknowledged = new LinkedHashMap<>(firstTried);
    acknowledged.keySet().retainAll(firstDone.keySet());
    acknowledged.putAll(firstDone);
    return acknowledged;
  }

  /**
   * Reports the first element that a read cannot have returned, or has returned twice.
   *
   * @param list all that it found, or all that it found on one node
   */
  void refuse(int read, List<?> list, CheckFindings tally) {
    Set<Object> seen = new HashSet<>();
    for (Object element : list) {
      Optional<Reason> objection =
          seen.add(element)
              ? objection(element, read).map(why -> Reason.of(", ", why))
              : Optional.of(Reason.of(" twice"));
      if (objection.isPresent()) {
        tally.finding(
            Reason.of("%s found %s%s.").formatted(part.describe(read), element, objection.get()),
            read);
        return;
      }
    }
  }

  private Optional<Reason> objection(@Nullable Object found, int read) {
    Integer tried = firstTried.get(found);
    if (tried == null) {
      return Optional.of(Reason.of("which nobody ever added"));
    }
    if (!possible.contains(found)) {
      return Optional.of(Reason.of("but its add failed: %s").formatted(part.describe(tried)));
    }
    return part.invoked(tried) > part.completed(read)
        ? Optional.of(Reason.of("but it was added only later: %s").formatted(part.describe(tried)))
        : Optional.empty();
  }
}
