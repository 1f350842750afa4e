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
 * Indexes add operations by element, and reports reads that return an element that was not added
 * yet.
 */
final class AddsByElement {
  private final ObjectHistory history;
  private final Map<Object, Integer> firstAttempt = new LinkedHashMap<>();
  private final Map<Object, Integer> firstAcknowledged = new HashMap<>();

  /** The first successful or indeterminate add of each element. */
  private final Map<Object, Integer> firstPossibleAdd = new HashMap<>();

  AddsByElement(ObjectHistory history) {
    this.history = history;
  }

  void recordAdd(int operation) {
    Object element = history.nonNullArgument(operation);
    firstAttempt.putIfAbsent(element, operation);
    if (!history.isFailed(operation)) {
      firstPossibleAdd.putIfAbsent(element, operation);
    }
    if (history.isOk(operation)) {
      firstAcknowledged.merge(element, operation, history::whicheverCompletedFirst);
    }
  }

  boolean wasAttempted(Object element) {
    return firstAttempt.containsKey(element);
  }

  /** Maps each acknowledged element to its first completed add, ordered by first attempt. */
  Map<Object, Integer> acknowledgedAdds() {
    Map<Object, Integer> acknowledged = new LinkedHashMap<>(firstAttempt);
    acknowledged.keySet().retainAll(firstAcknowledged.keySet());
    acknowledged.putAll(firstAcknowledged);
    return acknowledged;
  }

  /**
   * Reports a read's first impossible or duplicate element.
   *
   * @param elements the read's result, or one node's part of it
   */
  void checkRead(int read, List<?> elements, CheckFindings findings) {
    Set<Object> seen = new HashSet<>();
    for (Object element : elements) {
      boolean isDuplicate = !seen.add(element);
      Optional<Reason> problem =
          isDuplicate
              ? Optional.of(Reason.of(" twice"))
              : whyImpossible(element, read).map(why -> Reason.of(", ", why));
      if (problem.isPresent()) {
        findings.reportOrNote("%s found %s%s.", history.describe(read), element, problem.get());
        return;
      }
    }
  }

  private Optional<Reason> whyImpossible(@Nullable Object element, int read) {
    Integer attempt = firstAttempt.get(element);
    if (attempt == null) {
      return Optional.of(Reason.of("which nobody ever added"));
    }
    Integer possibleAdd = firstPossibleAdd.get(element);
    if (possibleAdd == null) {
      return Optional.of(Reason.format("but its add failed: %s", history.describe(attempt)));
    }
    return history.precedes(read, possibleAdd)
        ? Optional.of(
            Reason.format("but it was added only later: %s", history.describe(possibleAdd)))
        : Optional.empty();
  }
}
