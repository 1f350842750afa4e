package minos.check.aggregate;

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
  private static final int NOBODY = -1;

  /** The operations that added one element. */
  static final class Element {
    private int firstTried = NOBODY;
    private int firstDone = NOBODY;
    private boolean onlyFailures = true;

    /** The operation that added the element and was acknowledged first. */
    Optional<Integer> done() {
      return firstDone == NOBODY ? Optional.empty() : Optional.of(firstDone);
    }
  }

  private final ObjectHistory part;
  private final Map<Object, Element> elements = new LinkedHashMap<>();

  AddOperationFinder(ObjectHistory part) {
    this.part = part;
  }

  void add(int operation) {
    Element element = elements.computeIfAbsent(part.element(operation), none -> new Element());
    element.firstTried = element.firstTried == NOBODY ? operation : element.firstTried;
    element.onlyFailures &= part.isFailed(operation);
    if (part.isOk(operation)
        && (element.firstDone == NOBODY
            || part.completed(operation) < part.completed(element.firstDone))) {
      element.firstDone = operation;
    }
  }

  Map<Object, Element> elements() {
    return elements;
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
    Element element = elements.get(found);
    if (element == null) {
      return Optional.of(Reason.of("which nobody ever added"));
    }
    if (element.onlyFailures) {
      return Optional.of(
          Reason.of("but its add failed: %s").formatted(part.describe(element.firstTried)));
    }
    return part.invoked(element.firstTried) > part.completed(read)
        ? Optional.of(
            Reason.of("but it was added only later: %s")
                .formatted(part.describe(element.firstTried)))
        : Optional.empty();
  }
}
