package minos.check.hard;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** Simulates a grow-only set or list; about thirty operations read all its elements. */
final class SimulatedCollection implements SimulatedObject {
  private static final int READS = 30;

  private final SplittableRandom random;
  private final LongSupplier values;
  private final int operations;
  private final String add;
  private final Collection<Object> content;
  private final List<Object> certain = new ArrayList<>();

  /**
   * @param isList whether reads return the elements in the order of their additions
   */
  SimulatedCollection(
      SplittableRandom random, LongSupplier values, int operations, boolean isList) {
    add = isList ? "append" : "add";
    content = isList ? new ArrayList<>() : new TreeSet<>();
    this.random = random;
    this.values = values;
    this.operations = operations;
  }

  @Override
  public void begin(OpenOperation attempt) {
    attempt.certain = certain.size();
    boolean reads = random.nextInt(Math.max(READS, operations)) < READS;
    attempt.f = reads ? "read" : add;
    if (!reads) {
      attempt.argument = values.getAsLong();
    }
  }

  @Override
  public void apply(OpenOperation attempt) {
    if (attempt.argument != null) {
      content.add(attempt.argument);
      attempt.result = attempt.argument;
    } else {
      attempt.result = List.copyOf(content);
    }
  }

  @Override
  public void end(OpenOperation attempt, long event) {
    if (attempt.argument != null) {
      certain.add(attempt.argument);
    }
  }

  /** Removes an element from the result of a read, although it was added before the read began. */
  @Override
  public boolean falsify(OpenOperation attempt) {
    if (attempt.argument != null
        || attempt.certain == 0
        || !(attempt.result instanceof List<?> all)) {
      return false;
    }
    Object missed = certain.get((int) attempt.certain - 1);
    attempt.result = all.stream().filter(one -> !one.equals(missed)).toList();
    return true;
  }
}
