package minos.check.hard;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Simulates a grow-only set or list; about thirty operations read all its elements. */
final class SimulatedCollection extends SimulatedObject {
  private static final int EXPECTED_READ_COUNT = 30;

  private final boolean isList = shape.kind() == HistoryShape.Kind.LIST;
  private final Collection<Object> content = isList ? new ArrayList<>() : new TreeSet<>();
  private final List<Object> acknowledgedElements = new ArrayList<>();

  SimulatedCollection(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  public void begin(OpenOperation op) {
    op.savedAtInvocation = acknowledgedElements.size();
    int operationsPerObject = shape.operations() / shape.keyCount();
    boolean isRead =
        random.nextInt(Math.max(EXPECTED_READ_COUNT, operationsPerObject)) < EXPECTED_READ_COUNT;
    if (isRead) {
      op.f = "read";
    } else {
      op.f = isList ? "append" : "add";
      op.argument = nextValue();
    }
  }

  @Override
  public void apply(OpenOperation op) {
    boolean isAdd = op.argument != null;
    if (isAdd) {
      content.add(op.argument);
      op.result = op.argument;
    } else {
      op.result = List.copyOf(content);
    }
  }

  @Override
  public void end(OpenOperation op, long event) {
    if (op.argument != null) {
      acknowledgedElements.add(op.argument);
    }
  }

  /** Makes a read miss an element that was added before the read began. */
  @Override
  public boolean falsify(OpenOperation op) {
    int addsBefore = (int) op.savedAtInvocation;
    if (!op.f.equals("read") || addsBefore == 0 || !(op.result instanceof List<?> all)) {
      return false;
    }
    Object missed = acknowledgedElements.get(addsBefore - 1);
    op.result = all.stream().filter(element -> !element.equals(missed)).toList();
    return true;
  }
}
