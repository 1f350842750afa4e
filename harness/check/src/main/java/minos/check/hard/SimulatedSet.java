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
  private static final int ELEMENT_OPERATIONS = 50;

  private final int elements = Math.max(4, shape.operations() / shape.keys() / ELEMENT_OPERATIONS);
  private final Map<Object, Element> known = new HashMap<>();

  /** What is known of one element. */
  private static final class Element {
    boolean inside;
    int open;
    boolean overlapped;
    boolean everCrashed;
    long updates;
  }

  SimulatedSet(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  private Element element(OpenOperation attempt) {
    return known.computeIfAbsent(Objects.requireNonNull(attempt.argument), is -> new Element());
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
      boolean sure = element.open == 0 && !element.overlapped && !element.everCrashed;
      attempt.certain = sure ? element.updates : UNSURE;
      return;
    }
    element.overlapped = element.open > 0;
    element.open++;
    element.updates++;
    element.everCrashed |= attempt.crashes;
  }

  @Override
  void apply(OpenOperation attempt) {
    Element element = element(attempt);
    boolean inside = element.inside;
    boolean adds = attempt.f.equals("add");
    boolean said = adds != inside;
    element.inside = adds || (inside && !attempt.f.equals("remove"));
    attempt.result = List.of(Objects.requireNonNull(attempt.argument), said);
  }

  @Override
  void end(OpenOperation attempt, long event) {
    if (!attempt.f.equals("contains")) {
      element(attempt).open--;
    }
  }

  /** Changes the result of a {@code contains}, if nobody changed the element meanwhile. */
  @Override
  boolean falsify(OpenOperation attempt) {
    Element element = element(attempt);
    if (!attempt.f.equals("contains")
        || attempt.certain <= 0
        || attempt.certain != element.updates) {
      return false;
    }
    attempt.result = List.of(Objects.requireNonNull(attempt.argument), !element.inside);
    return true;
  }
}
