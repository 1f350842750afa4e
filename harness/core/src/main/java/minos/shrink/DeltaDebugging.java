package minos.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Minimizes a failing input list with ddmin: removes halves, then smaller parts, until no single
 * element can be removed (A. Zeller, R. Hildebrandt: Simplifying and isolating failure-inducing
 * input, 2002).
 */
final class DeltaDebugging {
  private DeltaDebugging() {}

  /**
   * Minimizes a failing list.
   *
   * @param firstFailing returns the index of the first candidate that still fails; empty if none
   *     does
   * @param isTimeUp ends the search, whose candidates grow with the square of the list
   * @return a subsequence that still fails
   */
  static <T> List<T> reduce(
      List<T> whole, Function<List<List<T>>, OptionalInt> firstFailing, BooleanSupplier isTimeUp) {
    List<T> emptyCandidate = List.of();
    if (whole.isEmpty() || firstFailing.apply(List.of(emptyCandidate)).isPresent()) {
      return List.of();
    }
    List<T> current = List.copyOf(whole);
    int parts = 2;
    while (current.size() > 1 && !isTimeUp.getAsBoolean()) {
      List<List<T>> candidates = complements(current, Math.min(parts, current.size()));
      OptionalInt failing = firstFailing.apply(candidates);
      if (failing.isPresent()) {
        current = candidates.get(failing.getAsInt());
        parts = Math.max(2, parts - 1);
      } else if (parts >= current.size()) {
        break;
      } else {
        parts = Math.min(current.size(), 2 * parts);
      }
    }
    return current;
  }

  /** Splits the list into parts, and returns the complement of each, last part first. */
  static <T> List<List<T>> complements(List<T> list, int parts) {
    List<List<T>> candidates = new ArrayList<>();
    for (int part = parts - 1; part >= 0; part--) {
      int from = (int) ((long) part * list.size() / parts);
      int to = (int) ((part + 1L) * list.size() / parts);
      List<T> rest = new ArrayList<>(list.subList(0, from));
      rest.addAll(list.subList(to, list.size()));
      candidates.add(List.copyOf(rest));
    }
    return candidates;
  }
}
