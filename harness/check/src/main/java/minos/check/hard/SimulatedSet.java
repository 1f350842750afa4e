package minos.check.hard;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * Simulates a set with equal numbers of {@code add}, {@code remove} and {@code contains}, each with
 * one element.
 */
final class SimulatedSet extends SimulatedObject {
  private static final long UNSURE = -1;
  private static final int OPERATIONS_PER_ELEMENT = 50;

  private final int elements =
      Math.max(4, shape.operations() / shape.keys() / OPERATIONS_PER_ELEMENT);
  private final Map<Object, Element> stateByElement = new HashMap<>();

  /** What is known of one element. */
  private static final class Element {
    boolean isPresent;
    int openUpdates;
    boolean overlapped;
    boolean everCrashed;
    long updates;
  }

  SimulatedSet(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  private Element element(OpenOperation attempt) {
    return stateByElement.computeIfAbsent(
        Objects.requireNonNull(attempt.argument), is -> new Element());
  }

  @Override
  void begin(OpenOperation attempt) {
    attempt.argument = (long) random.nextInt(elements);
    attempt.f =
        switch (random.nextInt(3)) {
          case 0 -> "contains";
          case 1 -> "add";
          default -> "remove";
        };
    Element element = element(attempt);
    if (attempt.f.equals("contains")) {
      boolean sure = element.openUpdates == 0 && !element.overlapped && !element.everCrashed;
      attempt.knownAtInvocation = sure ? element.updates : UNSURE;
      return;
    }
    element.overlapped = element.openUpdates > 0;
    element.openUpdates++;
    element.updates++;
    element.everCrashed |= attempt.crashes;
  }

  @Override
  void apply(OpenOperation attempt) {
    Element element = element(attempt);
    boolean isPresent = element.isPresent;
    boolean adds = attempt.f.equals("add");
    boolean result = adds != isPresent;
    element.isPresent = adds || (isPresent && !attempt.f.equals("remove"));
    attempt.result = List.of(Objects.requireNonNull(attempt.argument), result);
  }

  @Override
  void end(OpenOperation attempt, long event) {
    if (!attempt.f.equals("contains")) {
      element(attempt).openUpdates--;
    }
  }

  /** Changes the result of a {@code contains}, if nobody changed the element meanwhile. */
  @Override
  boolean falsify(OpenOperation attempt) {
    Element element = element(attempt);
    if (!attempt.f.equals("contains")
        || attempt.knownAtInvocation <= 0
        || attempt.knownAtInvocation != element.updates) {
      return false;
    }
    attempt.result = List.of(Objects.requireNonNull(attempt.argument), !element.isPresent);
    return true;
  }
}
