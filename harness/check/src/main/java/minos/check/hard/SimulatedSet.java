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
  /**
   * At its invocation, a {@code contains} saves its element's update count. It saves this instead
   * if concurrent or crashed updates leave the element's presence uncertain.
   */
  private static final long UNSURE = -1;

  private static final int OPERATIONS_PER_ELEMENT = 50;

  private final int elementCount =
      Math.max(4, shape.operations() / shape.keyCount() / OPERATIONS_PER_ELEMENT);
  private final Map<Object, Element> stateByElement = new HashMap<>();

  /** What is known of one element. */
  private static final class Element {
    boolean isPresent;
    int openUpdates;
    boolean didLastUpdateOverlap;
    boolean hasCrashedUpdate;
    long updateCount;
  }

  SimulatedSet(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  private Element element(OpenOperation op) {
    return stateByElement.computeIfAbsent(
        Objects.requireNonNull(op.argument), key -> new Element());
  }

  @Override
  public void begin(OpenOperation op) {
    op.argument = (long) random.nextInt(elementCount);
    op.f =
        switch (random.nextInt(3)) {
          case 0 -> "contains";
          case 1 -> "add";
          default -> "remove";
        };
    Element element = element(op);
    if (op.f.equals("contains")) {
      boolean isStateKnown =
          element.openUpdates == 0 && !element.didLastUpdateOverlap && !element.hasCrashedUpdate;
      op.savedAtInvocation = isStateKnown ? element.updateCount : UNSURE;
      return;
    }
    element.didLastUpdateOverlap = element.openUpdates > 0;
    element.openUpdates++;
    element.updateCount++;
    element.hasCrashedUpdate |= op.crashes;
  }

  @Override
  public void apply(OpenOperation op) {
    Element element = element(op);
    boolean isPresent = element.isPresent;
    boolean adds = op.f.equals("add");
    // An add or remove returns whether it changed the set.
    boolean result = adds ? !isPresent : isPresent;
    if (!op.f.equals("contains")) {
      element.isPresent = adds;
    }
    op.result = List.of(Objects.requireNonNull(op.argument), result);
  }

  @Override
  public void end(OpenOperation op, long event) {
    if (!op.f.equals("contains")) {
      element(op).openUpdates--;
    }
  }

  /** Flips the result of a {@code contains} that overlaps no update of its element. */
  @Override
  public boolean falsify(OpenOperation op) {
    Element element = element(op);
    long updatesAtInvocation = op.savedAtInvocation;
    boolean isStateCertain = updatesAtInvocation > 0 && updatesAtInvocation == element.updateCount;
    if (!op.f.equals("contains") || !isStateCertain) {
      return false;
    }
    op.result = List.of(Objects.requireNonNull(op.argument), !element.isPresent);
    return true;
  }
}
