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
  private final ObjectHistory history;
  private final Map<Object, Integer> firstAttempt = new LinkedHashMap<>();
  private final Map<Object, Integer> firstAcknowledged = new HashMap<>();

  /** The elements with an addition that did not fail. */
  private final Set<Object> possiblyAdded = new HashSet<>();

  AddOperationFinder(ObjectHistory history) {
    this.history = history;
  }

  void add(int operation) {
    Object element = history.element(operation);
    firstAttempt.putIfAbsent(element, operation);
    if (!history.isFailed(operation)) {
      possiblyAdded.add(element);
    }
    if (history.isOk(operation)) {
      firstAcknowledged.merge(element, operation, history::firstCompleted);
    }
  }

  boolean wasTried(Object element) {
    return firstAttempt.containsKey(element);
  }

  /** For each acknowledged element, in the order of the attempts, the addition that ended first. */
  Map<Object, Integer> acknowledged() {
    Map<Object, Integer> acknowledged = new LinkedHashMap<>(firstAttempt);
    acknowledged.keySet().retainAll(firstAcknowledged.keySet());
    acknowledged.putAll(firstAcknowledged);
    return acknowledged;
  }

  /**
   * Reports the first element that a read cannot have returned, or has returned twice.
   *
   * @param list the elements that the read returned, in total or for one node
   */
  void checkRead(int read, List<?> list, CheckFindings findings) {
    Set<Object> seen = new HashSet<>();
    for (Object element : list) {
      Optional<Reason> objection =
          seen.add(element)
              ? whyImpossible(element, read).map(why -> Reason.of(", ", why))
              : Optional.of(Reason.of(" twice"));
      if (objection.isPresent()) {
        findings.addStrictViolation(
            Reason.of("%s found %s%s.").formatted(history.describe(read), element, objection.get()),
            read);
        return;
      }
    }
  }

  private Optional<Reason> whyImpossible(@Nullable Object found, int read) {
    Integer tried = firstAttempt.get(found);
    if (tried == null) {
      return Optional.of(Reason.of("which nobody ever added"));
    }
    if (!possiblyAdded.contains(found)) {
      return Optional.of(Reason.of("but its add failed: %s").formatted(history.describe(tried)));
    }
    return history.invoked(tried) > history.completed(read)
        ? Optional.of(
            Reason.of("but it was added only later: %s").formatted(history.describe(tried)))
        : Optional.empty();
  }
}
