package minos.check.hard;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Simulates a grow-only set or list; about thirty operations read all its elements. */
final class SimulatedCollection extends SimulatedObject {
  private static final int READS = 30;

  private final boolean isList = shape.kind() == HistoryShape.Kind.LIST;
  private final Collection<Object> content = isList ? new ArrayList<>() : new TreeSet<>();
  private final List<Object> acknowledged = new ArrayList<>();

  SimulatedCollection(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  void begin(OpenOperation attempt) {
    attempt.knownAtInvocation = acknowledged.size();
    boolean reads = random.nextInt(Math.max(READS, shape.operations() / shape.keys())) < READS;
    attempt.f = reads ? "read" : isList ? "append" : "add";
    if (!reads) {
      attempt.argument = nextValue();
    }
  }

  @Override
  void apply(OpenOperation attempt) {
    if (attempt.argument != null) {
      content.add(attempt.argument);
      attempt.result = attempt.argument;
    } else {
      attempt.result = List.copyOf(content);
    }
  }

  @Override
  void end(OpenOperation attempt, long event) {
    if (attempt.argument != null) {
      acknowledged.add(attempt.argument);
    }
  }

  /** Removes an element from the result of a read, although it was added before the read began. */
  @Override
  boolean falsify(OpenOperation attempt) {
    if (attempt.argument != null
        || attempt.knownAtInvocation == 0
        || !(attempt.result instanceof List<?> all)) {
      return false;
    }
    Object missed = acknowledged.get((int) attempt.knownAtInvocation - 1);
    attempt.result = all.stream().filter(one -> !one.equals(missed)).toList();
    return true;
  }
}
